// Converts between the bins in which sites count their logits and the histograms that calibration is fitted on.

import type { Histogram } from '../evaluation/evaluation.ts';
import { binCount, binWidth } from './sums.ts';

/** Lists the occupied bins of one label. @param counts Shape [2, bins]: the rows without the label, then the rows with it. */
export const histogramOf = (counts: Int32Array): Histogram =>
  Array.from(counts, (rows, at) => ({
    score: ((at % binCount) + 0.5 - binCount / 2) * binWidth,
    isCase: at >= binCount,
    rows,
  })).filter(({ rows }) => rows !== 0);

/** Merges the scores that fall into the same bin. */
export function binned(scores: Histogram): Histogram {
  const counts = new Int32Array(2 * binCount);
  for (const { score, isCase, rows } of scores) {
    const bin = Math.min(binCount - 1, Math.max(0, Math.floor(score / binWidth) + binCount / 2));
    const at = Number(isCase) * binCount + bin;
    counts[at] = (counts[at] ?? 0) + rows;
  }
  return histogramOf(counts);
}
