// The constants of fine-tuning. `planTuning` (ml/training/linear/tuning-plan.ts) applies them to a training, and docs/explanations/recipe.md
// explains them. A stored run or study keeps the policy that it began with, so never edit a released value: move it from `tuningConstants`
// to `TuningPolicy`, and add a policy.

import { z } from 'zod';
import type { Revised } from '../wire/linear-sums.ts';
import { hasOffsets, specOf, supports, type Task } from '../schemas/tasks/index.ts';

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
  /** The largest factor by which the server extends a round's update. More would diverge if all hospitals reached the same optimum. */
  maxServerRate: 2,
  /** The warm-up of head-only steps. That of fine-tuning is part of the policy. */
  warmupFraction: 0.06,
  /** Trained rows of the base model (SPF) use this fraction of the adapter's learning rate. */
  sparseRateShare: 0.1,
  linearStage: {
    /** A model has learned nothing that generalises if its held-out loss is at least this fraction of the label prior's. */
    maxLossShare: 0.95,
    /** With fewer training rows, longer fine-tuning would not solve what the linear stage leaves unsolved. */
    minUnsolvedRows: 200,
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
  /** The default share of steps in which the learning rates rise. */
  readonly warmup: number;
  /** The linear stage leaves a task unsolved if its held-out loss exceeds this fraction of the label prior's. */
  readonly unsolvedLossShare: number;
  /** True if steps read only the key passages of long texts, which makes more epochs affordable. */
  readonly readsKeyPassages: boolean;
  /** True if long texts get a third epoch under secure aggregation, whose larger batches halve the steps. */
  readonly addsSecureEpoch: boolean;
  /** True if an adapter that makes almost no mistakes by itself is kept without word features. */
  readonly dropsNeedlessWords: boolean;
  /** True if an adapter that is not clearly better than the linear stage is averaged with it. */
  readonly averagesModels: boolean;
  /** The modes that do not fine-tune if the linear stage leaves nothing to gain. */
  readonly skipsIfSolved: readonly TuningMode[];
  /** The modes that restart with lower learning rates after a collapse. */
  readonly restarts: readonly TuningMode[];
  /** True if `train` applies the collapse check to multi-label tasks, although its thresholds assume one label per text. */
  readonly checksMultiLabel: boolean;
  /** True if the rows that stand in for a missing validation set also select the checkpoint. */
  readonly selectsOnStandIn: boolean;
  /** The modes that keep an earlier epoch or round if it was clearly better. */
  readonly keepsBest: readonly TuningMode[];
  /** The modes that shorten or extend their rounds according to the training loss. */
  readonly adaptsLength: readonly TuningMode[];
  /** Fine-tuning after a linear stage begins no further epoch once it has taken this many steps, unless the user set the epochs. */
  readonly ampleSteps?: number;
  /** True if every mode warms up, and if split training without a linear stage gets the batch size and epochs of `train`. */
  readonly treatsModesAlike?: true;
  /** True if a generative model gets the epochs of `train` even where its batches must be larger. More epochs would overfit. */
  readonly hasEqualEpochs?: true;
  /** True if a hospital with one step in each round has no warm-up, which would give its first round a learning rate of zero. */
  readonly skipsSingleStepWarmup?: true;
  /** True if a generative model computes the common beginning of a batch's texts once, which gives it one dropout mask. */
  readonly sharesPrefix?: true;
  /** True if the learning rates are lowered when the training loss shows a divergence, in every mode with a single optimiser. */
  readonly detectsDivergence?: true;
  /** The defaults of entity recognition, where they differ from today's. */
  readonly entityDefaults: Partial<TaskDefaults>;
};

/** The policy of release 0.2.0 and earlier. */
const policy1: TuningPolicy = {
  warmup: 0.06,
  unsolvedLossShare: 0.5,
  readsKeyPassages: false,
  addsSecureEpoch: true,
  dropsNeedlessWords: false,
  averagesModels: false,
  skipsIfSolved: ['train', 'local-only'],
  restarts: ['train', 'synchronous'],
  checksMultiLabel: true,
  selectsOnStandIn: false,
  keepsBest: ['train', 'synchronous', 'rounds'],
  adaptsLength: ['synchronous'],
  entityDefaults: { batch: 4, epochs: 3, prefixRate: 0.01, secureSteps: undefined, slowLearnerFactor: undefined },
};

/** The policy of release 0.3.0. */
const policy2: TuningPolicy = {
  ...policy1,
  unsolvedLossShare: 0.85,
  readsKeyPassages: true,
  dropsNeedlessWords: true,
  averagesModels: true,
};

const policy3: TuningPolicy = {
  ...policy2,
  addsSecureEpoch: false,
  averagesModels: false,
  restarts: ['train', 'local-only', 'synchronous', 'split'],
  checksMultiLabel: false,
  selectsOnStandIn: true,
  keepsBest: ['train', 'local-only', 'synchronous', 'rounds', 'split'],
  ampleSteps: 2000,
};

/** The later policies differ only for the tasks that have no linear stage. */
const policy4: TuningPolicy = {
  ...policy3,
  treatsModesAlike: true,
  entityDefaults: {
    secureSteps: undefined,
    slowLearnerFactor: undefined,
    batch: 8,
    epochs: 6,
    prefixRate: 0.1,
    mergedSteps: { maxBatches: 5, minStepsPerLabel: 80 },
  },
};

const policy5: TuningPolicy = {
  ...policy4,
  hasEqualEpochs: true,
  skipsSingleStepWarmup: true,
  sharesPrefix: true,
  entityDefaults: { prefixRate: 0.1, slowLearnerFactor: undefined },
};

const policy6: TuningPolicy = { ...policy5, detectsDivergence: true, entityDefaults: {} };

/** Runs and studies record their policy's number. The first two policies are told apart by the linear stage's `revision`. */
export const currentTuningPolicy = 6;
export const tuningPolicySchema = z.literal([3, 4, 5, currentTuningPolicy]).optional();
export type RecordedPolicy = Revised & { readonly tuningPolicy?: z.infer<typeof tuningPolicySchema> };

/** Returns the policy that a run or study began with. */
export function policyOf({ tuningPolicy, revision }: RecordedPolicy): TuningPolicy {
  if (tuningPolicy === 6) return policy6;
  if (tuningPolicy === 5) return policy5;
  if (tuningPolicy === 4) return policy4;
  if (tuningPolicy === 3) return policy3;
  return revision === undefined ? policy1 : policy2;
}

/** Returns the policy of a new run or study. Classifiers stay with policy 3, because the later ones do not concern them. */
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

/**
 * Returns how synchronous training merges batches, if it does. Only LoRA learns as well from fewer steps, and under secure aggregation
 * hospitals cannot take turns.
 */
export function mergedStepsOf(
  recipe: RecordedPolicy & { readonly task: Task; readonly adapter: string | undefined },
  isSecure: boolean,
): TaskDefaults['mergedSteps'] {
  return recipe.adapter === 'lora' && !isSecure ? taskDefaults(recipe).mergedSteps : undefined;
}
