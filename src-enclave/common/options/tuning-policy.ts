// The constants of fine-tuning. `planTuning` (ml/training/linear/tuning-plan.ts) applies them to a training (docs/design.md#fine-tuning).
// An unfinished run or study of the last release must keep its numbers, so a value that changes moves into `TuningPolicy`.

import { z } from 'zod';
import { hasOffsets, responds, specOf, supports, type Task } from '../schemas/tasks/index.ts';

/** `local-only` also covers a simulation's centralised baseline and the folds of a cross-validation. */
export type TuningMode = 'train' | 'local-only' | 'synchronous' | 'rounds' | 'split';

/** The values that all policies share. */
export const tuningConstants = {
  /** A fitted head gives useful gradients from the first step, so the clinical encoder's learning rate is multiplied by these factors. */
  rateFactors: { lora: 2, prefix: 6, prompt: 1, head: 1 },
  /**
   * LoRA's default rates for entities suit the small built-in encoders, and make BERT-base diverge after about 150 steps. From its hidden
   * size on, they are multiplied by this factor.
   */
  wideEntityModel: { minHiddenSize: 768, rateFactor: 1 / 4 },
  /**
   * The largest factor by which the server extends a round's update, which averaging the hospitals' noisy steps has shortened. More would
   * diverge if all hospitals reached the same optimum.
   */
  maxServerRate: 2,
  /** The default share of steps in which the learning rates rise. */
  warmupFraction: 0.06,
  /** Trained rows of the base model (SPF) use this fraction of the adapter's learning rate. */
  sparseRateShare: 0.1,
  linearStage: {
    /** A model has learned nothing that generalises if its held-out loss is at least this fraction of the label prior's. */
    maxLossShare: 0.95,
    /** With fewer training rows, longer fine-tuning would not solve what the linear stage leaves unsolved. */
    minUnsolvedRows: 200,
    /** The stage leaves a task unsolved if its held-out loss exceeds this fraction of the label prior's. */
    unsolvedLossShare: 0.85,
    /**
     * Fine-tuning after the stage begins no further epoch once it has taken this many steps, unless the user set the epochs. A limit within
     * an epoch would leave some patients out at random.
     */
    ampleSteps: 2000,
  },
  longTexts: {
    minEpochs: 2,
    maxEpochs: 6,
    /** Texts of few windows are cheap to read, so they get as many epochs as it takes to pass over this many windows of each. */
    windowsPerText: 20,
  },
  collapse: {
    maxRestarts: 2,
    /** The factor by which the learning rates are multiplied at each restart. */
    restartRateFactor: 1 / 3,
    stepsBetweenChecks: 50,
    /** The number of steps over which the initial gradient norm is averaged. */
    firstSteps: 20,
    /** A model has learned nothing if its training loss is at least this fraction of the label prior's. */
    priorLossRatio: 0.98,
    /** If the loss exceeds the label prior's by both this factor and this margin, the learning rate is too high. */
    divergenceMargins: { times: 1.15, more: 0.1 },
    /**
     * The threshold for collapse, relative to the initial gradient norm. A collapsed model's gradients fall below half of that norm. A model
     * that is only slow to start, as on text pairs, keeps it for up to 150 steps.
     */
    collapsedNormRatio: 0.6,
  },
  divergence: {
    /** The number of steps over which the loss is averaged. */
    interval: 25,
    /** Training has diverged if an interval's loss exceeds the lowest earlier one by this factor and then by this margin. */
    rise: { times: 1.5, more: 0.15 },
    /**
     * From steps 26–75 to steps 101–150, a healthy entity model's loss falls by 30% or more, and a diverged one's not at all. A model that
     * starts from an earlier adapter has no initial drop, and may rightly stay where it is.
     */
    plateau: { ratio: 0.9, initialRatio: 1.1, minLoss: 0.2 },
  },
  adaptiveLength: {
    /** These three thresholds say how much is left to learn, as fractions of the label prior's loss. */
    nothingLeft: 0.02,
    littleLeft: 0.15,
    muchLeft: 0.5,
    /** The length of a round once nothing is left to learn: just enough steps to finish the learning-rate schedule. */
    lastSteps: 10,
    /** Training has plateaued unless the loss is below this fraction of its value two checks earlier. */
    plateauRatio: 0.9,
    /** The factor by which the last round may be extended. */
    lastRoundFactor: 2,
  },
  selection: {
    /** Without a validation set, one of this many folds of the training rows stands in for it. */
    standInFolds: 8,
    /** Differences in the summed validation loss below this many nats are chance, because the blend is fitted on the same rows. */
    chanceLoss: 1.5,
    /** A model with at most this summed validation loss makes almost no mistakes. */
    solvedLoss: 3,
    /** The validation rows, and the positives expected among them, that can calibrate a model about as well as cross-validation did. */
    minToCalibrate: { rows: 50, cases: 5 },
    /** With fewer positives in the validation set, a single one can move a threshold or make a checkpoint's F1 look clearly better. */
    minPositives: 20,
  },
} as const;

