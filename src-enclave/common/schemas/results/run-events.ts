// The plan of a run and the events that it emits. The command line, the run folder (metrics.jsonl), the report and the app all read this
// one stream. Events hold only counts, settings and metrics, never adapter values; the only record text is the redacted `shown` responses
// of `evaluate --show`.

import { z } from 'zod';
import { linearTermsSchema, revisionSchema } from '../../wire/linear-sums.ts';
import { minOtherRowsSchema } from '../../wire/masked-steps.ts';
import { maskingSchema } from '../datasets/masking.ts';

import { aggregationSchema } from '../../wire/aggregation-rule.ts';
import { confusionSchema, epochScoreSchema, metricsSchema } from './metrics.ts';
import { comparedScoresSchema } from './compared-scores.ts';
import { codedNoteSchema } from '../datasets/notes.ts';
import { privacySummarySchema, plannedPrivacySchema } from '../dp/dp-plan.ts';
import { shownAnswerSchema } from './generation-metrics.ts';
import { runLinksSchema } from './run-links.ts';
import { readingFields } from '../../options/reading.ts';
import { planFields } from '../../options/recorded.ts';
import { acceleratorOptions, adapterOptions, federationOptions, simulationOptions } from '../../options/table.ts';
import { headStepsSchema, sparseSchema, splitSchema, taskSchema } from '../recipe.ts';

export type { Task } from '../tasks/index.ts';
export { scheduleOfSplit, splitSchema, taskSchema, trainingNumberSchema } from '../recipe.ts';
export type { HeadSteps, Split, SplitLinear, TrainingNumber } from '../recipe.ts';
export { confusionSchema, metricsSchema, type Confusion, type Metrics } from './metrics.ts';
import { tuningPolicySchema } from '../../options/tuning-policy.ts';
import { warningCodeSchema } from './warning-code.ts';

/** The training that a metric belongs to. `localOnly` is one hospital on its own rows, and `federated` is all hospitals together. */
export const settingSchema = z.enum(['federated', 'localOnly', 'centralised', 'train']);
export type Setting = z.infer<typeof settingSchema>;

export const adapterKindSchema = z.enum(adapterOptions.adapter.values);
export type AdapterKind = z.infer<typeof adapterKindSchema>;

/**
 * The training method. `federated`: each hospital trains, and the updates are aggregated. `shielded`: the same, with the frozen layers
 * computed by an untrusted accelerator. `split`: the server trains the layers above a cut in the model.
 */
export const methodSchema = z.enum(simulationOptions.method.values);
export type Method = z.infer<typeof methodSchema>;

/**
 * `steps` is synchronous training (FedSGD): one optimiser takes the gradients of all hospitals at each step. `rounds` is FedAvg: each
 * hospital trains locally, and the adapters are averaged at the end of each round.
 */
const togetherSchema = z.enum(federationOptions.together.values);
export type Together = z.infer<typeof togetherSchema>;

/**
 * How frozen linear layers are shielded from the accelerator that computes them. With `book`, the enclave multiplies the one-time pads
 * itself. With `two-accelerators`, a second accelerator does so, and it must not collude with the first.
 */
export const maskModeSchema = z.enum(acceleratorOptions.masks.values);
export type MaskMode = z.infer<typeof maskModeSchema>;

/** The integer type that the inputs of frozen matrices are quantised to: 16 bits, or 8 bits (7 on CPUs that require it). */
export const integersSchema = z.enum(['int8', 'int16']);
export type Integers = z.infer<typeof integersSchema>;
export const integerBits: Readonly<Record<Integers, number>> = { int8: 8, int16: 16 };
/** The arithmetic used to multiply by frozen matrices. */
export const arithmeticSchema = z.enum(['float32', ...integersSchema.options]);
export type Arithmetic = z.infer<typeof arithmeticSchema>;
/** The arithmetics whose rounding is fine enough for calibrating, testing and predicting. */
export const preciseArithmeticSchema = arithmeticSchema.exclude(['int8']);
export type PreciseArithmetic = z.infer<typeof preciseArithmeticSchema>;

