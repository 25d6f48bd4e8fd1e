// Computes each row's contribution to the sums of the linear stage. A weight matrix has the shape [features + 1, models × outputs], and its
// last row is the bias. Model 0 is fitted on all rows, and model m leaves out fold m − 1.

import { poolWindows } from '../../model/heads/window-pooling.ts';
import { addProduct, type SparseRow } from '../../model/heads/word-head.ts';
import { crossEntropy, outputCount, type Outputs } from './outputs.ts';
import { binCount, binWidth, toWide } from './sums.ts';

export type SiteRow = { readonly targets: readonly number[]; readonly fold: number };

export type PartWeights = { readonly matrix: Float32Array; readonly columns: number };

/** Adding and then subtracting this constant rounds a number below 2^51 to an integer, several times faster than Math.round. */
const rounder = 1.5 * 2 ** 52;

/** Returns the logits of a text in all columns, pooled over its windows. The word models see a text as one window. */
export function pooledLogits(windows: readonly SparseRow[], { matrix, columns }: PartWeights) {
  const logits = new Float64Array(windows.length * columns);
  for (const [place, window] of windows.entries()) {
    const own = logits.subarray(place * columns, (place + 1) * columns);
    own.set(matrix.subarray(-columns));
    addProduct(window, matrix, own);
  }
  return poolWindows(logits, columns);
}

/** Columns are taken three at a time, which saves most of the loads. */
function addOuterProduct({ places, values }: SparseRow, slopes: Float64Array, gradient: Float64Array): void {
  const columns = slopes.length;
  let column = 0;
  for (; column + 3 <= columns; column += 3) {
    const [a, b, c] = [slopes[column] ?? 0, slopes[column + 1] ?? 0, slopes[column + 2] ?? 0];
    for (let at = 0; at < places.length; at++) {
      const cell = (places[at] ?? 0) * columns + column;
      const value = values[at] ?? 0;
      gradient[cell] = (gradient[cell] ?? 0) + (value * a + rounder - rounder);
      gradient[cell + 1] = (gradient[cell + 1] ?? 0) + (value * b + rounder - rounder);
      gradient[cell + 2] = (gradient[cell + 2] ?? 0) + (value * c + rounder - rounder);
    }
  }
  for (; column < columns; column++)
    for (let at = 0; at < places.length; at++) {
      const cell = (places[at] ?? 0) * columns + column;
      gradient[cell] = (gradient[cell] ?? 0) + ((values[at] ?? 0) * (slopes[column] ?? 0) + rounder - rounder);
    }
}

type GradientSums = {
  readonly labelWeights: Float32Array;
  /** The fixed-point scale: the gradient is multiplied by this before it is rounded. */
  readonly units: number;
  /** The summed loss of each model, in fixed point (`toWide` in sums.ts). */
  readonly losses: Float64Array;
  readonly gradient: Float64Array;
};

export function addRowGradient(
  outputs: Outputs,
  { targets, fold }: SiteRow,
  windows: readonly SparseRow[],
  weights: PartWeights,
  { labelWeights, units, losses, gradient }: GradientSums,
): void {
  const [count, { columns }] = [outputCount(outputs), weights];
  const { logits: slopes, shares } = pooledLogits(windows, weights);
  for (let model = 0; model < losses.length; model++) {
    const own = slopes.subarray(model * count, (model + 1) * count);
    if (model === fold + 1) own.fill(0);
    else losses[model] = (losses[model] ?? 0) + toWide(crossEntropy(outputs, own, targets, labelWeights));
  }
  for (const [place, window] of windows.entries()) {
    const ofWindow = slopes.map((slope, column) => units * slope * (shares[place * columns + column] ?? 0));
    addOuterProduct(window, ofWindow, gradient);
  }
  const bias = gradient.subarray(-columns);
  for (const [column, slope] of slopes.entries()) bias[column] = (bias[column] ?? 0) + Math.round(units * slope);
}

/**
 * `scores` holds the row's logits under each blended model, with the shape [models + 1, outputs]. It ends with ones, so that the last
 * coefficients of a blend are its offsets.
 */
export type ScoredRow = Pick<SiteRow, 'targets'> & { readonly scores: Float64Array };

function blended(scores: Float64Array, coefficients: Float32Array, count: number): Float64Array {
  const logits = new Float64Array(count);
  for (let at = 0; at < scores.length;)
    for (let output = 0; output < count; output++, at++)
      logits[output] = (logits[output] ?? 0) + (scores[at] ?? 0) * (coefficients[at] ?? 0);
  return logits;
}

/** Returns the loss of a blend, followed by its gradient with respect to the coefficients, in fixed point (`toWide` in sums.ts). */
export function blendSums(outputs: Outputs, rows: readonly ScoredRow[], coefficients: Float32Array): Float64Array {
  const count = outputCount(outputs);
  const sums = new Float64Array(1 + coefficients.length);
  for (const { scores, targets } of rows) {
    const slopes = blended(scores, coefficients, count);
    sums[0] = (sums[0] ?? 0) + toWide(crossEntropy(outputs, slopes, targets, null));
    for (let at = 0; at < scores.length;)
      for (let output = 0; output < count; output++, at++)
        sums[1 + at] = (sums[1 + at] ?? 0) + toWide((scores[at] ?? 0) * (slopes[output] ?? 0));
  }
  return sums;
}

/** Returns counts of the shape [outputs, 2, bins]: the rows without each output, then the rows with it. */
export function histogramSums(outputs: Outputs, rows: readonly ScoredRow[], coefficients: Float32Array): Int32Array {
  const count = outputCount(outputs);
  const counts = new Int32Array(count * 2 * binCount);
  for (const { scores, targets } of rows)
    for (const [output, logit] of blended(scores, coefficients, count).entries()) {
      const bin = Math.min(binCount - 1, Math.max(0, Math.floor(logit / binWidth) + binCount / 2));
      const at = (2 * output + Number(targets.includes(output))) * binCount + bin;
      counts[at] = (counts[at] ?? 0) + 1;
    }
  return counts;
}
