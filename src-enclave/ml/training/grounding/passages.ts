// Divides an input or a response into passages, which are the note reader's sentences. A question keeps its reply, as in a consultation.

import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { statementsOf } from '../../../common/notes/statements.ts';
import { isContent, qualifierOf, stemOf, type Qualifier } from './vocabulary.ts';

export type Word = TextRange & {
  /** The word in lower case. */
  readonly text: string;
  /** Null for a word that cannot state a finding. */
  readonly stem: string | null;
  readonly qualifier: Qualifier | null;
};

export type Passage = TextRange & {
  readonly text: string;
  readonly words: readonly Word[];
  /** Where the passage's question ends, and whether the reply is a plain no. Null if it asks nothing. */
  readonly question: { readonly end: number; readonly isDenied: boolean } | null;
};

/** A heading in capitals and a key in JSON belong to the form of a text, and state nothing. */
const formWord = /^(?:\p{Lu}+:|[\p{L}_]+"\s*:)/u;

/** A transcript may spell an abbreviation out, as in "M R I". */
const wordPattern = /\b\p{Lu}(?: \p{Lu}\b){2,}|\p{L}[\p{L}\p{M}]*/gu;

function wordsIn(own: string, start: number): readonly Word[] {
  return Array.from(own.matchAll(wordPattern), ({ 0: written, index }) => {
    const word = written.toLowerCase().replaceAll(' ', '');
    const qualifier = qualifierOf(word);
    const states = isContent(word) && qualifier === null && !formWord.test(own.slice(index, index + 60));
    const range = { start: start + index, end: start + index + written.length };
    return { ...range, text: word, stem: states ? stemOf(word) : null, qualifier };
  });
}

const denyingReply =
  /^(?:[\p{L}_]+: )?(?:\p{L}+,? )?(?:no|nope|nah|none|never|nothing|not really|nein)\b(?!.*\b(?:but|except|just|only)\b)/iu;

/** Returns the passages in the order of the text. They do not overlap. */
export function passagesOf(text: string): readonly Passage[] {
  const passages: Omit<Passage, 'text' | 'words'>[] = [];
  for (const { start, end, text: said } of statementsOf(text).toSorted((a, b) => a.start - b.start)) {
    const last = passages.at(-1);
    // The items of a check list share their sentence, and a page footer may lie within one.
    if (last && start < last.end) continue;
    const asked = text.lastIndexOf('?', end - 1) + 1;
    const isQuestion = asked === end;
    if (last && last.question?.end === last.end && !isQuestion)
      passages.splice(-1, 1, {
        start: last.start,
        end,
        question: { end: last.end, isDenied: denyingReply.test(said) },
      });
    else {
      const isDenied = denyingReply.test(text.slice(asked, end).trim());
      passages.push({ start, end, question: asked > start ? { end: asked, isDenied } : null });
    }
  }
  return passages.map((passage) => {
    const own = text.slice(passage.start, passage.end);
    return { ...passage, text: own, words: wordsIn(own, passage.start) };
  });
}

/** Returns true if a text only asks, and states nothing that a response could summarise. */
export const isOnlyQuestion = (text: string): boolean =>
  passagesOf(text).every(({ question, end }) => question?.end === end);
