// A note on so many rows or cells. What is said of several is not said of one: "1 rows end early".

import { noteInWords } from '../../protocol/words/note-words.ts';
import type { SourceNote, SourceNoteCode } from './source-types.ts';

/** Their sentences say where it is, and tell one from several themselves. */
const placed: ReadonlySet<SourceNoteCode> = new Set(['cut-short', 'quotes-over-lines', 'wrong-letters']);

/** @param describe Several, for a terminal: it may say more than the words that screens have. */
export function countedNote(code: SourceNoteCode, count: number, describe: (count: number) => string): SourceNote {
  const args = { count };
  const ofOne = count === 1 && !placed.has(code) ? noteInWords({ code, args }, 'en') : null;
  return { code, message: ofOne ?? describe(count), args };
}
