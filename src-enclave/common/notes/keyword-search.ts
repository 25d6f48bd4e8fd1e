// Searches the statements of a note for the phrases of a description, such as "pleural effusion, hydrothorax", and says of each mention
// whether it is affirmed. These rules are part of the adapter format, and assets/export/keyword_search.py has them in Python.

import { cueReach, mentionStatuses, statusOf, type MentionStatus } from './mention-status.ts';
import { statementsOf, withHeading } from './statements.ts';

export type Mention = {
  /** The index of the phrase among those that were searched for. */
  readonly phrase: number;
  readonly status: MentionStatus;
  /** The offsets of the statement in the text. */
  readonly start: number;
  readonly end: number;
};

/** Chinese has no spaces, so each character counts as a word. Three marks are kept, because they are cues. */
const tokenPattern = /[\u3400-\u9FFF]|(?:(?![\u3400-\u9FFF])[\p{L}\p{N}])+|[,;?]/gu;
const suffix =
  /(?<=.{4})(?:ations?|atous|it(?:y|ies)|ies|ing|ions?|ive|o?us|ias?|ic|ism|al|e[dn]|[aeio]s|(?<!s)s|[aeioy])$/u;
const fillers = new Set(['a', 'an', 'the', 'by', 'of', 'in', 'with', 'and', 'to']);
/** The words of a phrase may come in any order, with this many others between them. */
const maxGap = 16;
/** A word also matches as the end of a compound, such as "bronchopneumonia". Prefixes that reverse it, such as "non", are shorter. */
const minCompoundPart = 5;

const folded = (text: string): string =>
  text
    .toLowerCase()
    .normalize('NFD')
    .replaceAll(/[\u0300-\u036F]/g, '');

const tokensOf = (text: string): string[] => folded(text).match(tokenPattern) ?? [];

/** Drops the vowels that `stemOf` may drop. A text can have a stem only if its outline contains the stem's, which is quick to check. */
const outlineOf = (text: string): string => folded(text).replaceAll(/[aou]/g, '');

/** Removes an ending, and the differences between British and American spelling. */
const stemOf = (word: string): string =>
  word.length <= 4
    ? word
    : word
        .replaceAll(/[ao]e(?=..)/gu, 'e')
        .replaceAll('our', 'or')
        .replace(suffix, '');

/** Returns the stems that a word of a text matches. */
function stemsIn(word: string): readonly string[] {
  const stem = stemOf(word);
  const endings = Array.from({ length: stem.length + 1 - 2 * minCompoundPart }, (_, at) =>
    stem.slice(minCompoundPart + at),
  );
  return [stem, ...endings, ...(/^.{2,3}s$/u.test(word) ? [word.slice(0, -1)] : [])];
}

/** Splits a description at commas, semicolons and "or". */
export const phrasesOf = (description: string): readonly string[] =>
  description
    .split(/[,;]| or /)
    .map((phrase) => phrase.trim())
    .filter((phrase) => keysOf(phrase).length > 0);

/** A filler counts if it is all that the phrase has, or if it is the last word, as in "hepatitis A". */
function keysOf(phrase: string): readonly string[] {
  const words = tokensOf(phrase).filter((word) => word !== '?');
  return [...new Set(words.filter((word, at) => !fillers.has(word) || at === words.length - 1).map(stemOf))];
}

/** Yields the places of the keys in each shortest run of words that has them all. */
function* placesOf(keys: readonly string[], stems: readonly (readonly string[])[]): Generator<readonly number[]> {
  const places = keys.map(() => -Infinity);
  for (const [place, own] of stems.entries()) {
    const matched = keys.findIndex((key) => own.includes(key));
    if (matched < 0) continue;
    places[matched] = place;
    if (place - Math.min(...places) >= keys.length + maxGap) continue;
    yield [...places];
    places.fill(-Infinity);
  }
}

export type KeywordSearch = (text: string) => readonly Mention[];

/** Returns a function that finds the mentions of these phrases, in the order of the text. */
export function keywordSearch(phrases: readonly string[]): KeywordSearch {
  const all = phrases.map((text, phrase) => ({ phrase, keys: keysOf(text), outlines: keysOf(text).map(outlineOf) }));
  return (text) => {
    const outline = outlineOf(text);
    const possible = all.filter(({ outlines }) => outlines.every((key) => outline.includes(key)));
    // Most texts mention no phrase, and need not be split into statements.
    if (possible.length === 0) return [];
    return statementsOf(text).flatMap((statement) => {
      const wording = withHeading(statement);
      const own = outlineOf(wording);
      const present = possible.filter(({ outlines }) => outlines.every((key) => own.includes(key)));
      const words = present.length === 0 ? [] : tokensOf(wording);
      const stems = words.map(stemsIn);
      return present.flatMap(({ phrase, keys }) =>
        Array.from(placesOf(keys, stems), (places) => {
          // A cue may stand between the words, as in "the pleural spaces have no effusion". The phrase's own words are no cues.
          const last = Math.max(...places);
          const first = Math.max(0, last - cueReach);
          const earlier = words.slice(first, last).filter((_, at) => !places.includes(first + at));
          const status = statusOf(earlier, words.slice(last + 1, last + 1 + cueReach));
          return { phrase, status, start: statement.start, end: statement.end };
        }),
      );
    });
  };
}

/** Returns the first of the mentions that speak most strongly for the finding. */
export const strongestOf = <One extends Pick<Mention, 'status'>>(mentions: readonly One[]): One | undefined =>
  mentions.toSorted((a, b) => mentionStatuses.indexOf(a.status) - mentionStatuses.indexOf(b.status))[0];

/** Returns true if the keyword search alone would give the label. */
export const isMatch = ({ status }: Pick<Mention, 'status'>): boolean => status !== 'denied';
