// Derives the options of the optimisers from a recipe: a trainer's at one site, and the server's in synchronous training.
// Hospital 1 and the centralised run use the same random stream, so one hospital with one round trains exactly as `train` does.

import { linearSchedule } from '../training/optimizer/schedule.ts';
import { maxGradientNorm, type TrainingNumbers } from '../training/scale-to-dataset.ts';
import type { TrainerOptions } from '../training/trainer.ts';
import type { TrainOptions } from '../../common/options/run-options.ts';
import { passesOf, type Recipe } from '../../common/schemas/recipe.ts';
import { divergenceCheckOf } from '../training/divergence.ts';
import { steppingPlan } from '../training/federated/stepping-plan.ts';
import { isSecure } from '../../common/wire/aggregation-rule.ts';
import type { RecordedPolicy } from '../../common/options/tuning-policy.ts';
import { adamWSettings, type AdamWSettings } from '../training/optimizer/adamw.ts';

export type TrainerNumbers = TrainingNumbers &
  AdamWSettings & {
    readonly seed: number;
    readonly warmup?: number | undefined;
  };

/** Returns the hyperparameters that `trainerOptions` needs, with the default warm-up filled in. */
export const trainerNumbers = (recipe: Recipe): TrainerNumbers & RecordedPolicy => ({
  ...recipe,
  warmup: recipe.warmupFraction,
});

/** Returns the coordinator's plan for synchronous training, or null for training in rounds. */
export function steppingOf(recipe: Recipe, rateOf: (tensor: string) => number) {
  const { task, adapter, tuningPolicy, batch, restarts, dpSgd, federation } = recipe;
  if (federation?.mode !== 'steps') return null;
  const { rounds, aggregation, steps } = federation;
  return {
    ...steppingPlan({
      task,
      adapter,
      tuningPolicy,
      rounds,
      passes: passesOf(recipe),
      batch,
      open: steps.fitted,
      usesSecureAggregation: isSecure(aggregation),
      noisySteps: dpSgd?.steps,
      warmup: recipe.warmupFraction,
    }),
    ...adamWSettings(recipe),
    restarts: restarts ?? undefined,
    divergence: divergenceCheckOf(recipe),
    head: steps.head,
    isLengthOpen: steps.fitted.includes('epochs'),
    rateOf,
  };
}

/**
 * Returns the options of a trainer for one round (counted from 1).
 * @param steps The length of the learning-rate schedule over all rounds. Each round continues the schedule with a fresh optimiser.
 * @param stream The hospital's index, which selects its random stream.
 */
export function trainerOptions(recipe: TrainerNumbers, steps: number, stream = 0, round = 1): TrainerOptions {
  const { seed, epochs, batch, learningRate, headLearningRate, warmup = 0 } = recipe;
  return {
    seed,
    stream,
    epochs,
    firstEpoch: (round - 1) * epochs,
    batchSize: batch,
    microBatchSize: batch,
    learningRate,
    headLearningRate,
    ...adamWSettings(recipe),
    maxGradientNorm,
    schedule: linearSchedule(steps, warmup),
  };
}

/**
 * Returns true if the user set the epochs, the warm-up or weight decay. Fine-tuning then runs even if the fitted head leaves little to
 * learn.
 */
export const isTuningChosen = ({
  open,
  warmup,
  weightDecay,
}: Pick<TrainOptions, 'open' | 'warmup' | 'weightDecay'>): boolean =>
  !open.includes('epochs') || warmup !== null || weightDecay > 0;
