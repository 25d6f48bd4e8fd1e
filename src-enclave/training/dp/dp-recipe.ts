// How a model is trained under noise that hides single people, where nobody chose. The noise of a step does not grow with its batch, so
// batches are large; few steps of them are enough. docs/accuracy.md has what each number comes from.

import type { TrainingNumber } from '../../protocol/results/run-events.ts';
import type { TrainingNumbers } from '../recipe.ts';

/** Over the data, in all rounds together. */
export const personalPasses = 16;
const [smallestBatch, largestBatch] = [32, 512];

export function personalBatch(people: number): number {
  const fitting = 2 ** Math.round(Math.log2(people / 16));
  return Math.min(people, largestBatch, Math.max(smallestBatch, fitting));
}

export function personalRecipe(
  given: TrainingNumbers & { readonly open: readonly TrainingNumber[] },
  people: number,
): TrainingNumbers {
  const choose = (name: TrainingNumber, fitting: number): number => (given.open.includes(name) ? fitting : given[name]);
  return {
    batch: Math.min(people, choose('batch', personalBatch(people))),
    epochs: choose('epochs', personalPasses),
    learningRate: given.learningRate,
    headLearningRate: given.headLearningRate,
  };
}
