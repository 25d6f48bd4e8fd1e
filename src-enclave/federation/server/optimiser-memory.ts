// Checks whether the optimiser of a linear stage with many labels fits into the server's memory, before any hospital computes for it.

import { bufferBytes } from '../../common/base/memory.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { isForManyLabels } from '../../common/wire/linear-sums.ts';
import { optimiserBytes } from '../../ml/training/linear/many-labels/sizes.ts';

/**
 * @param width The number of the head's inputs.
 * @throws Failure option-invalid.
 */
export function expectOptimiserMemory(terms: StudyTerms, width: number): void {
  const { linear, recipe } = decodeTerms(terms);
  if (linear === undefined || !isForManyLabels(linear)) return;
  const labels = recipe.labels.length;
  const [needed, memory] = [optimiserBytes({ outputs: labels, width, words: linear.words }), bufferBytes()];
  if (needed > memory) throw failureFor('option-invalid', 'optimiserMemory', { labels, needed, memory });
}