/** Everything that determines a run's results, as approved before it starts. It is written to plan.json. */
export const planSchema = z.object({
  schema: z.literal(1),
  /** The version of Cloister that began the run, if it was recorded. */
  release: z.string().optional(),
  command: z.enum(['simulate', 'train']),
  seed: z.int().nonnegative(),
  model: z.object({
    name: z.string(),
    sha256: z.string(),
    modelType: z.string(),
    weights: z.string(),
    parameters: z.int(),
  }),
  data: z.object({
    name: z.string(),
    sha256: z.string(),
    task: taskSchema,
    fields: z.record(z.string(), z.string()),
    labels: z.array(z.string()),
    train: z.int(),
    validation: z.int(),
    test: z.int(),
    truncated: z.int(),
    ...readingFields,
    /** How identifiers were redacted. Absent if they were not, or if that was not recorded. */
    masking: maskingSchema.optional(),
    /**
     * True if a hash of the seed and the person assigns each person to the training, validation or test set and to a hospital. DP-SGD needs
     * this so that removing one person moves nobody else.
     */
    splitsByHash: z.literal(true).optional(),
    /** The numbers of a plain file's rows that its own decisions, and this computer's register, have left out. Absent if there are none. */
    leftOut: z.object({ refused: z.int(), withdrawn: z.int() }).optional(),
  }),
  adapter: z.object({
    kind: adapterKindSchema,
    rank: z.int().nullable(),
    alpha: z.number().nullable(),
    dropout: z.number(),
    targets: z.array(z.string()),
    ...planFields('adapter'),
    virtualTokens: z.int().nullable(),
    trainableParameters: z.int(),
    sparse: sparseSchema.optional(),
    /** Whether `train` started from a new classifier head or the one published with the model. Absent for other commands. */
    classifier: z.enum(['new', 'published']).optional(),
    /** The earlier adapter that training started from: its name and the beginning of its hash. */
    from: z.string().optional(),
    /** The labels whose descriptions (`--meanings`) the initial head was computed from. */
    describedLabels: z.array(z.string()).optional(),
    /** Those descriptions. A run with differential privacy records them in `privacy`. */
    descriptions: z.record(z.string(), z.string()).optional(),
  }),
  training: z.object({
    ...planFields('training'),
    epochs: z.number(),
    batchSize: z.int(),
    learningRate: z.number(),
    headLearningRate: z.number(),
    /** The factor by which the default learning rates were lowered for this model. A simulation's baselines use it too. */
    rateFactor: z.number().positive().optional(),
    warmupFraction: z.number(),
    weightDecay: z.number(),
    maxGradientNorm: z.number(),
    /**
     * How often `train` or synchronous training may restart with lower learning rates when it learns nothing. With this field, `train` also
     * keeps the best checkpoint.
     */
    restarts: z.int().nonnegative().optional(),
    /** The rules of fine-tuning. */
    tuningPolicy: tuningPolicySchema,
    /** True if the validation set chooses the kept round, for a task without a linear stage. */
    keepsBestRound: z.literal(true).optional(),
    /** True if synchronous training runs longer while there is much left to learn, and stops early when there is not. */
    isLengthOpen: z.literal(true).optional(),
    /** Present if training at a single site fits the head first (see training/head-first). `words` means that word counts are tried too. */
    headFirst: z
      .object({
        words: z.boolean(),
        revision: revisionSchema,
        /** True if the texts are long, and the linear stage decides the number of epochs (training/linear/tuning-plan.ts). */
        canExtend: z.literal(true).optional(),
      })
      .optional(),
    /** The number of cross-validation folds that the result of `train` is based on. */
    folds: z.int().min(2).optional(),
    /**
     * The number of lower layers that `train` left frozen. Absent if all layers were adapted.
     * @deprecated Read `frozenLayers` from `decodePlan`.
     */
    cut: z.int().positive().optional(),
  }),
  /** The integer arithmetic for frozen matrices. Absent if everything is computed in float32. */
  arithmetic: integersSchema.optional(),
  /** The arithmetic of an int8 run for everything except gradients. Absent if the run uses int8 throughout. */
  inferenceArithmetic: preciseArithmeticSchema.optional(),
  /** The shielding mode. Absent if no accelerator was used. */
  shielding: maskModeSchema.optional(),
  /** Absent if the run does not use differential privacy. */
  privacy: plannedPrivacySchema.optional(),
  federation: z
    .object({
      hospitals: z.array(z.object({ id: z.string(), examples: z.int(), labelCounts: z.array(z.int()) })),
      rounds: z.int(),
      partition: z.string(),
      /** The aggregation rule. `fedavg` is the plain weighted mean. */
      aggregation: aggregationSchema,
      compare: z.boolean(),
      /**
       * Present for synchronous training, and absent for training in rounds.
       * @deprecated Read `mode` from `decodePlan`.
       */
      together: z.literal('steps').optional(),
      headSteps: headStepsSchema.optional(),
      minOtherRows: minOtherRowsSchema,
      isCompressed: z.literal(true).optional(),
      /**
       * The settings of the linear stage, which fits linear models before fine-tuning. It replaces `headSteps`.
       * @deprecated Read `linear` from `decodePlan`.
       */
      linear: linearTermsSchema.optional(),
      /**
       * Present if the server trains the upper layers of a split model. Absent if the hospitals train.
       * @deprecated Read `split` from `decodePlan`.
       */
      split: splitSchema.optional(),
    })
    .nullable(),
});
export type RunPlan = z.infer<typeof planSchema>;

