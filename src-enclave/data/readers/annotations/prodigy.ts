// Converts a task from Prodigy's `db-out` (prodi.gy/docs/api-interfaces) to a plain row. A task's `answer` is "accept", "reject" (the label
// or the spans are wrong) or "ignore". After binary annotations are merged, each span has its own `answer`.

import { listOf, member, textAt } from '../tables/json-value.ts';
import type { RowLog } from '../row-log.ts';
import { noteAnnotations } from './annotation-notes.ts';

const isRefused = (value: unknown): boolean => ['reject', 'ignore'].includes(textAt(value, 'answer'));

export const isProdigyTask = (row: object): boolean =>
  (isRefused(row) || textAt(row, 'answer') === 'accept') &&
  ['_input_hash', '_task_hash', '_view_id', 'spans', 'accept'].some((name) => Object.hasOwn(row, name));

/** Converts a task to a row without its rejected spans. Null if the task was not accepted. */
export function prodigyRow(task: object, log: RowLog): object | null {
  if (isRefused(task)) return null;
  const marked = listOf(member(task, 'spans'));
  const spans = marked.filter((span) => !isRefused(span));
  noteAnnotations(log, 'spans-rejected', marked.length - spans.length);
  // A task in which nothing was marked may have no `spans` list at all.
  const hasSpans =
    ['spans', 'tokens'].some((name) => Object.hasOwn(task, name)) || /^(?:ner|spans)/.test(textAt(task, '_view_id'));
  const plain = Object.entries(task).filter(([name]) => name !== 'tokens' && name !== 'options');
  return Object.fromEntries(hasSpans ? [...plain, ['spans', spans]] : plain);
}
