// Computes the AUROC of a histogram of scores, and the confidence interval that the app, the terminal and the reports show with an AUROC.

import { sumOf } from '../../base/sums.ts';
import type { Figures } from '../study/counts.ts';
import { intervalFromVariance, z95, type Interval } from './confidence-intervals.ts';
import type { CaseFigures } from './metrics.ts';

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

/**
 * Returns the AUROC, its maximum error from binning, and its variance (DeLong, DeLong and Clarke-Pearson 1988). Returns null unless there
 * are both positives and negatives.
 */
export function histogramAuroc({ cases, others }: Histogram): { area: number; error: number; variance: number } | null {
  const [m, n] = [sumOf(cases), sumOf(others)];
  if (m === 0 || n === 0) return null;
  const [amongOthers, amongCases] = [placements(others), placements(cases)];
  const area = weighted(cases, (bin) => amongOthers[bin] ?? 0) / m;
  const ofCases = weighted(cases, (bin) => ((amongOthers[bin] ?? 0) - area) ** 2) / (m * (m - 1));
  const ofOthers = weighted(others, (bin) => (1 - (amongCases[bin] ?? 0) - area) ** 2) / (n * (n - 1));
  return { area, error: weighted(cases, (bin) => others[bin] ?? 0) / (2 * m * n), variance: ofCases + ofOthers };
}

/**
 * Returns the 95% score interval of an AUROC, which does not shrink to a point at an AUROC of 1 (Newcombe, Statistics in Medicine 25, 2006,
 * pages 559-573, method 5).
 */
export function aurocInterval(auroc: number, positives: number, negatives: number): Interval {
  const others = (positives + negatives) / 2 - 1;
  const variance = (area: number): number =>
    (area * (1 - area) * (1 + others * ((1 - area) / (2 - area) + area / (1 + area)))) / (positives * negatives);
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

function intervalFromCurve(auroc: number, { curves }: CaseFigures): Interval | null {
  const points = curves?.exact?.points ?? [];
  const gains = (side: 0 | 1): number[] =>
    points.map((point, at) => point[side] - (points[at - 1]?.[side] ?? 0)).toReversed();
  return intervalFromVariance(auroc, histogramAuroc({ cases: gains(0), others: gains(1) })?.variance ?? 0);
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
 * Returns the 95% interval of a binary classifier's AUROC, or null for other tasks. It is DeLong's, or the score interval if the variance
 * is zero or was not recorded. The error from binned scores is added to each side in quadrature; tests/bench/pooled-auroc.ts measures the
 * coverage that results.
 */
export function aurocIntervalOf(figures: Partial<Figures>): Interval | null {
  const { auroc, finding, aurocError = 0 } = figures;
  if (typeof auroc !== 'number' || finding === undefined || finding.cases === 0 || finding.others === 0) return null;
  const { low, high } =
    figures.aurocInterval ?? intervalFromCurve(auroc, finding) ?? aurocInterval(auroc, finding.cases, finding.others);
  return {
    low: Math.max(0, auroc - Math.hypot(auroc - low, aurocError)),
    high: Math.min(1, auroc + Math.hypot(high - auroc, Math.max(aurocError, aurocShortfall(figures)))),
  };
}
