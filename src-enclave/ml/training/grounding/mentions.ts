// Finds where an input mentions each word of a response, literally or by a synonym.

import { dot, sumBy } from '../../../common/base/sums.ts';
import { expansionsOf } from './abbreviations.ts';
import { synonymPatternOf, synonymPatternsAt } from './glossary.ts';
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

function glossaryMentions(
  { word: stated, passage: statement }: Mention,
  input: readonly Passage[],
): readonly Mention[] {
  return synonymPatternsAt(statement.text, stated.start - statement.start).flatMap((pattern) =>
    input.flatMap((passage) =>
      [...passage.text.matchAll(pattern)].flatMap(({ 0: { length }, index }) => {
        const word = passage.words.findLast(({ start }) => start < passage.start + index + length);
        return word ? [{ word, passage }] : [];
      }),
    ),
  );
}

/** Returns where the input writes a stated abbreviation out, or abbreviates the phrase of a stated word. */
function initialsMentions(
  { word: stated, passage: statement }: Mention,
  input: readonly Passage[],
): readonly Mention[] {
  return input.flatMap((passage) => {
    const words = stated.isAbbreviation
      ? expansionsOf(stated, passage).flatMap((run) => run.slice(-1))
      : passage.words.filter((word) => word.isAbbreviation && expansionsOf(word, statement).flat().includes(stated));
    return words.map((word) => ({ word, passage }));
  });
}

/** Returns the words that name a disease, a symptom, a body part, a test or a treatment. */
export async function clinicalWordsOf(all: readonly Word[]): Promise<ReadonlySet<Word>> {
  const words = all.filter(({ stem }) => stem !== null);
  const terms = await termsOf(words.map((word) => spelled([word])));
  return new Set(words.filter((word) => isClinicalTerm(word, terms)));
}

const isClinicalTerm = (word: Word, terms: Awaited<ReturnType<typeof termsOf>>): boolean =>
  word.isAbbreviation ||
  terms.get(spelled([word]))?.isClinical === true ||
  isBodyPart(word.text) ||
  synonymPatternOf(word.text) !== undefined;

/** Matches the words of each statement that can state a finding. */
export async function matchWords(
  statements: readonly Passage[],
  input: readonly Passage[],
): Promise<readonly (readonly MatchedWord[])[]> {
  const given = input.flatMap((passage) => passage.words.map((word) => ({ word, passage })));
  const byStem = Map.groupBy(given, ({ word }) => word.stem);
  const stated = statements.map(({ words }) => words.filter(({ stem }) => stem !== null));
  const terms = await termsOf(stated.flat().map((word) => spelled([word])));
  const isClinical = (word: Word): boolean => isClinicalTerm(word, terms);
  const known = new Map(
    statements.flatMap((passage, at) =>
      (stated[at] ?? []).map((word) => {
        const reworded = () => [
          ...glossaryMentions({ word, passage }, input),
          ...initialsMentions({ word, passage }, input),
        ];
        return [word, byStem.get(word.stem) ?? reworded()] as const;
      }),
    ),
  );
  // Similar abbreviations, such as STEMI and NSTEMI, are no synonyms.
  const isMissing = (word: Word): boolean => isClinical(word) && !word.isAbbreviation && known.get(word)?.length === 0;
  // Encoding the input's phrases takes most of the time, and most responses do not need it.
  const needsSynonyms = stated.flat().some(isMissing);
  const phrases = needsSynonyms ? input.flatMap(phrasesIn) : [];
  const givenTerms = await termsOf(phrases.map(({ phrase }) => phrase));
  const synonymsOf = (term: string): readonly Mention[] =>
    phrases.filter(({ phrase }) => {
      const similarity = dot(terms.get(term)?.vector ?? [], givenTerms.get(phrase)?.vector ?? []);
      return similarity >= minSimilarity && !areOpposed(term, phrase);
    });
  return stated.map((words) =>
    words.map((word) => ({
      word,
      isClinical: isClinical(word),
      mentions: isMissing(word) ? synonymsOf(spelled([word])) : (known.get(word) ?? []),
    })),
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
