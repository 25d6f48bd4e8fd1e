// Compares two runs without claiming more than their numbers support. The verdict on a single run is in
// src-enclave/common/schemas/results/run-finding.ts, which the report, the terminal and this app share.

import {
  differenceOf,
  isSignificant,
  mainMetrics,
  rareFinding,
  shareOf,
  type Difference,
  type MeasuredShare,
  type RunSummary,
} from '../../../src-main/contract/index.ts';

type PairFinding =
  /**
   * The run `better` leads `other` by `difference`. The kind is `better` if the lead is significant, and `within` if chance could explain
   * it.
   */
  | {
      readonly kind: 'better' | 'within';
      readonly better: RunSummary;
      readonly other: RunSummary;
      readonly difference: Difference;
    }
  | { readonly kind: 'unfinished' | 'otherData'; readonly better: RunSummary; readonly other: RunSummary };

/**
 * Returns a run's accuracy, or its F1 if the positive label is rare. For F1, `examples` is the effective sample size: that of a proportion
 * with the same variance, by the delta method.
 */
function scoreOf(run: RunSummary): MeasuredShare | null {
  const metrics = mainMetrics(run);
  const finding = rareFinding(metrics);
  if (finding === null) return shareOf(metrics);
  return { share: finding.f1, examples: (2 * (finding.cases + finding.falseAlarms)) / (2 - finding.f1) ** 2 };
}

/** @param testedOn Returns a key that identifies a run's test set, or null if it is unknown. */
export function pairFinding(a: RunSummary, b: RunSummary, testedOn: (run: RunSummary) => string | null): PairFinding {
  const [rowsOfA, rowsOfB] = [testedOn(a), testedOn(b)];
  // Different test sets are reported first, because waiting for the runs to finish would not make them comparable.
  if (rowsOfA !== null && rowsOfB !== null && rowsOfA !== rowsOfB) return { kind: 'otherData', better: a, other: b };
  const [first, second] = [scoreOf(a), scoreOf(b)];
  if (a.state !== 'finished' || b.state !== 'finished' || first === null || second === null)
    return { kind: 'unfinished', better: a, other: b };
  const isFirst = first.share >= second.share;
  const difference = isFirst ? differenceOf(first, second) : differenceOf(second, first);
  const [better, other] = isFirst ? [a, b] : [b, a];
  return { kind: isSignificant(difference) ? 'better' : 'within', better, other, difference };
}

/** Returns all pairs of the items, in order. */
export function pairsOf<T>(items: readonly T[]): readonly (readonly [T, T])[] {
  return items.flatMap((first, index) => items.slice(index + 1).map((second) => [first, second] as const));
}
