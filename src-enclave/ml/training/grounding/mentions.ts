// Finds where an input mentions each word of a response, literally or by a synonym.

import { dot, sumBy } from '../../../common/base/sums.ts';
import { synonymPatternOf } from './glossary.ts';
import type { Passage, Word } from './passages.ts';
import { termsOf } from './term-vectors.ts';
import { areOpposed, isBodyPart, spellingOf } from './vocabulary.ts';

export type Mention = { readonly word: Word; readonly passage: Passage };
export type MatchedWord = { readonly word: Word; readonly isClinical: boolean; readonly mentions: readonly Mention[] };

/** The cosine similarity from which two terms count as synonyms, such as "gastric" and "stomach". */
const minSimilarity = 0.68;
const maxPhraseWords = 3;

const spelled = (words: readonly Word[]): string => words.map(({ text }) => spellingOf(text)).join(' ');

/** Returns each word that can state a finding, alone and as the end of a phrase of such words, as in "high blood pressure". */
function phrasesIn(passage: Passage): readonly (Mention & { readonly phrase: string })[] {
  let run: readonly Word[] = [];
  return passage.words.flatMap((word) => {
    const before = run.at(-1)?.end === word.start - 1 ? run : [];
    run = word.stem === null ? [] : [...before, word].slice(-maxPhraseWords);
    return run.map((_, from) => ({ word, passage, phrase: spelled(run.slice(from)) }));
  });
}

function glossaryMentions({ text }: Word, input: readonly Passage[]): readonly Mention[] {
  const pattern = synonymPatternOf(text);
  if (pattern === undefined) return [];
  return input.flatMap((passage) => {
    const found = pattern.exec(passage.text);
    const word = found && passage.words.findLast(({ start }) => start < passage.start + found.index + found[0].length);
    return word ? [{ word, passage }] : [];
  });
}

/** Matches the words of each statement that can state a finding. */
export async function matchWords(
  statements: readonly Passage[],
  input: readonly Passage[],
): Promise<readonly (readonly MatchedWord[])[]> {
  const given = input.flatMap((passage) => passage.words.map((word) => ({ word, passage })));
  const byStem = Map.groupBy(given, ({ word }) => word.stem);
  const stated = statements.map(({ words }) => words.filter(({ stem }) => stem !== null));
  const terms = await termsOf(stated.flat().map((word) => spelled([word])));
  const isClinical = (word: Word): boolean =>
    terms.get(spelled([word]))?.isClinical === true ||
    isBodyPart(word.text) ||
    synonymPatternOf(word.text) !== undefined;
  const known = new Map(stated.flat().map((word) => [word, byStem.get(word.stem) ?? glossaryMentions(word, input)]));
  // Encoding the input takes most of the time, and most responses do not need it.
  const needsSynonyms = [...known].some(([word, mentions]) => isClinical(word) && mentions.length === 0);
  const phrases = needsSynonyms ? input.flatMap(phrasesIn) : [];
  const givenTerms = await termsOf(phrases.map(({ phrase }) => phrase));
  const synonymsOf = (term: string): readonly Mention[] =>
    phrases.filter(({ phrase }) => {
      const similarity = dot(terms.get(term)?.vector ?? [], givenTerms.get(phrase)?.vector ?? []);
      return similarity >= minSimilarity && !areOpposed(term, phrase);
    });
  return stated.map((words) =>
    words.map((word) => {
      const mentions = known.get(word) ?? [];
      const isMissing = isClinical(word) && mentions.length === 0;
      return { word, isClinical: isClinical(word), mentions: isMissing ? synonymsOf(spelled([word])) : mentions };
    }),
  );
}

/** Returns the passage that has most of a statement's words, or null if none has any. Clinical words and rare ones count more. */
export function sourceOf(words: readonly MatchedWord[]): Passage | null {
  const votes = words.flatMap(({ mentions, isClinical }) => {
    const passages = [...new Set(mentions.map(({ passage }) => passage))];
    return passages.map((passage) => ({ passage, weight: (isClinical ? 2 : 1) / Math.sqrt(passages.length) }));
  });
  const scored = Array.from(
    Map.groupBy(votes, ({ passage }) => passage),
    ([passage, own]) => ({ passage, score: sumBy(own, ({ weight }) => weight) }),
  );
  return scored.toSorted((a, b) => b.score - a.score)[0]?.passage ?? null;
}
