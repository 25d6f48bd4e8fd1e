// Multiple-instance pooling over the windows of a long text. A text's logit for a label is the log-mean-exp, a soft maximum, of its
// windows' logits (Pinheiro and Collobert 2015, arXiv 1411.6228), so one sentence can decide a long letter and a text with one window keeps
// its logits. The pooling has no parameters, so the per-window classifier stays compatible with PEFT.

import { textLoss } from '../objectives/index.ts';
import type { Targeted } from '../objectives/objective.ts';

/** Pooling tends to the mean as this approaches 0, and to the maximum as it grows. It is part of the format (docs/output-formats.md). */
const sharpness = 4;

export type Pooled = {
  readonly logits: Float64Array;
  /** The derivative of the text's logit with respect to each window's logit, [windows, classes]. They sum to 1 for each label. */
  readonly shares: Float64Array;
};

/** @param windowLogits The logits of one text's windows, [windows, classes]. */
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
 * Returns the loss of a windowed text, multiplied by `weight`, and its gradient with respect to the windows' logits, [windows, classes].
 * @param offsets Added to the text's pooled logits.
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
