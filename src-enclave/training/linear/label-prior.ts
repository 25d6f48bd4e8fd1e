// How common each label is, as the logits of a model that knows nothing else.

import type { Targeted } from '../../model/objectives/objective.ts';
import { countLabels, lossOfMix } from '../collapse-detection.ts';

/** Of rows by label, with half a row more for each. */
export function logPrior(counts: readonly number[]): Float64Array {
  const all = counts.reduce((sum, count) => sum + count + 0.5, 0);
  return Float64Array.from(counts, (count) => Math.log((count + 0.5) / all));
}

/** The logarithm of each class's share, or each label's log-odds where a text may have several; and the loss of a text with them. */
export function mixOf(
  texts: readonly Targeted[],
  classes: number,
): { readonly prior: Float64Array; readonly loss: number } {
  const counts = countLabels(texts, classes);
  if (texts[0]?.target.kind !== 'labels') return { prior: logPrior(counts), loss: lossOfMix(counts) ?? 0 };
  return {
    prior: Float64Array.from(counts, (count) => Math.log((count + 0.5) / (texts.length - count + 0.5))),
    loss: counts.reduce((sum, count) => sum + (lossOfMix([count, texts.length - count]) ?? 0), 0),
  };
}
