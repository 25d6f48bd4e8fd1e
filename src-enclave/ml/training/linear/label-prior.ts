// The label prior: the frequency of each label, expressed as the logits of a model that knows nothing else.

import type { Targeted } from '../../model/objectives/objective.ts';
import { countLabels, labelEntropy } from '../collapse-detection.ts';

/** Returns the logarithm of each label's share, with half a row added to each count. */
export function logPrior(counts: readonly number[]): Float64Array {
  const all = counts.reduce((sum, count) => sum + count + 0.5, 0);
  return Float64Array.from(counts, (count) => Math.log((count + 0.5) / all));
}

/** `prior` is the logarithm of each class's share, or each label's log-odds in a multi-label task. `loss` is a row's mean loss under it. */
export type LabelMix = { readonly prior: Float64Array; readonly loss: number };

export function mixOfCounts(counts: readonly number[], rows: number, isMultiLabel: boolean): LabelMix {
  if (!isMultiLabel) return { prior: logPrior(counts), loss: labelEntropy(counts) ?? 0 };
  return {
    prior: Float64Array.from(counts, (count) => Math.log((count + 0.5) / (rows - count + 0.5))),
    loss: counts.reduce((sum, count) => sum + (labelEntropy([count, rows - count]) ?? 0), 0),
  };
}

export function mixOf(texts: readonly Targeted[], classes: number): LabelMix {
  return mixOfCounts(countLabels(texts, classes), texts.length, texts[0]?.target.kind === 'labels');
}

/** A model's logits include this fraction of the log prior. It then finds rare labels without sacrificing the common ones. */
export const priorShare = 0.5;

/**
 * Returns the offsets that the loss adds to the logits so that a model learns `priorShare` of the prior (logit adjustment: Menon et al.
 * 2021, arXiv 2007.07314).
 */
export function priorOffsets(prior: ArrayLike<number>, loss: 'plain' | 'balanced'): Float32Array {
  return Float32Array.from(prior, (share) => ((loss === 'plain' ? 1 : 0) - priorShare) * share);
}

/** Returns row weights by class, so that every class weighs the same and a row weighs 1 on average. */
export function balancedWeights(counts: readonly number[]): readonly number[] {
  const rows = counts.reduce((sum, count) => sum + count, 0);
  const labels = counts.filter((count) => count > 0).length;
  return counts.map((count) => (count === 0 ? 0 : rows / (labels * count)));
}
