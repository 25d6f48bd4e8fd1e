// Converts the JSON exports of annotation tools to plain rows, leaving out what the annotators rejected. doccano's rows need no conversion.

import { selectedColumns, quietly, type ReadContext } from '../read-context.ts';
import { noteAnnotations } from './annotation-notes.ts';
import { isLabelStudioTask, labelStudioRow, spanControlsOf } from './label-studio.ts';
import { listOf, member, textAt } from '../tables/json-value.ts';
import type { RowLog } from '../row-log.ts';

/**
 * True for a rejected or ignored task or span of Prodigy's `db-out` (prodi.gy/docs/api-interfaces). An `answer` is "accept", "reject" (the
 * label or the spans are wrong) or "ignore". After binary annotations are merged, each span has its own `answer`.
 */
const isRefused = (value: unknown): boolean => ['reject', 'ignore'].includes(textAt(value, 'answer'));

const isProdigyTask = (row: object): boolean =>
  (isRefused(row) || textAt(row, 'answer') === 'accept') &&
  ['_input_hash', '_task_hash', '_view_id', 'spans', 'accept'].some((name) => Object.hasOwn(row, name));

/** Converts a task to a row without its rejected spans. Null if the task was not accepted. */
function prodigyRow(task: object, log: RowLog): object | null {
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

type Objects = AsyncIterable<{ readonly line: number; readonly value: object }>;

/**
 * Yields the file's objects as rows. Objects that do not come from a known tool are passed through unchanged.
 * @param read Reads the file's objects from the start on every call.
 */
export async function* annotatedObjects(read: (context: ReadContext) => Objects, context: ReadContext): Objects {
  const { log, options } = context;
  // If the user selects Prodigy's `answer` column, accept and reject are the labels, so rejected tasks must be kept.
  const learnsAnswer = selectedColumns(options).includes('answer');
  let spanControls: ReadonlySet<string> | null = null;
  for await (const { line, value } of read(context)) {
    let row: object | null = value;
    if (isLabelStudioTask(value)) {
      spanControls ??= await controlsIn(read(quietly(context)));
      row = labelStudioRow(value, spanControls, log);
    } else if (!learnsAnswer && isProdigyTask(value)) row = prodigyRow(value, log);
    if (row !== null) yield { line, value: row };
    else {
      log.skipRow();
      noteAnnotations(log, 'not-accepted');
    }
  }
}

async function controlsIn(tasks: Objects): Promise<ReadonlySet<string>> {
  const names = new Set<string>();
  for await (const { value } of tasks) for (const name of spanControlsOf(value)) names.add(name);
  return names;
}
