// A task of Prodigy's `db-out` as a plain row (prodi.gy/docs/api-interfaces). Its `answer` is "accept", "reject" (the label or the
// spans are wrong) or "ignore"; merged yes-or-no answers stand on each span.

import { listOf, member, textAt } from '../json-value.ts';
import type { RowLog } from '../row-log.ts';
import { noteAnnotations } from './annotation-notes.ts';

const isRefused = (value: unknown): boolean => ['reject', 'ignore'].includes(textAt(value, 'answer'));

export const isProdigyTask = (row: object): boolean =>
  (isRefused(row) || textAt(row, 'answer') === 'accept') &&
  ['_input_hash', '_task_hash', '_view_id', 'spans', 'accept'].some((name) => Object.hasOwn(row, name));

/** Null for a task that was not accepted. */
export function prodigyRow(task: object, log: RowLog): object | null {
  if (isRefused(task)) return null;
  const marked = listOf(member(task, 'spans'));
  const spans = marked.filter((span) => !isRefused(span));
  noteAnnotations(log, 'spans-rejected', marked.length - spans.length);
  // Where nothing was marked, there may be no list.
  const hasSpans =
    ['spans', 'tokens'].some((name) => Object.hasOwn(task, name)) || /^(?:ner|spans)/.test(textAt(task, '_view_id'));
  const plain = Object.entries(task).filter(([name]) => name !== 'tokens' && name !== 'options');
  return Object.fromEntries(hasSpans ? [...plain, ['spans', spans]] : plain);
}
