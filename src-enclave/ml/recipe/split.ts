// The settings of a split classifier with a linear stage. Its server has one optimiser for the rows of all hospitals, so it gets the batch
// size, epochs and learning rates of synchronous training.

import { tuningFactor, withTuningRate } from '../../common/options/default-hyperparameters.ts';
import { policyOf } from '../../common/options/tuning-policy.ts';
import type { TrainingNumber } from '../../common/schemas/results/run-events.ts';
import { revisionFor } from '../../common/wire/linear-sums.ts';
import { steppingPlan, type AfterLinearStage } from '../training/federated/stepping-plan.ts';
import { interceptTerms } from '../training/linear/site-intercepts.ts';
import type { TrainingNumbers } from '../training/scale-to-dataset.ts';
import type { DataFacts, RecipeOptions } from './facts.ts';
import type { Recipe } from './recipe.ts';

/** Adapts the `open` settings to the rows of all hospitals. The returned `epochs` cover all rounds. */
export function splitNumbers(
  { task, batch, epochs, learningRate, headLearningRate }: Recipe,
  open: readonly TrainingNumber[],
  known: AfterLinearStage & { readonly rows: number },
): TrainingNumbers {
  const { rows, rounds } = known;
  const passes = Math.max(1, Math.round(rounds * epochs));
  const length = steppingPlan({ task, rounds, passes, batch, open }).lengthFor(rows, known);
  return {
    batch: length.batch,
    epochs: length.passes,
    learningRate: learningRate * length.rateShare,
    headLearningRate: headLearningRate * length.rateShare,
  };
}

/**
 * Completes the recipe of a split classifier. Returns null if the model is not split or cannot have a linear stage.
 * @param data Null if the rows are unknown. The server then adapts the open settings.
 */
export function splitWithLinearStage(given: Recipe, options: RecipeOptions, data: DataFacts | null): Recipe | null {
  const { hasSmallerBatches: _replaced, ...recipe } = given;
  const [{ split, headFirst, privacy }, { federation, open }] = [recipe, options];
  if (!split || !federation || !headFirst || privacy) return null;
  const { rounds, aggregation } = federation;
  const tuned = open.includes('learningRate') ? withTuningRate(recipe, options) : recipe;
  const { ampleSteps } = policyOf(recipe);
  const numbers = data && splitNumbers(tuned, open, { rows: data.rows, isLong: data.isLong, rounds, ampleSteps });
  const epochs = numbers ? numbers.epochs / rounds : recipe.epochs;
  const factor = tuningFactor(options);
  const linear = {
    // Exact words would undo the noise on the hidden states.
    words: headFirst.words && split.noise === 0,
    revision: revisionFor(recipe.labels),
    ...interceptTerms(recipe),
    usesAllRows: true,
    ...(factor > 1 && { tuningFactor: factor }),
    epochs,
    fitted: open.filter((name) => data === null || (name === 'epochs' && data.isLong)),
  } as const;
  return {
    ...tuned,
    ...numbers,
    epochs,
    split: { ...split, linear },
    restarts: null,
    federation: { mode: 'split', rounds, aggregation, linear },
  };
}
