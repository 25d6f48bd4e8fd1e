// Divides a text into the list items and paragraphs that an entity cannot cross. These rules are part of the adapter format
// (`Reading.tagger`), and assets/export/note_statements.py has them in Python.
//
// Rules find these boundaries, because a model that was trained on prose has never seen a list.

import { linesOf, type Line } from '../../../common/notes/lines.ts';
import { endsWithStop, startsLower, startsUpper, textOf } from '../../../common/notes/words.ts';

/** Tokenizers drop line breaks, so the model reads this word between two items. */
export const itemSeparator = ';';

const minWrappedWords = 3;

/** Returns true if a sentence goes on after a line that `linesOf` considers too short to be wrapped. */
function continuesSentence(before: Line, line: Line): boolean {
  const isBegun = before.words.length >= minWrappedWords && startsUpper(textOf(before.words));
  const isContinued = line.gap === 0 && !line.isItem && startsLower(textOf(line.words));
  return isBegun && isContinued && line.words.some(({ text }) => endsWithStop(text));
}

/** Returns the items, which together are the whole text. A line that is only wrapped begins no item. */
export function textItems(text: string): readonly string[] {
  const { body, furniture } = linesOf(text, 0);
  const opening = body.filter((line, at) => {
    const before = body[at - 1];
    return before === undefined || !continuesSentence(before, line);
  });
  const starts = [...opening, ...furniture]
    .map(({ words }) => words[0]?.start ?? 0)
    .toSorted((left, right) => left - right);
  return [0, ...starts.slice(1)].map((start, at) => text.slice(start, starts[at + 1]));
}
