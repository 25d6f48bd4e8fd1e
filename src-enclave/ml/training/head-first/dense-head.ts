// Computes the logits and gradients of a linear head on precomputed vectors. A head is one array: the weights [classes, width], then the
// bias.

import { pooledCrossEntropy } from '../../model/heads/window-pooling.ts';
import { classOf, type Targeted } from '../../model/objectives/objective.ts';

export type HeadShape = { readonly width: number; readonly classes: number };

/** Returns the logits [windows, classes] of vectors [windows, width]. */
export function windowLogits({ width, classes }: HeadShape, vectors: Float32Array, head: Float64Array): Float64Array {
  const logits = new Float64Array((vectors.length / width) * classes);
  for (let at = 0; at < logits.length; at++) {
    const vector = Math.floor(at / classes) * width;
    const weights = (at % classes) * width;
    if ((at % classes) + 4 <= classes) {
      // Compute four classes at once, because the processor can run independent sums in parallel.
      let [a, b, c, d] = [0, 0, 0, 0];
      for (let i = 0, weight = weights; i < width; i++, weight++) {
        const value = vectors[vector + i] ?? 0;
        a += value * (head[weight] ?? 0);
        b += value * (head[weight + width] ?? 0);
        c += value * (head[weight + 2 * width] ?? 0);
        d += value * (head[weight + 3 * width] ?? 0);
      }
      logits.set([a, b, c, d], at);
      at += 3;
      continue;
    }
    let sum = 0;
    for (let i = 0; i < width; i++) sum += (vectors[vector + i] ?? 0) * (head[weights + i] ?? 0);
    logits[at] = sum;
  }
  for (let at = 0; at < logits.length; at++)
    logits[at] = (logits[at] ?? 0) + (head[width * classes + (at % classes)] ?? 0);
  return logits;
}

/** Adds the gradient of these rows to `gradient`, and returns their summed loss. @param weights The weight of a row, by its class. */
export function addLossGradient(
  shape: HeadShape,
  rows: readonly (Targeted & { readonly row: Float32Array; readonly offsets?: Float32Array | null })[],
  weights: readonly number[],
  head: Float64Array,
  gradient: Float64Array,
): number {
  const { width, classes } = shape;
  let sum = 0;
  for (const { row, target, offsets } of rows) {
    const about = { classes, target, weight: weights[classOf({ target })] ?? 1 };
    const { loss, slopes } = pooledCrossEntropy(windowLogits(shape, row, head), about, offsets);
    for (let at = 0; at < slopes.length; at++) {
      const slope = slopes[at] ?? 0;
      const bias = width * classes + (at % classes);
      gradient[bias] = (gradient[bias] ?? 0) + slope;
      // After pooling, most windows have a negligible gradient and can be skipped.
      if (Math.abs(slope) < 1e-5) continue;
      const vector = Math.floor(at / classes) * width;
      const own = (at % classes) * width;
      for (let i = 0; i < width; i++) gradient[own + i] = (gradient[own + i] ?? 0) + slope * (row[vector + i] ?? 0);
    }
    sum += loss;
  }
  return sum;
}
