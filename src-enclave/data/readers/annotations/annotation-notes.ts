// The helpers that the readers of annotation formats share: counting what is left out, and finding which columns were selected.

import { findColumn } from '../column-names.ts';
import { selectedColumns } from '../read-context.ts';
import type { RowLog } from '../row-log.ts';
import type { ReadOptions, SourceNoteCode } from '../source-types.ts';

/** Adds a count to a note in the row log, unless it is zero. */
export function noteAnnotations(log: RowLog, code: SourceNoteCode, count = 1): void {
  if (count > 0) log.note(code, count);
}

/** Returns those of `names` that are selected, in the order of the selection. */
export const selectedAmong = (names: readonly string[], options: ReadOptions): readonly string[] =>
  selectedColumns(options).flatMap((asked) => findColumn(names, asked) ?? []);
