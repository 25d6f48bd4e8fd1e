// Divides an input or a response into passages, which are the note reader's sentences. A question keeps its reply, as in a consultation.

import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { statementsOf, type Statement } from '../../../common/notes/statements.ts';
import { isContent, qualifierOf, stemOf, type Qualifier } from './vocabulary.ts';

export type Word = TextRange & {
  /** The word in lower case. */
  readonly text: string;
  /** Null for a word that cannot state a finding. */
  readonly stem: string | null;
  readonly qualifier: Qualifier | null;
  readonly isAbbreviation: boolean;
};

export type Passage = TextRange & {
  readonly text: string;
  readonly words: readonly Word[];
  /** Where the passage's question ends. `isDenied` is null unless the reply is a plain yes or no. The whole is null if it asks nothing. */
  readonly question: { readonly end: number; readonly isDenied: boolean | null } | null;
};

export const isWithin = (part: TextRange, { start, end }: TextRange): boolean =>
  part.start >= start && part.start < end;

/** A heading in capitals and a key in JSON belong to the form of a text, and state nothing. "CRP: 12" has no heading, but names a test. */
const formWord = /^(?:(?!\p{Lu}{2,5}: ?[<>]?\d(?![.)] ))\p{Lu}+:|[\p{L}_]+"\s*:)/u;

/** A transcript may spell an abbreviation out, as in "M R I". */
const wordPattern = /\b\p{Lu}(?: \p{Lu}\b)+|\p{L}[\p{L}\p{M}]*/gu;

/** A letter names a side in "L femur" and "femur (R)", but not in "2 L oxygen", "ng/L" or "L4". */
const sideLetter = /(?<!\d ?|[/\p{L}-])[LR](?= \p{L}|\)|[.,]?$)/gu;

function wordsIn(own: string, start: number): readonly Word[] {
  const sides = new Map(
    Array.from(own.matchAll(sideLetter), ({ 0: letter, index }) => [index, `${letter.toLowerCase()}t`]),
  );
  // If a whole sentence is in capitals, its words are not taken for abbreviations.
  const isShouted = !/\p{Ll}/u.test(own) && /\p{L}{7}|\b(?:NO|THE|AND|WITH|OF|IS)\b/u.test(own);
  return Array.from(own.matchAll(wordPattern), ({ 0: written, index }) => {
    const word = written.toLowerCase().replaceAll(' ', '');
    const qualifier = qualifierOf((word.length === 1 && sides.get(index)) || word);
    const isAbbreviation = !isShouted && /^(?:\p{Lu} ?){2,6}$/u.test(written);
    const states =
      isContent(word, isAbbreviation) && qualifier === null && !formWord.test(own.slice(index, index + 60));
    const range = { start: start + index, end: start + index + written.length };
    return { ...range, text: word, stem: states ? stemOf(word) : null, qualifier, isAbbreviation };
  });
}

const denyingReply =
  /^(?:[\p{L}_]+: )?(?:\p{L}+,? )?(?:no|nope|nah|none|never|nothing|not (?:really|that|at all|yet)|nein)\b(?!.*\b(?:but|except|just|only)\b)/iu;

const affirmingReply = /^(?:[\p{L}_]+: )?(?:\p{L}+,? )?(?:yes|yeah|yep|yup|ja|a lot|definitely|absolutely)\b/iu;
const negation = /\b(?:no|not|never|nothing|none|neither|den(?:y|ies)|nicht|kein\p{L}*)\b|n['’]t\b/iu;

/** "Yes" affirms nothing if the question or the rest of the reply is negative, as in "You don't smoke? Yes." */
function questionOf(passage: string, asked: number, start: number): Passage['question'] {
  const reply = passage.slice(asked).trim();
  const isAffirmed = affirmingReply.test(reply) && !negation.test(passage);
  return { end: start + asked, isDenied: denyingReply.test(reply) || (isAffirmed ? false : null) };
}

/** Returns the statements in the order of the text, without those that overlap an earlier one. */
export function separateStatementsOf(text: string): readonly Statement[] {
  const separate: Statement[] = [];
  // The items of a check list share their sentence, and a page footer may lie within one.
  for (const statement of statementsOf(text).toSorted((a, b) => a.start - b.start))
    if (statement.start >= (separate.at(-1)?.end ?? 0)) separate.push(statement);
  return separate;
}

/** Returns the passages in the order of the text. They do not overlap. */
export function passagesOf(text: string): readonly Passage[] {
  const passages: (TextRange & { readonly asked: number })[] = [];
  for (const { start, end } of separateStatementsOf(text)) {
    const last = passages.at(-1);
    const asked = text.lastIndexOf('?', end - 1) + 1;
    const isReply = last !== undefined && last.asked === last.end && asked !== end;
    if (isReply) passages.splice(-1, 1, { ...last, end });
    else passages.push({ start, end, asked });
  }
  return passages.map(({ start, end, asked }) => {
    const own = text.slice(start, end);
    const question = asked > start ? questionOf(own, asked - start, start) : null;
    return { start, end, question, text: own, words: wordsIn(own, start) };
  });
}

/** Returns true if a text only asks, and states nothing that a response could summarise. */
export const isOnlyQuestion = (text: string): boolean =>
  passagesOf(text).every(({ question, end }) => question?.end === end);
