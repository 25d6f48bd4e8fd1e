// Matches an abbreviation with the words that it stands for, by their initials, as in "UTI" and "urinary tract infection".

import type { Passage, Word } from './passages.ts';

/** Two initials match too many phrases by chance. The glossary has the usual abbreviations of that length. */
const minLetters = 3;
const skipped = /^(?:of|and|the)$/;

/** Returns the runs of words in a passage whose initials spell an abbreviation. "Non-ST elevation" is never read without its "non". */
export function expansionsOf({ text: letters }: Word, { words }: Passage): readonly (readonly Word[])[] {
  if (letters.length < minLetters) return [];
  const initialled = words.filter(({ text }) => !skipped.test(text));
  return initialled.flatMap((_, first) => {
    if (initialled[first - 1]?.text === 'non') return [];
    const run: Word[] = [];
    let spelled = '';
    for (const word of initialled.slice(first, first + letters.length)) {
      if (spelled.length >= letters.length || word.stem === null) break;
      run.push(word);
      spelled += word.isAbbreviation ? word.text : word.text.charAt(0);
    }
    return spelled === letters && run.length > 1 ? [run] : [];
  });
}