type TaskDefaults = ReturnType<typeof specOf>['defaults'];

type TuningPolicy = {
  /** True if every mode warms up, and if split training without a linear stage gets the batch size and epochs of `train`. */
  readonly treatsModesAlike?: true;
  /** True if a hospital with one step in each round has no warm-up, which would give its first round a learning rate of zero. */
  readonly skipsSingleStepWarmup?: true;
  /** True if a generative model computes the common beginning of a batch's texts once, which gives it one dropout mask. */
  readonly sharesPrefix?: true;
  /** True if the learning rates are lowered when the training loss shows a divergence, in every mode with a single optimiser. */
  readonly detectsDivergence?: true;
  /** True if a generative model is also trained against corrupted versions of its reference summaries. */
  readonly corruptsSummaries?: true;
  /** The defaults of entity recognition, where they differ from the task's own. */
  readonly entityDefaults?: Partial<TaskDefaults>;
};

const ofClassifiers: TuningPolicy = {};
const withoutLinearStage: TuningPolicy = { treatsModesAlike: true, skipsSingleStepWarmup: true, sharesPrefix: true };

/** Runs and studies record their policy's number. */
const policies = {
  3: ofClassifiers,
  5: { ...withoutLinearStage, entityDefaults: { prefixRate: 0.1, slowLearnerFactor: undefined } },
  6: { ...withoutLinearStage, detectsDivergence: true, corruptsSummaries: true },
} as const satisfies Record<number, TuningPolicy>;

export const currentTuningPolicy = 6;
export const tuningPolicySchema = z.literal([3, 5, currentTuningPolicy]).optional();
export type RecordedPolicy = { readonly tuningPolicy?: z.infer<typeof tuningPolicySchema> };

/** Returns the policy that a run or study began with. */
export const policyOf = ({ tuningPolicy = 3 }: RecordedPolicy): TuningPolicy => policies[tuningPolicy];

export const corruptsSummaries = (recorded: RecordedPolicy & { readonly task: Task }): boolean =>
  policyOf(recorded).corruptsSummaries === true && responds(recorded.task);

/** Returns the policy of a new run or study. */
export const newPolicyFor = (task: Task): 3 | 6 => (supports(task, 'head-first') ? 3 : currentTuningPolicy);

/** Returns a task's defaults under the policy that a run or study began with. */
export function taskDefaults(recorded: RecordedPolicy & { readonly task: Task }): TaskDefaults {
  const { task } = recorded;
  return { ...specOf(task).defaults, ...(hasOffsets(task) && policyOf(recorded).entityDefaults) };
}

export type Learner = RecordedPolicy & {
  readonly task: Task;
  readonly adapter?: string | undefined;
  readonly isSplit?: boolean;
};

/** Returns the number of steps that a small dataset should get, and the most epochs that may be spent on reaching it. */
export function lengthDefaults(learner: Learner): Pick<TaskDefaults, 'enoughSteps' | 'maxEpochs'> {
  const { enoughSteps, maxEpochs, slowLearnerFactor = 1 } = taskDefaults(learner);
  const factor = learner.adapter === 'prefix' || learner.isSplit === true ? slowLearnerFactor : 1;
  return { enoughSteps: factor * enoughSteps, maxEpochs: factor * maxEpochs };
}
