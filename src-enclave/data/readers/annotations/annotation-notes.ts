// Adds a count to a note in the row log, unless it is zero. The readers of annotation formats share this helper.

import type { RowLog } from '../row-log.ts';
import type { SourceNoteCode } from '../source-types.ts';

export function noteAnnotations(log: RowLog, code: SourceNoteCode, count = 1): void {
  if (count > 0) log.note(code, count);
}
