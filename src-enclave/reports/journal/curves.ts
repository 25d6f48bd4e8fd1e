// Derives the points of the ROC, precision-recall and calibration plots from an evaluation, as far as this computer knows them.

import { sumBy } from '../../common/base/sums.ts';
import { calibrationBinCount, type ExactCurves } from '../../common/schemas/results/exact-curves.ts';
import type { CaseFigures } from '../../common/schemas/results/metrics.ts';
import type { Figures } from '../../common/schemas/study/counts.ts';
import type { Point } from '../render/drawing.ts';

export type Curves = {
  /**
   * `exact` curves have a point for every threshold, and `thinned` ones a selection of those. `sampled` curves were stored only at each
   * whole per cent, without calibration bins. `binned` curves have only the points that follow from a study's calibration bins.
   */
  readonly source: 'exact' | 'thinned' | 'sampled' | 'binned';
  /** The false positive rate and the sensitivity. */
  readonly roc: readonly Point[];
  /** The sensitivity and the PPV. */
  readonly precisionRecall: readonly Point[];
  readonly calibration: ExactCurves['calibration'];
};

type Counts = ExactCurves['points'];

function fromCounts(points: Counts, { cases, others }: CaseFigures): Pick<Curves, 'roc' | 'precisionRecall'> {
  return {
    roc: [[0, 0], ...points.map(([found, falseAlarms]): Point => [falseAlarms / others, found / cases])],
    precisionRecall: points.map(([found, falseAlarms]) => [found / cases, found / (found + falseAlarms)]),
  };
}

/**
 * Returns the true and false positives at the edges of the calibration bins. The server withholds bins with few rows, so an edge is known
 * only if every bin on one side of it was reported.
 */
function countsAtEdges(bins: Curves['calibration'], finding: CaseFigures): Counts {
  const { cases, others, found, falseAlarms } = finding;
  const totals = (some: typeof bins): [number, number] => {
    const positives = sumBy(some, ({ rows, observed }) => Math.round(rows * observed));
    return [positives, sumBy(some, ({ rows }) => rows) - positives];
  };
  const isComplete = sumBy(bins, ({ rows }) => rows) === cases + others;
  const edges = Array.from({ length: calibrationBinCount }, (_, edge): Counts => {
    const [below, above] = [bins.filter(({ bin }) => bin < edge), bins.filter(({ bin }) => bin >= edge)];
    if (isComplete || above.length === calibrationBinCount - edge) return [totals(above)];
    const [missed, cleared] = totals(below);
    return below.length === edge ? [[cases - missed, others - cleared]] : [];
  }).flat();
  // The operating point is counted on ungrouped scores, so it joins the curve only if it lies between its neighbours.
  const fits = edges.every(([tp, fp]) => (tp - found) * (fp - falseAlarms) >= 0);
  const all: Counts = fits ? [...edges, [found, falseAlarms]] : edges;
  return [...new Map(all.map((point) => [point.join(' '), point])).values()]
    .filter(([tp, fp]) => tp + fp > 0)
    .toSorted((a, b) => a[0] + a[1] - b[0] - b[1]);
}

/** Returns null unless the task has two labels and both occur in the evaluated rows. */
export function curvesOf({ finding, calibration }: Figures): Curves | null {
  if (finding === undefined || finding.cases === 0 || finding.others === 0) return null;
  const { curves } = finding;
  if (curves?.exact !== undefined) {
    const { points, isThinned, calibration: bins } = curves.exact;
    return { source: isThinned ? 'thinned' : 'exact', ...fromCounts(points, finding), calibration: bins };
  }
  if (curves !== undefined) {
    const byHundredths = (values: readonly number[]): Point[] => values.map((value, at) => [at / 100, value]);
    const roc: Point[] = [[0, 0], ...byHundredths(curves.roc)];
    return { source: 'sampled', roc, precisionRecall: byHundredths(curves.precisionRecall), calibration: [] };
  }
  if (calibration === undefined) return null;
  const bins = calibration.map((one) => ({
    ...one,
    bin: Math.min(calibrationBinCount - 1, Math.floor(calibrationBinCount * one.predicted)),
  }));
  return { source: 'binned', ...fromCounts(countsAtEdges(bins, finding), finding), calibration: bins };
}
