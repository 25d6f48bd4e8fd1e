// Checks whether the optimiser of a linear stage with many labels fits into memory. In a study, the server runs it.

import { bufferBytes } from '../../../../common/base/memory.ts';
import { failureFor } from '../../../../common/i18n/failure-messages.ts';
import { isForManyLabels, type Revised } from '../../../../common/wire/linear-sums.ts';
import { optimiserBytes } from './sizes.ts';

type Stage = (Revised & { readonly words: boolean }) | null | undefined;

/**
 * @param width The number of the head's inputs.
 * @throws Failure option-invalid.
 */
export function expectOptimiserMemory(stage: Stage, labels: number, width: number, memory = bufferBytes()): void {
  if (!stage || !isForManyLabels(stage)) return;
  const needed = optimiserBytes({ outputs: labels, width, words: stage.words });
  if (needed > memory) throw failureFor('option-invalid', 'optimiserMemory', { labels, needed, memory });
}
