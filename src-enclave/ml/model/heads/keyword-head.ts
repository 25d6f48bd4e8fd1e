// The part of a classifier that reads the keywords of its labels' descriptions. Each description has one feature for each status, of which
// that of its strongest mention is set, and then one for each phrase, which is set if the phrase has a mention that is not denied.

import { sumBy } from '../../../common/base/sums.ts';
import { isMatch, keywordSearch, phrasesOf, strongestOf } from '../../../common/notes/keyword-search.ts';
import type { Mention } from '../../../common/notes/keyword-search.ts';
import { mentionStatuses } from '../../../common/notes/mention-status.ts';
import { keywordsOfBag, textOfSource, type WordSource } from './word-scopes.ts';

export type KeywordHead = {
  readonly descriptions: readonly string[];
  /** The shape is [features, classes]. */
  readonly weight: Float32Array;
};

const widthOf = (description: string): number => mentionStatuses.length + phrasesOf(description).length;

export const keywordWidth = (descriptions: readonly string[]): number => sumBy(descriptions, widthOf);

/** Lists all features in order. `status` is null for that of a phrase. */
export const keywordFeatures = (descriptions: readonly string[]) =>
  descriptions.flatMap((text, description) =>
    [...mentionStatuses, ...phrasesOf(text).map(() => null)].map((status) => ({ description, status })),
  );

/** Returns a text's mentions for each description. A mention's `phrase` counts within its description. */
export type MentionReader = (text: string) => readonly (readonly Mention[])[];

const readers = new WeakMap<readonly string[], MentionReader>();

export function mentionReader(descriptions: readonly string[]): MentionReader {
  const known = readers.get(descriptions);
  if (known !== undefined) return known;
  const phrases = descriptions.flatMap((text, description) =>
    phrasesOf(text).map((words, phrase) => ({ description, phrase, words })),
  );
  const search = keywordSearch(phrases.map(({ words }) => words));
  const reader: MentionReader = (text) => {
    const found = descriptions.map((): Mention[] => []);
    for (const mention of search(text)) {
      const { description = 0, phrase = 0 } = phrases[mention.phrase] ?? {};
      found[description]?.push({ ...mention, phrase });
    }
    return found;
  };
  readers.set(descriptions, reader);
  return reader;
}

/** Returns the features that are set for a text, in ascending order. Those of a bag of words were found by the hospital that sent it. */
export function keywordPlaces(descriptions: readonly string[], source: WordSource): readonly number[] {
  const text = textOfSource(source);
  if (text === null) return keywordsOfBag(source).filter((place) => place < keywordWidth(descriptions));
  return mentionReader(descriptions)(text).flatMap((mentions, description) => {
    const strongest = strongestOf(mentions);
    if (strongest === undefined) return [];
    const first = keywordWidth(descriptions.slice(0, description));
    const phrases = new Set(mentions.filter(isMatch).map(({ phrase }) => mentionStatuses.length + phrase));
    const own = [mentionStatuses.indexOf(strongest.status), ...[...phrases].toSorted((a, b) => a - b)];
    return own.map((place) => first + place);
  });
}

export function addKeywordLogits(
  { descriptions, weight }: KeywordHead,
  source: WordSource,
  logits: Float64Array,
): void {
  for (const place of keywordPlaces(descriptions, source))
    for (let label = 0; label < logits.length; label++)
      logits[label] = (logits[label] ?? 0) + (weight[place * logits.length + label] ?? 0);
}
