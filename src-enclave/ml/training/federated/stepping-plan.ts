// Plans the number of steps and the batch size of synchronous training. It applies the centralised recipe to the total row count of all
// hospitals.

import type { AdapterKind, Task } from '../../../common/schemas/results/run-events.ts';
import type { TrainingNumber } from '../../../common/schemas/recipe.ts';
import { minRowsInSum } from '../../../common/wire/masked-steps.ts';
import type { TuningPlan } from '../linear/tuning-plan.ts';
import { trainingRecipe, withTuningPlan } from '../scale-to-dataset.ts';
import { policyOf, tuningConstants, taskDefaults, type RecordedPolicy } from '../../../common/options/tuning-policy.ts';
import { roundUp } from '../../../common/base/round-up.ts';

/** The minimum batch size of one hospital. A gradient of only one or two rows would reveal their content (docs/security.md). */
export const minRowsPerHospital = 4;
/** At least two hospitals take part in each step. */
export const minBatch = 2 * minRowsPerHospital;

type ToTrain = RecordedPolicy & {
  readonly adapter?: AdapterKind;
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
  adapter,
  tuningPolicy,
  rounds,
  passes,
  batch: given,
  open,
  usesSecureAggregation = false,
  noisySteps,
  warmup = tuningConstants.warmupFraction,
}: ToTrain) {
  const minBatchRows = usesSecureAggregation ? minRowsInSum : minBatch;
  const growth =
    usesSecureAggregation && adapter === 'lora' ? taskDefaults({ task, tuningPolicy }).secureSteps : undefined;
  const rowsInStep = (rows: number, epochs: number, batch: number): number => {
    if (!open.includes('batch') || growth === undefined) return batch;
    // Every hospital sends a whole gradient in each secure step, however few rows it contributes.
    return Math.max(batch, Math.min(growth.maxRows, Math.ceil((epochs * rows) / growth.ampleSteps)));
  };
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
        { rows, task, adapter, tuningPolicy, open, isLong: known.isLong, ampleSteps: known.ampleSteps, minBatchRows },
      );
      const maxEpochs = open.includes('epochs') ? known.maxEpochs : undefined;
      const { epochs } = withTuningPlan(recipe, task, rows, { maxEpochs });
      const batch = rowsInStep(rows, epochs, recipe.batch);
      // A hospital contributes at most half of its rows to a secure sum.
      const minStepsPerEpoch = usesSecureAggregation ? 2 : 1;
      // Every step has a full batch, so rounding each epoch up would read more rows than the other modes do.
      const rowsPerEpoch = policyOf({ tuningPolicy }).treatsModesAlike
        ? Math.max(rows, minStepsPerEpoch * batch)
        : roundUp(rows, batch);
      const steps = Math.ceil((epochs * rowsPerEpoch) / (batch * known.rounds));
      // The rates grow more slowly than by the usual square root, because a task with larger steps cannot restart after a collapse.
      const rateShare = recipe.learningRate * (open.includes('learningRate') ? Math.cbrt(batch / recipe.batch) : 1);
      return { batch, passes: epochs, steps, rateShare };
    },
  };
}
