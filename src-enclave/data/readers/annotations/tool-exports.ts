// Converts the JSON exports of annotation tools to plain rows, leaving out what the annotators rejected. doccano's rows need no conversion.

import { selectedColumns, quietly, type ReadContext } from '../read-context.ts';
import { noteAnnotations } from './annotation-notes.ts';
import { isLabelStudioTask, labelStudioRow, spanControlsOf } from './label-studio.ts';
import { isProdigyTask, prodigyRow } from './prodigy.ts';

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
