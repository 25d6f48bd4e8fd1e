// Tells the linear extractor where a letter's sentences are. One with `readsStatements` uses the reader of notes, as classifiers do.
// Any other keeps the rules that it was fitted with, in which every line break ends a sentence.

import { statementsOf, type Statement } from '../../../common/notes/statements.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { maxSentenceReach, sentenceAround, type MarkedSentence } from '../assertion/sentence.ts';

export type Layout = {
  /** The text to read. It has the letter's offsets, so a quote points into the letter. */
  readonly text: string;
  /** Returns true if a sentence ends with this token within a line. A line break of `text` always ends one. */
  readonly isSentenceEnd: (token: TextRange) => boolean;
  readonly sentenceAround: (mention: TextRange) => MarkedSentence;
  /** Returns a passage as the value of a text field. */
  readonly phraseAt: (range: TextRange) => string;
};

const earlierLayout = (text: string): Layout => ({
  text,
  // The point of a decimal number counts too.
  isSentenceEnd: ({ start, end }) =>
    /[.!?。]/.test(text.slice(start, end)) && /^\s+\p{Lu}/u.test(text.slice(end, end + 4)),
  sentenceAround: (mention) => sentenceAround(text, mention),
  phraseAt: ({ start, end }) => text.slice(start, end),
});

type Sentence = Omit<Statement, 'text'>;

/** A value stays with an abbreviation such as "Wt." before it, but the number of a list's item does not. */
const isValueOf = (letter: string, before: TextRange, { start, end }: TextRange): boolean =>
  /^ *\d$/.test(letter.slice(before.end, start + 1)) &&
  !/\p{L}{7}\.$/u.test(letter.slice(before.start, before.end)) &&
  !/^\d[.)] /.test(letter.slice(start, end));

/** Returns the sentences in the letter's order, and the page headers and footers that interrupt one. */
function sentencesIn(letter: string) {
  const sentences: Sentence[] = [];
  const interruptions: TextRange[] = [];
  // The items of a check list on one line share their sentence.
  const byStart = new Map(statementsOf(letter).map((statement) => [statement.start, statement]));
  for (const statement of [...byStart.values()].toSorted((a, b) => a.start - b.start)) {
    const { start, end } = statement;
    const open = sentences.at(-1);
    if (open && isValueOf(letter, open, statement)) sentences.splice(-1, 1, { ...open, end });
    else if (open && start < open.end) interruptions.push(statement);
    else sentences.push(statement);
  }
  return { sentences, interruptions };
}

/** Replaces each character that matches the pattern within the ordered ranges by a space. */
function blanked(text: string, ranges: readonly TextRange[], pattern: RegExp): string {
  let done = '';
  for (const { start, end } of ranges)
    if (start >= done.length) done += text.slice(done.length, start) + text.slice(start, end).replaceAll(pattern, ' ');
  return done + text.slice(done.length);
}

const singleSpaced = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** Returns the headings that lead to a sentence, without a label that the sentence itself begins with. */
function headingsBefore(text: string, { start, end, heading }: Sentence): string {
  const opening = singleSpaced(text.slice(start, Math.min(end, start + maxSentenceReach)));
  const labelEnd = Math.max(0, opening.search(/[:：]/));
  const outer = heading.split(': ').filter((title) => !opening.slice(0, labelEnd).includes(title));
  return outer.map((title) => `${title}: `).join('');
}

function statementLayout(letter: string): Layout {
  const { sentences, interruptions } = sentencesIn(letter);
  const text = blanked(blanked(letter, interruptions, /[^]/g), sentences, /[\n\r\f\v\u2028\u2029]/g);
  const lineEnds = new Set(Array.from(text.matchAll(/\S[^\S\n]*\n/g), ({ index }) => index + 1));
  const ends = new Set(sentences.map(({ end }) => end));
  return {
    text,
    isSentenceEnd: ({ end }) => ends.has(end) && !lineEnds.has(end),
    sentenceAround: ({ start, end }) => {
      const at = sentences.findLastIndex((sentence) => sentence.start <= start);
      const own = sentences[at];
      // A mention between two sentences is in a heading, as in "Diabetes:", which is read with the first sentence under it.
      const inHeading = { start: own?.end ?? 0, end: sentences[at + 1]?.end ?? text.length, heading: '' };
      const sentence = own && start < own.end ? own : inHeading;
      return {
        before: headingsBefore(text, sentence) + text.slice(Math.max(sentence.start, start - maxSentenceReach), start),
        mention: text.slice(start, end),
        after: text.slice(end, Math.min(sentence.end, end + maxSentenceReach)),
      };
    },
    phraseAt: ({ start, end }) => singleSpaced(text.slice(start, end)),
  };
}

export const layoutOf = (letter: string, readsStatements = false): Layout =>
  readsStatements ? statementLayout(letter) : earlierLayout(letter);
