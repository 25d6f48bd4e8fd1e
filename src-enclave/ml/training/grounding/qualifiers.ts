// Checks that the side or the relative of a finding in a response is the one that the input gives it.

import type { Unsupported } from '../../../common/schemas/results/generation-metrics.ts';
import type { MatchedWord, Mention } from './mentions.ts';
import type { Passage, Word } from './passages.ts';
import type { Qualifier } from './vocabulary.ts';

/** The number of words by which a side may stand apart from its finding. A relative applies to the whole passage. */
const reach: Readonly<Record<Qualifier['kind'], number>> = { side: 3, relative: Infinity };

/** Returns the side or relative that is nearest to a word. One before the word wins, as in "left effusion and right pneumothorax". */
function qualifierNear({ word, passage: { words } }: Mention, kind: Qualifier['kind']): Word | undefined {
  const at = words.indexOf(word);
  const isOfKind = ({ qualifier }: Word): boolean => qualifier?.kind === kind;
  const [before, after] = [words.slice(Math.max(0, at - reach[kind]), at), words.slice(at + 1, at + 1 + reach[kind])];
  return before.findLast(isOfKind) ?? after.find(isOfKind);
}

const valuesOf = (words: readonly Word[]): ReadonlySet<string> =>
  new Set(words.flatMap((word) => word.qualifier?.values ?? []));

const refersBack = /^(?:[\p{L}_]+: |(?:it|this|these|that|they|dies\p{L}*|er|es|sie) )/iu;

/**
 * Returns the sides or relatives that may apply to a mention: a near one, or else any in its passage. Those of the passages before and after
 * count too if the mention is in a dialogue, or refers back with a pronoun.
 */
function qualifiersOf(mention: Mention, kind: Qualifier['kind'], input: readonly Passage[]): readonly Word[] {
  const near = qualifierNear(mention, kind);
  if (near !== undefined) return [near];
  const { passage } = mention;
  const isLinked = kind === 'relative' || passage.question !== null || refersBack.test(passage.text);
  const steps = isLinked ? [0, -1, 1, -2, -3] : [0];
  const ofPassage = (step: number) =>
    input[input.indexOf(passage) + step]?.words.filter(({ qualifier }) => qualifier?.kind === kind) ?? [];
  return steps.map(ofPassage).find(({ length }) => length > 0) ?? [];
}

/** Marks a finding's side or relative unless the input gives the finding the same one. */
export function checkQualifiers(
  { word, mentions }: MatchedWord,
  passage: Passage,
  input: readonly Passage[],
): readonly Unsupported[] {
  return (['side', 'relative'] as const).flatMap((kind) => {
    const stated = qualifierNear({ word, passage }, kind);
    if (stated === undefined) return [];
    const own = mentions.flatMap((mention) => qualifiersOf(mention, kind, input));
    const given = valuesOf(mentions.length > 0 ? own : input.flatMap(({ words }) => words));
    const values = [...valuesOf([stated])];
    // "Bilateral" claims both sides, but "a parent" claims only one of two.
    const isGiven = kind === 'side' ? values.every((one) => given.has(one)) : values.some((one) => given.has(one));
    return isGiven ? [] : [{ kind, start: stated.start, end: stated.end }];
  });
}
