// Converts a task from Label Studio's JSON export (labelstud.io/guide/task_format) to a plain row: its `data`, plus a column for each
// control of the labelling interface, named by its `from_name`. Skipped annotations (`was_cancelled`), drafts and model predictions are not
// used as labels.

import { isObject, listOf, member, textAt } from '../tables/json-value.ts';
import type { RowLog } from '../row-log.ts';
import { noteAnnotations } from './annotation-notes.ts';

/** Before Label Studio 1.0, annotations were called completions. */
const annotationsOf = (task: object): unknown => member(task, 'annotations') ?? member(task, 'completions');
const resultsOf = (annotation: unknown): readonly unknown[] => listOf(member(annotation, 'result'));

export const isLabelStudioTask = (row: object): boolean =>
  isObject(member(row, 'data')) &&
  Array.isArray(annotationsOf(row)) &&
  listOf(annotationsOf(row)).every((annotation) => Array.isArray(member(annotation, 'result')));

/** Returns the names of the controls that mark spans in this task. */
export const spanControlsOf = (task: object): readonly string[] =>
  listOf(annotationsOf(task))
    .flatMap(resultsOf)
    .flatMap((result) => (textAt(result, 'type') === 'labels' ? [textAt(result, 'from_name')] : []));

/** True for a region that was marked and given no label. */
const isUnlabelled = (result: unknown): boolean =>
  textAt(result, 'type') === 'labels' && listOf(member(result, 'value', 'labels')).every((label) => label === '');

/**
 * Returns the values that a control assigns to the whole text. Null if the result applies to a region or comes from an unsupported control.
 */
function answersOf(result: unknown): readonly unknown[] | null {
  const [type, value] = [textAt(result, 'type'), member(result, 'value')];
  if (member(value, 'start') !== undefined) return null;
  if (type === 'taxonomy') return listOf(member(value, type)).map((path) => listOf(path).join(' > '));
  if (type === 'textarea') return [listOf(member(value, 'text')).join('\n')];
  return ['choices', 'rating', 'number'].includes(type) ? listOf(member(value, type)) : null;
}

/**
 * Converts a task to a row, using its ground-truth annotation or else the latest one. Null if nobody annotated the task.
 * @param spanControls The span controls of the whole export. A text with nothing marked has no result that would name them.
 */
export function labelStudioRow(task: object, spanControls: ReadonlySet<string>, log: RowLog): object | null {
  const changed = (annotation: unknown): number => Date.parse(textAt(annotation, 'updated_at')) || 0;
  const done = listOf(annotationsOf(task))
    .filter((annotation) => member(annotation, 'was_cancelled') !== true)
    .toSorted((a, b) => changed(a) - changed(b));
  const chosen = done.findLast((annotation) => member(annotation, 'ground_truth') === true) ?? done.at(-1);
  if (chosen === undefined) return null;
  if (done.length > 1) noteAnnotations(log, 'several-annotations');
  const spans = new Map([...spanControls].map((name): [string, unknown[]] => [name, []]));
  const answers = new Map<string, unknown>();
  for (const result of resultsOf(chosen)) {
    const name = textAt(result, 'from_name');
    const [marked, given] = [spans.get(name), answersOf(result)];
    if (isUnlabelled(result)) noteAnnotations(log, 'spans-unlabelled');
    else if (marked !== undefined) marked.push(member(result, 'value'));
    else if (given !== null) answers.set(name, given.length > 1 ? given : (given[0] ?? ''));
    else noteAnnotations(log, 'annotations-left-out');
  }
  const plain = Object.entries(task).filter(([, value]) => !Array.isArray(value));
  return Object.fromEntries([...plain, ...spans, ...answers]);
}
