// How a model is trained where nobody chose: from the number of rows to the size of batches, the passes over the rows, the learning
// rates and the warm-up. One pure function for everybody who trains to the end with one optimiser: all rows in one place, or the
// gradients of all hospitals where they meet (`rows` are then those of all of them together). The same rows always give the same
// recipe, so it may be worked out again wherever it is needed. docs/accuracy.md has the table that each number comes from.

import type { Task, TrainingNumber } from '../protocol/results/run-events.ts';
import { usualBatch } from '../protocol/options/usual-numbers.ts';
import { writes, specOf } from '../protocol/tasks/index.ts';

/** What the options say: defaults for plenty of rows, and what a person chose. */
export type TrainingNumbers = { readonly [Name in TrainingNumber]: number };

type ToTrain = {
  readonly rows: number;
  readonly task: Task;
  /** Those that nobody chose. The others stay as they are, and the rest is fitted to them. */
  readonly open: readonly TrainingNumber[];
  /** Batches are not made smaller than this. */
  readonly leastBatch?: number;
  /** The texts are long, and the head has been fitted on them. */
  readonly isLong?: boolean;
};

/** Of the steps, in which the rates go up from 0. */
export const warmupFraction = 0.06;
/** Gradients are clipped to this global norm. */
export const maxGradientNorm = 1;

/**
 * A pass over long texts is expensive, and a good linear model leaves little for it to add, so they get one. If the linear model leaves
 * much of the loss, as it does when the label depends on word order, they get up to this many.
 */
const maxPassesOverLongTexts = 6;

/** Returns the numbers to train with after the linear stage. `isExtended` is true for long texts that it has not solved. */
export function withPasses<Numbers extends TrainingNumbers>(
  numbers: Numbers,
  task: Task,
  rows: number,
  isExtended = false,
): Numbers {
  const enough = Math.ceil(specOf(task).defaults.enoughSteps / Math.ceil(rows / numbers.batch));
  return isExtended ? { ...numbers, epochs: Math.min(maxPassesOverLongTexts, enough) } : numbers;
}

/** With few rows, batches are halved before there are more passes, and again when those do not suffice. */
const [smallBatch, smallestBatch] = [8, 4];

/**
 * The numbers to train with. Few rows get smaller batches and more passes, until there are enough steps; small batches get lower
 * rates, by the root of their size, because their gradients are noisier (Malladi et al., arXiv 2205.10287).
 */
export function trainingRecipe(
  given: TrainingNumbers,
  { rows, task, open, leastBatch = smallestBatch, isLong = false }: ToTrain,
): TrainingNumbers {
  const { enoughSteps: enough, mostEpochs } = specOf(task).defaults;
  const isOpen = (name: TrainingNumber): boolean => open.includes(name);
  let { batch, epochs } = given;
  const isShort = (): boolean => epochs * Math.ceil(rows / batch) < enough;
  const halveTo = (least: number): void => {
    while (isOpen('batch') && batch >= 2 * Math.max(least, leastBatch) && isShort()) batch = Math.floor(batch / 2);
  };
  const addPasses = (): void => {
    if (isOpen('epochs')) epochs = Math.max(epochs, Math.min(mostEpochs, Math.ceil(enough / Math.ceil(rows / batch))));
  };
  if (isLong && isOpen('epochs')) epochs = 1;
  halveTo(smallBatch);
  // Long answers are not read again before smaller batches have been tried.
  if (!writes(task) && !isLong) addPasses();
  if (!isLong) halveTo(smallestBatch);
  if (writes(task)) addPasses();
  // A person's own batches go with the rates that they always had.
  const share = isOpen('batch') ? Math.sqrt(Math.min(1, batch / usualBatch(task))) : 1;
  return {
    batch,
    epochs,
    learningRate: given.learningRate * (isOpen('learningRate') ? share : 1),
    headLearningRate: given.headLearningRate * (isOpen('headLearningRate') ? share : 1),
  };
}