/** Returns a plan's training settings under the option names, as a study's recipe has them. */
export function plannedRecipe({ seed, data, adapter, training }: RunPlan) {
  const { batchSize: batch, warmupFraction: warmup } = training;
  return {
    ...adapter,
    ...training,
    adapter: adapter.kind,
    system: data.system,
    question: data.question,
    seed,
    batch,
    warmup,
  };
}

/** Returns true if the linear stage decides the main model's epochs, so that `training.epochs` is only their minimum. */
export const areEpochsOpen = ({ training, federation }: RunPlan): boolean =>
  training.headFirst?.canExtend === true &&
  (federation === null || (federation.together === 'steps' ? federation : federation.split)?.linear !== undefined);

export const stepNumbers = {
  loss: z.number(),
  learningRate: z.number(),
  gradientNorm: z.number(),
  tokens: z.int(),
  seconds: z.number(),
};

/** The schedule that the server of a split study has planned after its linear stage. */
export const splitSchedule = {
  /** The numbers of steps in earlier and in later rounds. */
  before: z.int().nonnegative().optional(),
  ahead: z.int().nonnegative().optional(),
  /** The mean epochs of a round of fine-tuning. */
  roundPasses: z.number().positive().optional(),
};

/** The progress of computing or sending hidden states. */
export const statesSchema = z.object({ doneBytes: z.int().nonnegative(), totalBytes: z.int().nonnegative() });
export type StatesProgress = z.infer<typeof statesSchema>;

/** The progress of a cross-validation, in folds. */
export const foldSchema = z.object({ done: z.int().nonnegative(), of: z.int().positive() });

const exchangedSchema = z.object({
  hospital: z.string(),
  bytesUp: z.int().nonnegative(),
  bytesDown: z.int().nonnegative(),
});
export type Exchanged = z.infer<typeof exchangedSchema>;

/** The protections of a simulation that do not follow from its plan. */
const protectionSchema = z.enum(['attestation', 'pads']);
export type Protection = z.infer<typeof protectionSchema>;

export const metricsWithConfusion = { metrics: metricsSchema, confusion: confusionSchema.nullable() };

