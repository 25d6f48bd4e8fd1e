// Membership inference: how well somebody who has a model and a text can tell whether the model learned from it. The attacker knows the
// scores of half of the texts with the answer, and is tried on the other half.

import { binaryAuroc } from '../evaluation/metrics.ts';

export type AttackResult = {
  /** Of guesses between a text that was learned and one that was not: 0.5 is a coin's. */
  readonly right: number;
  /** Standard error of `right`. */
  readonly error: number;
  readonly auroc: number;
  /** Share of learned texts that are found where one in a hundred others is taken for one. */
  readonly found: number;
};

const everySecond = (values: readonly number[], rest: 0 | 1): readonly number[] =>
  values.filter((_, index) => index % 2 === rest);
const above = (values: readonly number[], threshold: number): number =>
  values.filter((value) => value > threshold).length / values.length;

/** @param learned Scores of texts that were learned, higher where the attacker is surer; `others` of texts that were not. */
export function judgeAttack(learned: readonly number[], others: readonly number[]): AttackResult {
  const [known, knownOthers] = [everySecond(learned, 0), everySecond(others, 0)];
  const [asked, askedOthers] = [everySecond(learned, 1), everySecond(others, 1)];
  if (asked.length === 0 || askedOthers.length === 0) throw new RangeError('an attack needs two texts of each kind');
  let [threshold, best] = [Infinity, 0.5];
  for (const candidate of [...known, ...knownOthers]) {
    const right = (above(known, candidate) + 1 - above(knownOthers, candidate)) / 2;
    if (right > best) [threshold, best] = [candidate, right];
  }
  const [hits, alarms] = [above(asked, threshold), above(askedOthers, threshold)];
  const variance = (share: number, count: number): number => (share * (1 - share)) / count;
  const sorted = others.toSorted((a, b) => b - a);
  return {
    right: (hits + 1 - alarms) / 2,
    error: Math.max(
      // Of a coin: shares of 0 and 1 would have none.
      0.5 / Math.sqrt(asked.length + askedOthers.length),
      Math.sqrt(variance(hits, asked.length) + variance(alarms, askedOthers.length)) / 2,
    ),
    auroc: binaryAuroc([...learned, ...others], [...learned.map(() => true), ...others.map(() => false)]) ?? 0.5,
    found: above(learned, sorted[Math.floor(sorted.length / 100)] ?? Infinity),
  };
}
