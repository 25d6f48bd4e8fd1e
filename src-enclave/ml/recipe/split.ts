// The settings of split training. Its server has one optimiser for the rows of all hospitals, so its batch size, epochs and learning rates
// are adapted to those rows: as in synchronous training after a linear stage, and otherwise as in `train`.

import { tuningFactor, withTuningRate } from '../../common/options/default-hyperparameters.ts';
import { policyOf, tuningConstants } from '../../common/options/tuning-policy.ts';
import { passesOf, type TrainingNumber, type Recipe } from '../../common/schemas/recipe.ts';
import { hasLabelSets, isGenerative } from '../../common/schemas/tasks/index.ts';
import { revisionFor } from '../../common/wire/linear-sums.ts';
import { steppingPlan, type AfterLinearStage } from '../training/federated/stepping-plan.ts';
import { baselineTerms } from '../training/linear/fit-baseline.ts';
import { interceptTerms } from '../training/linear/site-intercepts.ts';
import { scaledRates, trainingRecipe, type TrainingNumbers } from '../training/scale-to-dataset.ts';
import type { DataFacts, RecipeOptions } from './facts.ts';

/** Adapts the `open` settings to the rows of all hospitals. The returned `epochs` cover all rounds. */
export function splitNumbers(
  recipe: Recipe,
  open: readonly TrainingNumber[],
  known: AfterLinearStage & { readonly rows: number },
): TrainingNumbers {
  const { task, batch, epochs } = recipe;
  const { rows, rounds } = known;
  const passes = Math.max(1, Math.round(rounds * epochs));
  const length = steppingPlan({ task, rounds, passes, batch, open }).lengthFor(rows, known);
  return { batch: length.batch, epochs: length.passes, ...scaledRates(recipe, length.rateShare) };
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
  const { ampleSteps } = tuningConstants.linearStage;
  const numbers = data && splitNumbers(tuned, open, { rows: data.rows, isLong: data.isLong, rounds, ampleSteps });
  const epochs = numbers ? numbers.epochs / rounds : recipe.epochs;
  const factor = tuningFactor(options);
  // Exact words would undo the noise on the hidden states.
  const words = headFirst.words && split.noise === 0;
  const linear = {
    words,
    revision: revisionFor(recipe.labels),
    ...interceptTerms(recipe),
    ...(words && baselineTerms(recipe.labels, hasLabelSets(recipe.task))),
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
    federation: { mode: 'split', rounds, aggregation },
  };
}

/** Adapts the `open` settings of a split model without a linear stage to its rows. The returned `epochs` cover all rounds. */
export function scheduledNumbers(recipe: Recipe, open: readonly TrainingNumber[], rows: number): TrainingNumbers {
  const numbers = trainingRecipe({ ...recipe, epochs: passesOf(recipe) }, { ...recipe, isSplit: true, rows, open });
  // Every round takes at least one step.
  const minEpochs = Math.ceil((recipe.federation?.rounds ?? 1) / Math.ceil(rows / numbers.batch));
  return { ...numbers, epochs: Math.max(minEpochs, numbers.epochs) };
}

/** Works like `splitWithLinearStage`, for the tasks that have no linear stage. */
export function splitWithSchedule(
  given: Recipe,
  { federation, open }: RecipeOptions,
  data: DataFacts | null,
): Recipe | null {
  const { hasSmallerBatches: _replaced, split, ...settings } = given;
  if (!split || !federation || given.privacy || !policyOf(given).treatsModesAlike) return null;
  const { rounds, aggregation } = federation;
  const recipe: Recipe = {
    ...settings,
    restarts: null,
    federation: { mode: 'split', rounds, aggregation },
  };
  const numbers = data && scheduledNumbers(recipe, open, data.rows);
  const epochs = numbers ? numbers.epochs / rounds : recipe.epochs;
  return { ...recipe, ...numbers, epochs, split: { ...split, schedule: { epochs, fitted: data ? [] : [...open] } } };
}

/**
 * True if the server evaluates each round on the validation set, and a simulation has nothing to add to that. Otherwise the simulation
 * computes all layers again, and keeps its copy of the base model for it.
 */
export function usesServerEvaluation({ task, split, keepsBestRound }: Recipe, validationRows: number): boolean {
  const isEvaluated = split?.schedule !== undefined && keepsBestRound === true && validationRows > 0;
  return isEvaluated && split.noise === 0 && isGenerative(task);
}
