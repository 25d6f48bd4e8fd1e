// Gives each statement of a note a passage of its own, so that no cue reaches another statement's finding.

import { statementsOf, withHeading } from '../../../common/notes/statements.ts';
import { passagesOf, type Passage, type Tokenize } from './passages.ts';

/** `wording` is what the model reads: the statement after its heading. */
type StatementPassage = Passage & { readonly wording: string };

/** The statements of a text with at most this many tokens can be joined. It is part of the format (docs/output-formats.md). */
const maxJoinedTokens = 64;

/** Joins the statements of a short text into one passage, with a full stop after each. The passages of a longer text stay as they are. */
export function joinedIfShort(
  passages: readonly StatementPassage[],
  tokenize: Tokenize,
  room: number,
): readonly StatementPassage[] {
  const stop = tokenize('.');
  const ids = passages.flatMap((passage) => [...passage.ids, ...stop]);
  if (passages.length < 2 || ids.length > Math.min(room, maxJoinedTokens)) return passages;
  const start = Math.min(...passages.map((passage) => passage.start));
  const end = Math.max(...passages.map((passage) => passage.end));
  return [{ start, end, ids, wording: passages.map(({ wording }) => wording).join('. ') }];
}

/** Only a statement of more than `room` tokens is cut, and each part keeps the heading. A text without statements gives one empty passage. */
export function statementPassages(note: string, tokenize: Tokenize, room: number): readonly StatementPassage[] {
  const passages = statementsOf(note).flatMap(({ start, end, heading, text }) => {
    const wording = withHeading({ heading, text });
    const ids = tokenize(wording);
    if (ids.length <= room) return [{ start, end, ids, wording }];
    const headingIds = tokenize(withHeading({ heading, text: '' })).slice(0, Math.floor(room / 2));
    // The statement has other white space than the note, so the offsets of its parts are proportional.
    const inNote = (offset: number): number => start + Math.round((offset * (end - start)) / text.length);
    return passagesOf(text, tokenize, room - headingIds.length).map((part) => ({
      start: inNote(part.start),
      end: inNote(part.end),
      ids: [...headingIds, ...part.ids],
      wording: withHeading({ heading, text: text.slice(part.start, part.end) }),
    }));
  });
  return passages.length > 0 ? passages : [{ start: 0, end: note.length, ids: [], wording: '' }];
}
