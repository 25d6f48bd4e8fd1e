// Counts the texts that lack something of their document, by what it is.

import { noteInWords } from '../../../protocol/words/note-words.ts';
import type { RowLog } from '../row-log.ts';
import type { Remark } from './page.ts';

/** The remarks of one text. */
export function noteRemarks(log: RowLog, remarks: ReadonlySet<Remark>): void {
  for (const code of remarks) log.note(code, (count) => noteInWords({ code, args: { count } }, 'en') ?? code);
}
