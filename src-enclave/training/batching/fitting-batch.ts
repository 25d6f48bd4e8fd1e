// Few rows need small batches: after twenty steps an adapter has hardly left its start, however many rows were in each
// (docs/accuracy.md). Where a person leaves the size of a batch open, it follows the data.

import type { StudyTerms } from '../../protocol/study/study.ts';
import { Trainer } from '../trainer.ts';
import { sumOf } from '../../base/sums.ts';

/** With as many steps or more a batch stays as large as it is. */
const enoughSteps = 60;
const smallestBatch = 4;

/** Halved, down to 4, until `stepsWith` says that the whole run takes enough steps. */
export function fittingBatch(largest: number, stepsWith: (batch: number) => number): number {
  let batch = largest;
  while (batch > smallestBatch && stepsWith(batch) < enoughSteps) batch = Math.floor(batch / 2);
  return batch;
}

/** Returns the steps of one pass at the site of an average row. @param rowsOfEach The number of rows at each site. */
export function meanSteps(rowsOfEach: readonly number[], batch: number): number {
  const all = sumOf(rowsOfEach);
  return sumOf(rowsOfEach.map((rows) => (rows / all) * Trainer.stepsPerEpoch(rows, batch)));
}

/** Examples in a step of who trains on so many rows in a study. */
export function batchInStudy({ recipe, rounds }: Pick<StudyTerms, 'recipe' | 'rounds'>, rows: number): number {
  const { batch, epochs, hasSmallerBatches } = recipe;
  if (hasSmallerBatches !== true) return batch;
  return fittingBatch(batch, (size) => rounds * epochs * Trainer.stepsPerEpoch(rows, size));
}
