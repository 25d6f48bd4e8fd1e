// Evaluates a membership inference attack, in which someone with the model and a text guesses whether the model was trained on that text.
// The attacker chooses a threshold on half of the texts, whose membership is known, and is tested on the other half.

import { binaryAuroc } from '../evaluation/metrics.ts';

export type AttackResult = {
  /** The attack's balanced accuracy. Random guessing achieves 0.5. */
  readonly right: number;
  /** The standard error of `right`. */
  readonly error: number;
  readonly auroc: number;
  /** The true-positive rate at a false-positive rate of 1%. */
  readonly found: number;
};

const everySecond = (values: readonly number[], rest: 0 | 1): readonly number[] =>
  values.filter((_, index) => index % 2 === rest);
const above = (values: readonly number[], threshold: number): number =>
  values.filter((value) => value > threshold).length / values.length;

/**
 * Evaluates an attack's scores, which are higher if it is more confident of membership. `learned` has the scores of training texts, and
 * `others` those of texts that were not trained on.
 */
export function judgeAttack(learned: readonly number[], others: readonly number[]): AttackResult {
  const [known, knownOthers] = [everySecond(learned, 0), everySecond(others, 0)];
  const [asked, askedOthers] = [everySecond(learned, 1), everySecond(others, 1)];
  if (asked.length === 0 || askedOthers.length === 0)
    throw new RangeError('a membership inference attack needs at least two training texts and two held-out texts');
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
      // Use at least the standard error of random guessing, because observed rates of 0 or 1 would give an error of zero.
      0.5 / Math.sqrt(asked.length + askedOthers.length),
      Math.sqrt(variance(hits, asked.length) + variance(alarms, askedOthers.length)) / 2,
    ),
    auroc: binaryAuroc([...learned, ...others], [...learned.map(() => true), ...others.map(() => false)]) ?? 0.5,
    found: above(learned, sorted[Math.floor(sorted.length / 100)] ?? Infinity),
  };
}
