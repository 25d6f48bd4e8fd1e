// Multiple-instance pooling: the logit of a text for a label is the log-mean-exp of its windows' logits (Pinheiro and Collobert 2015,
// arXiv 1411.6228), a soft maximum. One sentence can so decide a long letter; a text of one window keeps that window's logits. It has
// no parameters, so the classifier of a window stays what PEFT knows.

import { textLoss } from '../objectives/index.ts';
import type { Targeted } from '../objectives/objective.ts';

/** Toward 0 it is the mean, toward infinity the maximum. Part of the format: docs/adapter-format.md. */
const sharpness = 4;

export type Pooled = {
  readonly logits: Float64Array;
  /** [windows, classes]: the derivative of the text's logit by the window's. Each label's sum to 1. */
  readonly shares: Float64Array;
};

/** @param windowLogits [windows, classes] of one text. */
export function poolWindows(windowLogits: Float32Array | Float64Array, classes: number): Pooled {
  const { length } = windowLogits;
  const logits = new Float64Array(classes);
  const shares = new Float64Array(length);
  for (let label = 0; label < classes; label++) {
    let [largest, total] = [-Infinity, 0];
    for (let at = label; at < length; at += classes) largest = Math.max(largest, windowLogits[at] ?? 0);
    for (let at = label; at < length; at += classes)
      total += shares[at] = Math.exp(sharpness * ((windowLogits[at] ?? 0) - largest));
    for (let at = label; at < length; at += classes) shares[at] = (shares[at] ?? 0) / total;
    logits[label] = largest + Math.log((total * classes) / length) / sharpness;
  }
  return { logits, shares };
}

/**
 * The loss of a text in windows, times `weight`: the derivative is by each window's logits, [windows, classes].
 * @param offsets Added to the text's logits.
 */
export function pooledCrossEntropy(
  windowLogits: Float32Array | Float64Array,
  { classes, target, weight }: Targeted & { readonly classes: number; readonly weight: number },
  offsets: Float32Array | null = null,
): { readonly loss: number; readonly slopes: Float64Array } {
  const { logits, shares } = poolWindows(windowLogits, classes);
  const { loss, slopes } = textLoss(offsets ? logits.map((logit, at) => logit + (offsets[at] ?? 0)) : logits, {
    target,
  });
  for (let at = 0; at < shares.length; at++) shares[at] = (shares[at] ?? 0) * weight * (slopes[at % classes] ?? 0);
  return { loss: weight * loss, slopes: shares };
}
