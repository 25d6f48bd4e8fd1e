// Pure functions that choose and validate the text and label columns for a test run.

import {
  hasOffsets,
  hasPair,
  hasFields,
  responds,
  isGenerative,
  supports,
  hasLabelSets,
  type TestRunChoice,
  type TestRunView,
} from '../../../src-main/contract/index.ts';

export const goals = ['find', 'form', 'generate'] as const;
export type Goal = (typeof goals)[number];

export function suggestedGoal(view: TestRunView): Goal {
  if (hasFields(view.task)) return 'form';
  return responds(view.task) ? 'generate' : 'find';
}

export type TestRunColumns = {
  readonly task: TestRunChoice['task'];
  readonly text: string | null;
  readonly pair: string | null;
  readonly answer: string | null;
};

export const hasLabelColumn = ({ columns }: TestRunView): boolean => Object.values(columns).includes('answer');

const named = ({ columns }: TestRunView, use: string): string | null =>
  Object.entries(columns).find(([, value]) => value === use)?.[0] ?? null;

/** Returns the suggested columns for generating text. A label column is not taken for responses. */
export function responseColumnsOf(view: TestRunView): TestRunColumns {
  const texts = { text: named(view, 'text'), pair: null };
  return responds(view.task)
    ? { ...texts, task: view.task, answer: named(view, 'answer') }
    : { ...texts, task: 'generation', answer: null };
}

/**
 * Returns the suggested columns. If the suggested task does not find anything, as in text generation, it falls back to classification
 * with no label column selected.
 * @param chosen The label column that the user chose, which replaces the suggestion if the file has it.
 */
export function columnsOf(view: TestRunView, chosen: string | null = null): TestRunColumns {
  const { task, source } = view;
  const isFinding = supports(task, 'trial') && suggestedGoal(view) === 'find';
  const suggested: TestRunColumns = {
    task: isFinding ? task : 'classification',
    text: named(view, 'text'),
    pair: hasPair(task) ? named(view, 'pair') : null,
    answer: isFinding ? named(view, 'answer') : null,
  };
  const isKnown = source.columns.some(({ name }) => name === chosen);
  return isKnown ? withFittingTask(view, { ...suggested, answer: chosen }) : suggested;
}

/** Returns the columns that a test run could use as labels and that have no other suggested role, starting with yes/no columns. */
export function possibleLabelColumns(view: TestRunView): readonly string[] {
  return view.source.columns
    .filter(({ name, type }) => (view.columns[name] ?? 'answer') === 'answer' && type !== 'date')
    .filter(({ name }) => labelColumnProblem(view, columnsOf(view, name)) === null)
    .toSorted((a, b) => Number(b.type === 'boolean') - Number(a.type === 'boolean'))
    .map(({ name }) => name);
}

/**
 * Adjusts the task to the chosen label column: entity recognition if it holds spans, multi-label if it holds lists, and otherwise a single
 * label.
 */
export function withFittingTask({ source }: TestRunView, columns: TestRunColumns): TestRunColumns {
  const column = source.columns.find(({ name }) => name === columns.answer);
  if (column?.hasSpans) return { ...columns, task: 'spans', pair: null };
  if (column?.listed !== undefined) return { ...columns, task: 'multi-label', pair: null };
  return hasLabelSets(columns.task) || hasOffsets(columns.task) ? { ...columns, task: 'classification' } : columns;
}

/** A column with more distinct values than this in the sampled rows is not treated as class labels. */
const maxDistinctLabels = 100;

export function labelColumnProblem(
  { source, task }: TestRunView,
  { text, pair, answer }: TestRunColumns,
): 'no-text' | 'no-answer' | 'words' | 'same-column' | 'one-answer' | 'too-many' | null {
  if (text === null) return 'no-text';
  if (answer === null) return isGenerative(task) ? 'words' : 'no-answer';
  if (answer === text || answer === pair || text === pair) return 'same-column';
  const column = source.columns.find(({ name }) => name === answer);
  if (column === undefined || column.listed !== undefined || column.hasSpans) return null;
  if (column.distinct < 2) return 'one-answer';
  if (column.distinct > Math.min(maxDistinctLabels, column.filled / 2)) return 'too-many';
  return null;
}
