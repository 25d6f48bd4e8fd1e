// How two runs stand to each other; never stronger than their numbers. What a single run found is decided for the report, the
// terminal and this app at once, in the contract's run-finding.

import {
  differenceOf,
  isClear,
  mainMetrics,
  rareFinding,
  shareOf,
  type Difference,
  type MeasuredShare,
  type RunSummary,
} from '../../../src-main/contract/index.ts';

type PairFinding =
  /** `better` is ahead of `other` by `difference`, whether or not that is more than chance. */
  | {
      readonly kind: 'better' | 'within';
      readonly better: RunSummary;
      readonly other: RunSummary;
      readonly difference: Difference;
    }
  | { readonly kind: 'unfinished' | 'otherData'; readonly better: RunSummary; readonly other: RunSummary };

/** F1 where a finding is rare, with the rows that a share of the same variance would rest on (by the delta method); else accuracy. */
function scoreOf(run: RunSummary): MeasuredShare | null {
  const metrics = mainMetrics(run);
  const finding = rareFinding(metrics);
  if (finding === null) return shareOf(metrics);
  return { share: finding.f1, examples: (2 * (finding.cases + finding.falseAlarms)) / (2 - finding.f1) ** 2 };
}

/** @param testedOn Tells on which rows a run was tested; null where that is not known. */
export function pairFinding(a: RunSummary, b: RunSummary, testedOn: (run: RunSummary) => string | null): PairFinding {
  const [rowsOfA, rowsOfB] = [testedOn(a), testedOn(b)];
  // Said first: waiting for the end would not help.
  if (rowsOfA !== null && rowsOfB !== null && rowsOfA !== rowsOfB) return { kind: 'otherData', better: a, other: b };
  const [first, second] = [scoreOf(a), scoreOf(b)];
  if (a.state !== 'finished' || b.state !== 'finished' || first === null || second === null)
    return { kind: 'unfinished', better: a, other: b };
  const isFirst = first.share >= second.share;
  const difference = isFirst ? differenceOf(first, second) : differenceOf(second, first);
  const [better, other] = isFirst ? [a, b] : [b, a];
  return { kind: isClear(difference) ? 'better' : 'within', better, other, difference };
}

/** Every two of them, in order. */
export function pairsOf<T>(items: readonly T[]): readonly (readonly [T, T])[] {
  return items.flatMap((first, index) => items.slice(index + 1).map((second) => [first, second] as const));
}
