// Derives the message size of a federation's linear stage from its model and its number of labels.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import { isForManyLabels, maxLinearBytes, type Revised } from '../../common/wire/linear-sums.ts';
import { maxSumBytes } from '../training/linear/fit-vocabulary.ts';
import { maxSparseSumBytes } from '../training/linear/many-labels/sizes.ts';
import { keywordWidth } from '../model/heads/keyword-head.ts';
import { folds } from '../training/linear/sums.ts';

/** @throws Failure option-invalid if one sum would exceed the limit for messages. */
export function linearSumBytes(shape: Parameters<typeof maxSumBytes>[0], recipe: Revised): number {
  const bytes = isForManyLabels(recipe) ? maxSparseSumBytes(shape) : maxSumBytes(shape);
  if (bytes <= maxLinearBytes) return bytes;
  throw failureFor('option-invalid', 'linearHeadTooLarge', { labels: shape.outputs });
}

/** Returns what the keywords of these descriptions add to one sum. */
export const keywordSumBytes = (descriptions: readonly string[], labels: number): number =>
  Uint32Array.BYTES_PER_ELEMENT * (keywordWidth(descriptions) * (folds + 1) * labels + 2 * labels);
