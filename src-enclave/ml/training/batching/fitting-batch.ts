// Adapts the batch size to the amount of data if the user did not set it. Small datasets need small batches, because an adapter hardly
// moves in twenty steps, however large they are.

import type { StudyRecipe } from '../../../common/schemas/study/study.ts';
import { Trainer } from '../trainer.ts';
import { sumOf } from '../../../common/base/sums.ts';

/** The batch size is not reduced if the run takes at least this many steps. */
const enoughSteps = 60;
const smallestBatch = 4;

/** Halves the batch size, down to 4, until `stepsWith` says that the whole run takes enough steps. */
export function fittingBatch(largest: number, stepsWith: (batch: number) => number): number {
  let batch = largest;
  while (batch > smallestBatch && stepsWith(batch) < enoughSteps) batch = Math.floor(batch / 2);
  return batch;
}

/** Returns the steps per epoch, averaged over the sites and weighted by their rows. @param rowsOfEach The number of rows at each site. */
export function meanSteps(rowsOfEach: readonly number[], batch: number): number {
  const all = sumOf(rowsOfEach);
  return sumOf(rowsOfEach.map((rows) => (rows / all) * Trainer.stepsPerEpoch(rows, batch)));
}

/** Returns the batch size of a study's participant that has this many training rows. */
export function batchInStudy(
  {
    recipe,
    rounds,
  }: { readonly recipe: Pick<StudyRecipe, 'batch' | 'epochs' | 'hasSmallerBatches'>; readonly rounds: number },
  rows: number,
): number {
  const { batch, epochs, hasSmallerBatches } = recipe;
  if (hasSmallerBatches !== true) return batch;
  return fittingBatch(batch, (size) => rounds * epochs * Trainer.stepsPerEpoch(rows, size));
}