export const runEventSchema = z.discriminatedUnion('kind', [
  /** The first event of a run. `startedAt` is ISO 8601 UTC. */
  z.object({
    kind: z.literal('started'),
    startedAt: z.string(),
    resumed: z.boolean(),
    plan: planSchema,
    /** The consent of a built-in sample's invented patients. That of real patients is kept only in the encrypted data. */
    sampleConsent: z.object({ isRecorded: z.boolean(), usable: z.int(), patients: z.int() }).optional(),
  }),
  /** One optimiser step. `step` counts from 1 to `steps` within this setting and hospital, and `seconds` is the step's duration. */
  z.object({
    kind: z.literal('step'),
    setting: settingSchema,
    hospital: z.string().nullable(),
    round: z.int().nullable(),
    step: z.int(),
    steps: z.int(),
    /** How many of `steps` belong to earlier rounds and to later rounds, if rounds can differ in length. */
    before: z.int().optional(),
    ahead: z.int().optional(),
    /** In synchronous training without differential privacy: the fraction of the hospital's rows that this step read. */
    passes: z.number().nonnegative().optional(),
    ...stepNumbers,
  }),
  /** Metrics on the validation or test set. `hospital` is null for a model that all hospitals share, and `round` 0 is before training. */
  z.object({
    kind: z.literal('evaluation'),
    setting: settingSchema,
    hospital: z.string().nullable(),
    round: z.int().nullable(),
    split: z.enum(['validation', 'test']),
    ...metricsWithConfusion,
    /** Present for the final tests of a run in a comparison of methods. */
    scores: comparedScoresSchema.optional(),
  }),
  z.object({
    kind: z.literal('contribution'),
    round: z.int(),
    hospital: z.string(),
    examples: z.int(),
    loss: z.number(),
    bytesUp: z.int(),
    bytesDown: z.int(),
  }),
  z.object({
    kind: z.literal('round'),
    round: z.int(),
    rounds: z.int(),
    hospitals: z.int(),
    loss: z.number(),
    seconds: z.number(),
    /** The traffic of all hospitals, including the distribution of the aggregated adapter. Absent in runs from older versions. */
    bytesUp: z.int().nonnegative().optional(),
    bytesDown: z.int().nonnegative().optional(),
    /** The traffic of each hospital. Absent in runs from older versions. */
    exchange: z.array(exchangedSchema).optional(),
  }),
  /**
   * Reports that a hospital in a split simulation is computing and sending its hidden states; the bytes are totals over all hospitals. With
   * a null hospital, the run is making its single pass over the texts. This event is not stored.
   */
  z.object({ kind: z.literal('states'), hospital: z.string().nullable(), ...statesSchema.shape }),
  /** The connections of a simulation in the app that runs the study protocol. Each event replaces the previous one. */
  z.object({ kind: z.literal('links'), links: runLinksSchema }),
  /** One sentence that says what the run is doing or whom it is waiting for. With `protection`, it says that one was used. */
  z.object({
    kind: z.literal('status'),
    message: z.string(),
    fold: foldSchema.optional(),
    protection: protectionSchema.optional(),
  }),
  /** A warning. For a warning about the data, `note` is a structured form that consumers can word themselves. */
  z.object({
    kind: z.literal('warning'),
    code: warningCodeSchema,
    message: z.string(),
    note: codedNoteSchema.optional(),
  }),
  /** The last event of a finished run, and the last thing that `--json` prints. */
  z.object({
    kind: z.literal('result'),
    command: z.enum(['simulate', 'train', 'evaluate']),
    task: taskSchema,
    /** The generated responses that the user requested with `evaluate --show`, which has no run folder. */
    shown: z.array(shownAnswerSchema).readonly().optional(),
    federated: metricsSchema.optional(),
    localOnly: metricsSchema.optional(),
    centralised: metricsSchema.optional(),
    test: metricsSchema.optional(),
    /** The checkpoint that `train` kept. It is absent if there was no validation set, or if only the fitted head was kept. */
    checkpoint: epochScoreSchema.optional(),
    seconds: z.number(),
    out: z.string().nullable(),
    /** True if the test shows that the model must not be used. Predictions and exports then refuse it. */
    unusable: z.literal(true).optional(),
    /** True if the run was stopped and resumed. It is recorded here because only the first `started` event is stored. */
    resumed: z.literal(true).optional(),
    /** The differential privacy guarantee, which does not apply to the local-only models. Absent without differential privacy. */
    hiding: privacySummarySchema.optional(),
    peakMemoryBytes: z.int(),
    environment: z.object({
      machine: z.string(),
      cores: z.int(),
      threads: z.int(),
      platform: z.string(),
      node: z.string(),
      engine: z.string(),
      cloister: z.string(),
    }),
  }),
]);
export type RunEvent = z.infer<typeof runEventSchema>;
export type RunResult = Extract<RunEvent, { kind: 'result' }>;
