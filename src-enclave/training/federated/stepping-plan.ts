// How long hospitals train together step by step, and how much of their rows is in a step: the recipe of whoever trains with one
// optimiser, for the rows of all of them.

import type { Task, TrainingNumber } from '../../protocol/results/run-events.ts';
import { fewestRowsInSum } from '../../protocol/wire/masked-steps.ts';
import { trainingRecipe, warmupFraction, withPasses } from '../recipe.ts';

/** A gradient of one or two rows would give them away (docs/security.md). */
export const leastRows = 4;
/** Two hospitals take part at least. */
const smallestBatch = 2 * leastRows;

type ToTrain = {
  readonly task: Task;
  /** Parts of the whole at whose ends the shared adapter is looked at. */
  readonly rounds: number;
  /** Over all rounds. */
  readonly passes: number;
  readonly batch: number;
  readonly open: readonly TrainingNumber[];
  /** As in a recipe; a server does not know. */
  readonly isLong?: boolean;
  readonly warmup?: number | undefined;
  /** The server sees sums only. */
  readonly isMasked?: boolean;
  /** Of DP-SGD, in all rounds: they are as many whatever the rows. */
  readonly noisySteps?: number | undefined;
};

/** What a server knows after the linear stage. `rounds` are those that are left for steps. */
export type AfterLinearStage = { readonly rounds: number; readonly isLong: boolean; readonly isUnsolved?: boolean };

type StepLength = {
  readonly batch: number;
  /** Over the rows of every hospital, in all rounds together. */
  readonly passes: number;
  /** Of one round. */
  readonly steps: number;
  /** Of the learning rates that were given. */
  readonly rateShare: number;
};

export function steppingPlan({
  task,
  rounds,
  passes,
  batch: given,
  open,
  isLong = false,
  isMasked = false,
  noisySteps,
  warmup = warmupFraction,
}: ToTrain) {
  const leastBatch = isMasked ? fewestRowsInSum : smallestBatch;
  return {
    leastRows,
    warmupFraction: warmup,
    hasNoise: noisySteps !== undefined,
    lengthFor: (rows: number, known: AfterLinearStage = { rounds, isLong }): StepLength => {
      if (noisySteps !== undefined)
        return { batch: given, passes, steps: Math.floor(noisySteps / rounds), rateShare: 1 };
      const rates = { learningRate: 1, headLearningRate: 1 };
      const recipe = trainingRecipe(
        { batch: isMasked ? Math.max(given, leastBatch) : given, epochs: passes, ...rates },
        { rows, task, open, isLong: known.isLong, leastBatch },
      );
      const isExtended = known.isLong && known.isUnsolved === true && open.includes('epochs');
      const { batch, epochs } = withPasses(recipe, task, rows, isExtended);
      const steps = Math.ceil((epochs * Math.ceil(rows / batch)) / known.rounds);
      return { batch, passes: epochs, steps, rateShare: recipe.learningRate };
    },
  };
}
