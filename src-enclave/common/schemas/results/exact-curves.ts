// The points of a binary classifier's ROC, precision-recall and calibration plots, without rounding or interpolation. They are those of
// scikit-learn's roc_curve, precision_recall_curve and calibration_curve (ten bins of equal width).

import { z } from 'zod';

const count = z.int().nonnegative();

export const calibrationBinCount = 10;
/** Limits the size of a stored result. A curve has at most two points for each positive row, so only large test sets reach it. */
export const maxCurvePoints = 1000;

export const exactCurvesSchema = z.object({
  /** The true and false positives at each threshold, from the highest threshold down. Points inside a run of negatives are left out. */
  points: z.array(z.tuple([count, count])),
  /** True if `points` is an evenly spaced selection, because there were more than `maxCurvePoints`. */
  isThinned: z.boolean(),
  /** The bins that have rows. `bin` counts from 0, `predicted` is the mean probability and `observed` is the share of positives. */
  calibration: z.array(z.object({ bin: count, rows: count, predicted: z.number(), observed: z.number() })),
});
export type ExactCurves = z.infer<typeof exactCurvesSchema>;

type Row = { readonly probability: number; readonly isCase: boolean };

function pointsOf(rows: readonly Row[]): ExactCurves['points'] {
  const sorted = rows.toSorted((a, b) => b.probability - a.probability);
  let found = 0;
  const all = sorted.flatMap(({ probability, isCase }, index): ExactCurves['points'] => {
    if (isCase) found++;
    return sorted[index + 1]?.probability === probability ? [] : [[found, index + 1 - found]];
  });
  return all.filter(([own], index) => all[index - 1]?.[0] !== own || all[index + 1]?.[0] !== own);
}

function calibrationOf(rows: readonly Row[]): ExactCurves['calibration'] {
  const bins = Array.from({ length: calibrationBinCount }, (_, bin) => ({ bin, rows: 0, predicted: 0, observed: 0 }));
  for (const { probability, isCase } of rows) {
    // A probability on an edge belongs to the lower bin. The edges are computed as numpy.linspace computes them.
    const own = bins.find(({ bin }) => probability <= (bin + 1) * (1 / calibrationBinCount));
    if (own === undefined) continue;
    own.rows++;
    own.predicted += probability;
    if (isCase) own.observed++;
  }
  return bins
    .filter((bin) => bin.rows > 0)
    .map((bin) => ({ ...bin, predicted: bin.predicted / bin.rows, observed: bin.observed / bin.rows }));
}

export function exactCurves(rows: readonly Row[]): ExactCurves {
  const all = pointsOf(rows);
  const slotOf = (index: number): number => Math.floor((index * maxCurvePoints) / all.length);
  const points = all.filter((_, index) => slotOf(index) < slotOf(index + 1));
  return { points, isThinned: points.length < all.length, calibration: calibrationOf(rows) };
}
