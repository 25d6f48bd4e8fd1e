// Plans the number of steps and the batch size of synchronous training. It applies the centralised recipe to the total row count of all
// hospitals.

import type { Task, TrainingNumber } from '../../../common/schemas/results/run-events.ts';
import { minRowsInSum } from '../../../common/wire/masked-steps.ts';
import type { TuningPlan } from '../linear/tuning-plan.ts';
import { trainingRecipe, warmupFraction, withTuningPlan } from '../scale-to-dataset.ts';

/** The minimum batch size of one hospital. A gradient of only one or two rows would reveal their content (docs/explanations/security.md). */
export const minRowsPerHospital = 4;
/** At least two hospitals take part in each step. */
const minBatch = 2 * minRowsPerHospital;

type ToTrain = {
  readonly task: Task;
  /** The number of rounds that the steps are divided into. The shared adapter is published after each. */
  readonly rounds: number;
  /** The number of epochs over all rounds. */
  readonly passes: number;
  readonly batch: number;
  readonly open: readonly TrainingNumber[];
  readonly warmup?: number | undefined;
  /** True if the study uses secure aggregation. */
  readonly usesSecureAggregation?: boolean;
  /** The number of DP-SGD steps in all rounds, which does not depend on the rows. Undefined without differential privacy. */
  readonly noisySteps?: number | undefined;
};

/** What a server knows after the linear stage. `rounds` is the number of rounds that remain for fine-tuning. */
export type AfterLinearStage = Partial<Pick<TuningPlan, 'maxEpochs' | 'ampleSteps'>> & {
  readonly rounds: number;
  readonly isLong: boolean;
};

type StepLength = {
  readonly batch: number;
  /** The number of epochs over every hospital's rows, in all rounds together. */
  readonly passes: number;
  /** The number of steps in one round. */
  readonly steps: number;
  /** The factor by which the given learning rates are multiplied. */
  readonly rateShare: number;
};

export function steppingPlan({
  task,
  rounds,
  passes,
  batch: given,
  open,
  usesSecureAggregation = false,
  noisySteps,
  warmup = warmupFraction,
}: ToTrain) {
  const minBatchRows = usesSecureAggregation ? minRowsInSum : minBatch;
  return {
    leastRows: minRowsPerHospital,
    warmupFraction: warmup,
    usesSecureAggregation,
    hasNoise: noisySteps !== undefined,
    lengthFor: (rows: number, known: AfterLinearStage = { rounds, isLong: false }): StepLength => {
      if (noisySteps !== undefined)
        return { batch: given, passes, steps: Math.floor(noisySteps / rounds), rateShare: 1 };
      const rates = { learningRate: 1, headLearningRate: 1 };
      const recipe = trainingRecipe(
        { batch: usesSecureAggregation ? Math.max(given, minBatchRows) : given, epochs: passes, ...rates },
        { rows, task, open, isLong: known.isLong, ampleSteps: known.ampleSteps, minBatchRows },
      );
      const maxEpochs = open.includes('epochs') ? known.maxEpochs : undefined;
      const { batch, epochs } = withTuningPlan(recipe, task, rows, { maxEpochs });
      const steps = Math.ceil((epochs * Math.ceil(rows / batch)) / known.rounds);
      return { batch, passes: epochs, steps, rateShare: recipe.learningRate };
    },
  };
}
