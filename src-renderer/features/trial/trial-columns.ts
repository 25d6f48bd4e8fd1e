// Which column of a file is learned from and which is predicted, and why a choice cannot work. Pure.

import {
  hasOffsets,
  hasPair,
  writes,
  supports,
  hasLabelSets,
  type TrialChoice,
  type TrialView,
} from '../../../src-main/contract/index.ts';

export type TrialColumns = {
  readonly task: TrialChoice['task'];
  readonly text: string | null;
  readonly pair: string | null;
  readonly answer: string | null;
};

/** As suggested. Answers in words cannot be tried: another column may have an answer of a few. */
export function columnsOf({ task, columns }: TrialView): TrialColumns {
  const named = (use: string): string | null => Object.entries(columns).find(([, value]) => value === use)?.[0] ?? null;
  return {
    task: supports(task, 'trial') ? task : 'classification',
    text: named('text'),
    pair: hasPair(task) ? named('pair') : null,
    answer: supports(task, 'trial') ? named('answer') : null,
  };
}

/** One text gets one answer, or several where the chosen column holds lists, or spans. */
export function withFittingTask({ source }: TrialView, columns: TrialColumns): TrialColumns {
  const column = source.columns.find(({ name }) => name === columns.answer);
  if (column?.hasSpans) return { ...columns, task: 'spans', pair: null };
  if (column?.listed !== undefined) return { ...columns, task: 'multi-label', pair: null };
  return hasLabelSets(columns.task) || hasOffsets(columns.task) ? { ...columns, task: 'classification' } : columns;
}

/** So many different answers in the rows that were looked at are no groups. */
const mostAnswers = 100;

export function answerProblem(
  { source, task }: TrialView,
  { text, pair, answer }: TrialColumns,
): 'no-text' | 'no-answer' | 'words' | 'same-column' | 'one-answer' | 'too-many' | null {
  if (text === null) return 'no-text';
  if (answer === null) return writes(task) ? 'words' : 'no-answer';
  if (answer === text || answer === pair || text === pair) return 'same-column';
  const column = source.columns.find(({ name }) => name === answer);
  if (column === undefined || column.listed !== undefined || column.hasSpans) return null;
  if (column.distinct < 2) return 'one-answer';
  if (column.distinct > Math.min(mostAnswers, column.filled / 2)) return 'too-many';
  return null;
}
