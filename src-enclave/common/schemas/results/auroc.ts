// Computes the AUROC of a histogram of scores, and the confidence interval that the app, the terminal and the reports show with an AUROC.

import { sumOf } from '../../base/sums.ts';
import type { Figures } from '../study/counts.ts';
import { z95, type Interval } from './confidence-intervals.ts';

/** The numbers of positive rows (`cases`) and negative rows (`others`) in each bin, from the lowest score up. */
export type Histogram = { readonly cases: readonly number[]; readonly others: readonly number[] };

/** Returns, for each bin, the share of the rows that lie below it, counting half of those in the bin itself. */
function placements(rows: readonly number[]): number[] {
  const all = sumOf(rows);
  let below = 0;
  return rows.map((here) => ((below += here) - here / 2) / all);
}

const weighted = (rows: readonly number[], value: (bin: number) => number): number =>
  sumOf(rows.map((count, bin) => count * value(bin)));

/** Returns the AUROC and its maximum error from binning. Returns null unless there are both positives and negatives. */
export function histogramAuroc({ cases, others }: Histogram): { area: number; error: number } | null {
  const [m, n] = [sumOf(cases), sumOf(others)];
  if (m === 0 || n === 0) return null;
  const amongOthers = placements(others);
  const area = weighted(cases, (bin) => amongOthers[bin] ?? 0) / m;
  return { area, error: weighted(cases, (bin) => others[bin] ?? 0) / (2 * m * n) };
}

/** Returns the number of rows on which a proportion would be as precise as this AUROC, by Newcombe's form of Hanley and McNeil's variance. */
export const effectiveRows = (area: number, positives: number, negatives: number): number =>
  (positives * negatives) / (1 + ((positives + negatives) / 2 - 1) * ((1 - area) / (2 - area) + area / (1 + area)));

export const modelVariance = (area: number, positives: number, negatives: number): number =>
  (area * (1 - area)) / effectiveRows(area, positives, negatives);

/**
 * Returns the 95% score interval of an AUROC, which does not shrink to a point at an AUROC of 1 (Newcombe, Statistics in Medicine 25, 2006,
 * pages 559-573, method 5).
 * @param varianceRatio The factor by which the observed variance exceeds `modelVariance`.
 */
export function aurocInterval(auroc: number, positives: number, negatives: number, varianceRatio = 1): Interval {
  const variance = (area: number): number => varianceRatio * modelVariance(area, positives, negatives);
  const boundTowards = (limit: number): number => {
    let [inside, outside] = [auroc, limit];
    for (let step = 0; step < 40; step++) {
      const middle = (inside + outside) / 2;
      if ((middle - auroc) ** 2 <= z95 ** 2 * variance(middle)) inside = middle;
      else outside = middle;
    }
    return inside;
  };
  return { low: boundTowards(0), high: boundTowards(1) };
}

/**
 * Returns the least amount by which binning has lowered a binary classifier's AUROC. Every true positive outranks every true negative, so
 * the AUROC is at least sensitivity × specificity, and those counts are exact.
 */
export function aurocShortfall({ auroc, aurocError, finding }: Partial<Figures>): number {
  if (typeof auroc !== 'number' || aurocError === undefined) return 0;
  return Math.max(0, (finding?.sensitivity?.value ?? 0) * (finding?.specificity?.value ?? 0) - auroc);
}

/**
 * Returns the 95% interval of a binary classifier's AUROC, or null for other tasks. It is the plain score interval if none
 * was recorded. The error from binned scores is added to each side in quadrature; tests/bench/interval-coverage.ts measures the
 * coverage that results.
 */
export function aurocIntervalOf(figures: Partial<Figures>): Interval | null {
  const { auroc, finding, aurocError = 0 } = figures;
  if (typeof auroc !== 'number' || finding === undefined || finding.cases === 0 || finding.others === 0) return null;
  const { low, high } = figures.aurocInterval ?? aurocInterval(auroc, finding.cases, finding.others);
  return {
    low: Math.max(0, auroc - Math.hypot(auroc - low, aurocError)),
    high: Math.min(1, auroc + Math.hypot(high - auroc, Math.max(aurocError, aurocShortfall(figures)))),
  };
}
