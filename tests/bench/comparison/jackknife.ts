// Confidence intervals for the difference between two methods, from a delete-a-group jackknife (Kott, Journal of Official Statistics 17,
// 2001). A run records its score without each group of test rows in turn, so the results file needs no predictions or labels.

import { groupBy } from '../../../src-enclave/common/base/group-by.ts';
import { meanOf, sumBy } from '../../../src-enclave/common/base/sums.ts';
import type { Difference } from '../../../src-enclave/common/schemas/results/confidence-intervals.ts';

const groups = 40;
/** The 97.5% quantile of Student's t distribution with 39 degrees of freedom. */
const t95 = 2.0227;

export type Scored = { readonly score: number; readonly jackknife: readonly number[] };

/** @param articles The article of each test row. The rows of one article are left out together. */
export function jackknifed(articles: readonly unknown[], scoreOf: (rows: readonly number[]) => number): Scored {
  const byArticle = [...groupBy([...articles.keys()], (row) => articles[row]).values()];
  const without = (group: number): number =>
    Number(scoreOf(byArticle.filter((_, place) => place % groups !== group).flat()).toPrecision(6));
  return { score: without(-1), jackknife: Array.from({ length: groups }, (_, group) => without(group)) };
}

const squaresOf = (values: readonly number[]): number => sumBy(values, (value) => (value - meanOf(values)) ** 2);

/**
 * Returns the mean difference with its 95% interval. The variance is that from the choice of test rows, plus that between seeds.
 * @param pairs The two methods' runs for each seed.
 */
export function meanDifference(pairs: readonly (readonly [Scored, Scored])[]): Difference {
  const bySeed = pairs.map(([first, second]) => first.score - second.score);
  const byGroup = Array.from({ length: groups }, (_, group) =>
    meanOf(pairs.map(([first, second]) => Number(first.jackknife[group]) - Number(second.jackknife[group]))),
  );
  const ofRows = (squaresOf(byGroup) * (groups - 1)) / groups;
  const ofSeeds = squaresOf(bySeed) / Math.max(1, pairs.length - 1) / pairs.length;
  const [difference, margin] = [meanOf(bySeed), t95 * Math.sqrt(ofRows + ofSeeds)];
  return { difference, low: difference - margin, high: difference + margin };
}
