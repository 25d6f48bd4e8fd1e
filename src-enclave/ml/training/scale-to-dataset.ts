// Derives the default batch size, epochs, learning rates and warm-up from the number of rows. It serves all training with a single
// optimiser: centralised training, and synchronous training, where `rows` is the total of all hospitals. The functions are pure, so the
// recipe can be recomputed wherever it is needed. An adapter needs many small steps, so a small dataset must get enough of them.

import type { Task } from '../../common/schemas/results/run-events.ts';
import type { TrainingNumber } from '../../common/schemas/recipe.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import type { TuningPlan } from './linear/tuning-plan.ts';
import { lengthDefaults, type Learner, taskDefaults, tuningConstants } from '../../common/options/tuning-policy.ts';

/** The settings from the options: the user's choices, and otherwise the defaults for a large dataset. */
export type TrainingNumbers = { readonly [Name in TrainingNumber]: number };

type ToTrain = Learner &
  Partial<Pick<TuningPlan, 'ampleSteps'>> & {
    readonly rows: number;
    /** The settings that the user did not choose. Only these are adapted, to suit the rows and the fixed settings. */
    readonly open: readonly TrainingNumber[];
    /** The batch size is never reduced below this. */
    readonly minBatchRows?: number;
    /** True if the texts are long and the head has been fitted on them. */
    readonly isLong?: boolean;
  };

/** The fraction of the head-only steps in which the learning rates rise from 0. */
export const { warmupFraction } = tuningConstants;
/** Gradients are clipped to this global norm. */
export const maxGradientNorm = 1;

type Rates = Pick<TrainingNumbers, 'learningRate' | 'headLearningRate'>;

/** Multiplies both learning rates by a factor, or only those that are among the `open` settings. */
export function scaledRates(rates: Rates, factor: number, open?: readonly TrainingNumber[]): Rates {
  const scaled = (name: keyof Rates): number => rates[name] * ((open?.includes(name) ?? true) ? factor : 1);
  return { learningRate: scaled('learningRate'), headLearningRate: scaled('headLearningRate') };
}

/** Applies a fine-tuning plan to the hyperparameters. With `maxEpochs`, the epochs are set to reach the task's `enoughSteps`, up to that many. */
export function withTuningPlan<Numbers extends TrainingNumbers>(
  numbers: Numbers,
  task: Task,
  rows: number,
  { maxEpochs, rateDivisor = 1 }: Partial<Pick<TuningPlan, 'maxEpochs' | 'rateDivisor'>>,
): Numbers {
  const enough = Math.ceil(specOf(task).defaults.enoughSteps / Math.ceil(rows / numbers.batch));
  return {
    ...numbers,
    epochs: maxEpochs === undefined ? numbers.epochs : Math.min(maxEpochs, enough),
    learningRate: numbers.learningRate / rateDivisor,
  };
}

/**
 * With few rows, the batch size is first halved down to `smallBatch`. If adding epochs is not enough, it is then halved down to
 * `smallestBatch`.
 */
const [smallBatch, smallestBatch] = [8, 4];

/**
 * Returns the settings to train with. Small datasets get smaller batches and more epochs, until there are enough steps, and large ones get
 * fewer epochs. Learning rates are scaled down with the square root of the batch size, because small batches have noisier gradients (Malladi
 * et al., arXiv 2205.10287).
 */
export function trainingRecipe(given: TrainingNumbers, toTrain: ToTrain): TrainingNumbers {
  const { rows, task, open, minBatchRows = smallestBatch, isLong = false, ampleSteps = Infinity } = toTrain;
  const { enoughSteps: enough, maxEpochs } = lengthDefaults(toTrain);
  const usualBatch = taskDefaults(toTrain).batch;
  const isOpen = (name: TrainingNumber): boolean => open.includes(name);
  let { batch, epochs } = given;
  const isShort = (): boolean => epochs * Math.ceil(rows / batch) < enough;
  const halveTo = (least: number): void => {
    while (isOpen('batch') && batch >= 2 * Math.max(least, minBatchRows) && isShort()) batch = Math.floor(batch / 2);
  };
  const addPasses = (size = batch): void => {
    if (isOpen('epochs')) epochs = Math.max(epochs, Math.min(maxEpochs, Math.ceil(enough / Math.ceil(rows / size))));
  };
  if (isOpen('epochs')) epochs = isLong ? 1 : Math.min(epochs, Math.ceil(ampleSteps / Math.ceil(rows / batch)));
  halveTo(smallBatch);
  const { shrinksBatchesFirst } = specOf(task).defaults;
  if (!shrinksBatchesFirst && !isLong) addPasses();
  if (!isLong) halveTo(smallestBatch);
  // Such a task gets the epochs of `train` even where its batches must be larger, because more epochs would overfit.
  if (shrinksBatchesFirst) addPasses(isOpen('batch') ? smallestBatch : batch);
  // If the user chose the batch size, the learning rates are not scaled.
  const share = isOpen('batch') ? Math.sqrt(Math.min(1, batch / usualBatch)) : 1;
  return { batch, epochs, ...scaledRates(given, share, open) };
}
