// Confidence intervals from a delete-a-group jackknife (Kott, Journal of Official Statistics 17, 2001). A run records its score without
// each group of test rows in turn, so two runs can be compared later without their predictions or labels.

import { meanOf, sumBy } from '../../base/sums.ts';
import { z95, type Difference } from './confidence-intervals.ts';

const maxGroups = 40;
const minGroups = 5;

/** `jackknife` is empty if the rows allow no interval. */
export type Scored = { readonly score: number; readonly jackknife: readonly number[] };

/**
 * @param clusters The patient or article of each test row. The rows of one cluster are left out together.
 * @param scoreOf Returns NaN for rows that have no score, such as an AUROC without positives.
 */
export function jackknifed(clusters: readonly unknown[], scoreOf: (rows: readonly number[]) => number): Scored {
  const byCluster = [...Map.groupBy([...clusters.keys()], (row) => clusters[row]).values()];
  const groups = Math.min(maxGroups, byCluster.length);
  const without = (group: number): number =>
    Number(scoreOf(byCluster.filter((_, place) => place % groups !== group).flat()).toPrecision(6));
  const jackknife = groups < minGroups ? [] : Array.from({ length: groups }, (_, group) => without(group));
  return { score: without(-1), jackknife: jackknife.every(Number.isFinite) ? jackknife : [] };
}

/** Returns the 97.5% quantile of Student's t distribution, from its Cornish-Fisher expansion. It is within 0.3% from 4 degrees of freedom. */
const t95 = (degrees: number): number => z95 + 2.3723 / degrees + 2.8225 / degrees ** 2 + 2.5558 / degrees ** 3;

const squaresOf = (values: readonly number[]): number => sumBy(values, (value) => (value - meanOf(values)) ** 2);

/** Returns half the width of a 95% interval. @param otherVariance The variance from sources other than the choice of test rows. */
export function marginOf(jackknife: readonly number[], otherVariance = 0): number {
  const groups = jackknife.length;
  return t95(groups - 1) * Math.sqrt((squaresOf(jackknife) * (groups - 1)) / groups + otherVariance);
}

/** Averages the scores of several models on the same rows. */
export function meanScored(all: readonly Scored[]): Scored {
  const groups = Math.min(...all.map(({ jackknife }) => jackknife.length));
  return {
    score: meanOf(all.map(({ score }) => score)),
    jackknife: Array.from({ length: groups }, (_, group) => meanOf(all.map((one) => Number(one.jackknife[group])))),
  };
}

/**
 * Returns the mean difference with its 95% interval. The variance is that from the choice of test rows, plus that between seeds.
 * @param pairs The two methods' runs for each seed, all on the same test rows.
 */
export function meanDifference(pairs: readonly (readonly [Scored, Scored])[]): Difference {
  const bySeed = pairs.map(([first, second]) => ({
    score: first.score - second.score,
    jackknife: first.jackknife.map((value, group) => value - Number(second.jackknife[group])),
  }));
  const { score: difference, jackknife } = meanScored(bySeed);
  const ofSeeds = squaresOf(bySeed.map(({ score }) => score)) / Math.max(1, pairs.length - 1) / pairs.length;
  const margin = marginOf(jackknife, ofSeeds);
  return { difference, low: difference - margin, high: difference + margin };
}
