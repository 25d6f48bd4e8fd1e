// How a training goes, from the recipe of a study or of a plan (`plannedRecipe`). Hospital 1 and the centralised run draw from the same
// stream: with one hospital, one round and the same schedule they are the same training.

import { linearSchedule } from '../training/optimizer/schedule.ts';
import { maxGradientNorm, type TrainingNumbers } from '../training/recipe.ts';
import type { TrainerOptions } from '../training/trainer.ts';
import type { TrainOptions } from '../protocol/options/run-options.ts';

export type TrainerNumbers = TrainingNumbers & {
  readonly seed: number;
  readonly weightDecay?: number | undefined;
  readonly warmup?: number | undefined;
};

/**
 * @param steps Of the schedule, over all rounds: a round (counted from 1) goes on in it, with a fresh optimiser.
 * @param stream A hospital's place among all.
 */
export function trainerOptions(recipe: TrainerNumbers, steps: number, stream = 0, round = 1): TrainerOptions {
  const { seed, epochs, batch, learningRate, headLearningRate, weightDecay = 0, warmup = 0 } = recipe;
  return {
    seed,
    stream,
    epochs,
    firstEpoch: (round - 1) * epochs,
    batchSize: batch,
    microBatchSize: batch,
    learningRate,
    headLearningRate,
    weightDecay,
    maxGradientNorm,
    schedule: linearSchedule(steps, warmup),
  };
}

/** Somebody chose how the optimiser works, or for how long: it runs, however little a fitted head leaves to learn. */
export const isTuningChosen = ({
  open,
  warmup,
  weightDecay,
}: Pick<TrainOptions, 'open' | 'warmup' | 'weightDecay'>): boolean =>
  !open.includes('epochs') || warmup !== null || weightDecay > 0;
