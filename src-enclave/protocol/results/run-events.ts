// What a run says while it goes: one stream read by the command line, the run folder (metrics.jsonl), the report and,
// later, the app. Counts, names of settings and metrics only; never record text or adapter values.

import { z } from 'zod';
import { linearTermsSchema } from '../wire/linear-sums.ts';
import { maskingSchema } from '../datasets/masking.ts';

import { aggregationSchema } from '../wire/aggregation-rule.ts';
import { confusionSchema, epochScoreSchema, metricsSchema } from './metrics.ts';
import { toldNoteSchema } from '../words/note-words.ts';
import { hidingSchema, plannedPrivacySchema } from '../dp/dp-plan.ts';
import { shownAnswerSchema } from './written.ts';
import { readingFields } from '../options/reading.ts';
import { planFields } from '../options/recorded.ts';
import { acceleratorOptions, adapterOptions, federationOptions, simulationOptions } from '../options/table.ts';
import { taskNames, type Task } from '../tasks/index.ts';

export { confusionSchema, metricsSchema, type Confusion, type Metrics } from './metrics.ts';

/** Which training a number belongs to. `localOnly` is one hospital alone, `federated` all of them through rounds. */
export const settingSchema = z.enum(['federated', 'localOnly', 'centralised', 'train']);
export type Setting = z.infer<typeof settingSchema>;

export const taskSchema = z.enum(taskNames);
export type { Task };

export const adapterKindSchema = z.enum(adapterOptions.adapter.values);
export type AdapterKind = z.infer<typeof adapterKindSchema>;

/**
 * How hospitals train together. `federated`: each trains, adapters are averaged. `shielded`: so too, with an accelerator that need
 * not be trusted. `split`: the server trains behind a cut through the model.
 */
export const methodSchema = z.enum(simulationOptions.method.values);
export type Method = z.infer<typeof methodSchema>;

/**
 * `steps`: one optimiser where the gradients of all hospitals meet at each step. `rounds`: each hospital trains by itself, and their
 * adapters are averaged at the end of a round.
 */
const togetherSchema = z.enum(federationOptions.together.values);
export type Together = z.infer<typeof togetherSchema>;

/** What decides how long and how gently a model is trained. */
export const trainingNumberSchema = z.enum(['batch', 'epochs', 'learningRate', 'headLearningRate']);
export type TrainingNumber = z.infer<typeof trainingNumberSchema>;

/** SPF: which share of heads and first-FFN rows is trained, and how heads are ranked. */
export const sparseSchema = z.strictObject({
  ratio: z.number().positive().max(1),
  ranking: z.enum(adapterOptions.spfRanking.values),
});
export const splitSchema = z.strictObject({
  cut: z.int().min(1).max(1000),
  format: z.enum(federationOptions.states.values),
  /** Deviation of Gaussian noise on them, as a share of their own. */
  noise: z.number().min(0).max(100),
  /** The server keeps what it trained and answers hospitals' questions with it; absent where adapters go to hospitals. */
  keepsModel: z.literal(true).optional(),
});
export type Split = z.infer<typeof splitSchema>;
/**
 * How frozen linears are shielded from the accelerator that computes them. `book`: the enclave multiplies the one-time masks
 * itself. `two-accelerators`: a second accelerator does, and must not share what it sees with the first.
 */
const maskModeSchema = z.enum(acceleratorOptions.masks.values);
export type MaskMode = z.infer<typeof maskModeSchema>;

/** What goes through frozen matrices is rounded to 16 bits, or to 8 (7 where the CPU asks for it). */
export const integersSchema = z.enum(['int8', 'int16']);
export type Integers = z.infer<typeof integersSchema>;
export const integerBits: Readonly<Record<Integers, number>> = { int8: 8, int16: 16 };
/** How frozen matrices are multiplied. */
export const arithmeticSchema = z.enum(['float32', ...integersSchema.options]);
export type Arithmetic = z.infer<typeof arithmeticSchema>;

/** Hospitals that train step by step begin with so many steps of these tensors alone, the head's, at this learning rate. */
export const headStepsSchema = z.strictObject({
  steps: z.int().min(1).max(1000),
  rate: z.number().positive(),
  /** On half the squares of its weights, beside a loss that is summed over all rows. */
  penalty: z.number().nonnegative(),
  tensors: z.array(z.string().max(400)).min(1).max(8),
  /** No label weighs more than another, so hospitals need not tell how many rows have each. */
  isUnweighed: z.literal(true).optional(),
});
export type HeadSteps = z.infer<typeof headStepsSchema>;

/** Everything that decides a run's numbers, as approved before it starts. Written to plan.json. */
export const planSchema = z.object({
  schema: z.literal(1),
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
    /** Left out where the texts were not masked, and by runs of versions that did not say. */
    masking: maskingSchema.optional(),
    /** Under DP-SGD: where a person is, in the split and among hospitals, follows from that person alone. */
    splitsByHash: z.literal(true).optional(),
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
    /** Of `train`: whether the classifier began anew or as the model came with it. Absent elsewhere. */
    classifier: z.enum(['new', 'published']).optional(),
    /** The earlier adapter that it began from: its name and the beginning of its hash. */
    from: z.string().optional(),
    /** The labels whose descriptions (`--meanings`) the initial head was computed from. */
    describedLabels: z.array(z.string()).optional(),
  }),
  training: z.object({
    ...planFields('training'),
    epochs: z.number(),
    batchSize: z.int(),
    learningRate: z.number(),
    headLearningRate: z.number(),
    warmupFraction: z.number(),
    weightDecay: z.number(),
    maxGradientNorm: z.number(),
    /**
     * Of `train`, and of hospitals that train step by step: it begins again, more gently, at most so many times when it learns nothing.
     * `train` keeps the best state then. Absent in runs of older versions, which do neither.
     */
    restarts: z.int().nonnegative().optional(),
    /** Hospitals that train step by step go on for longer while there is much to learn, and end sooner when there is not. */
    isLengthOpen: z.literal(true).optional(),
    /** Whoever trains in one place fits the head first (training/head-first); `words`: word counts are tried beside it. */
    headFirst: z
      .object({
        words: z.boolean(),
        /** The texts are long, and get more passes than planned if the linear stage leaves much to learn. */
        canExtend: z.literal(true).optional(),
      })
      .optional(),
    /** Of `train`: the result is that of cross-validation with so many folds. */
    folds: z.int().min(2).optional(),
    /** Of `train`: layers in front that stayed as they were. Absent where all were trained. */
    cut: z.int().positive().optional(),
  }),
  /** Absent where everything is computed in float32. */
  arithmetic: integersSchema.optional(),
  /** Absent when no accelerator took part. */
  shielding: maskModeSchema.optional(),
  /** Absent where no noise hides single people. */
  privacy: plannedPrivacySchema.optional(),
  federation: z
    .object({
      hospitals: z.array(z.object({ id: z.string(), examples: z.int(), labelCounts: z.array(z.int()) })),
      rounds: z.int(),
      partition: z.string(),
      /** `fedavg` where the mean is taken as it is. */
      aggregation: aggregationSchema,
      compare: z.boolean(),
      /** Hospitals train together step by step; absent where they meet at the end of a round. */
      together: z.literal('steps').optional(),
      headSteps: headStepsSchema.optional(),
      /** The linear stage, which takes the place of `headSteps`. */
      linear: linearTermsSchema.optional(),
      /** The server trains behind a cut; absent where hospitals train. */
      split: splitSchema.optional(),
    })
    .nullable(),
});
export type RunPlan = z.infer<typeof planSchema>;

/** What a plan says of training under the names of the options, as the recipe of a study has it. */
export function plannedRecipe({ seed, data, adapter, training }: RunPlan) {
  const { batchSize: batch, warmupFraction: warmup } = training;
  return { ...adapter, ...training, adapter: adapter.kind, system: data.system, seed, batch, warmup };
}

export const stepNumbers = {
  loss: z.number(),
  learningRate: z.number(),
  gradientNorm: z.number(),
  tokens: z.int(),
  seconds: z.number(),
};

/** How far hidden states are computed or sent. */
export const statesSchema = z.object({ doneBytes: z.int().nonnegative(), totalBytes: z.int().nonnegative() });
export type StatesProgress = z.infer<typeof statesSchema>;

/** How far a cross-validation is. */
export const foldSchema = z.object({ done: z.int().nonnegative(), of: z.int().positive() });

const exchangedSchema = z.object({
  hospital: z.string(),
  bytesUp: z.int().nonnegative(),
  bytesDown: z.int().nonnegative(),
});
export type Exchanged = z.infer<typeof exchangedSchema>;

export const metricsWithConfusion = { metrics: metricsSchema, confusion: confusionSchema.nullable() };

export const runEventSchema = z.discriminatedUnion('kind', [
  /** First event. `startedAt` is ISO 8601 UTC. */
  z.object({ kind: z.literal('started'), startedAt: z.string(), resumed: z.boolean(), plan: planSchema }),
  /** One optimiser step. `step` counts from 1 to `steps` within this setting and hospital; `seconds` is this step's time. */
  z.object({
    kind: z.literal('step'),
    setting: settingSchema,
    hospital: z.string().nullable(),
    round: z.int().nullable(),
    step: z.int(),
    steps: z.int(),
    /** Of `steps`, those in earlier and in later rounds, where rounds may differ in length. */
    before: z.int().optional(),
    ahead: z.int().optional(),
    ...stepNumbers,
  }),
  /** Metrics on held-out rows: `hospital` is null for a model that is shared by all; `round` 0 is before training. */
  z.object({
    kind: z.literal('evaluation'),
    setting: settingSchema,
    hospital: z.string().nullable(),
    round: z.int().nullable(),
    split: z.enum(['validation', 'test']),
    ...metricsWithConfusion,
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
    /** Over all hospitals, with what the published adapter cost; absent in runs of older versions. */
    bytesUp: z.int().nonnegative().optional(),
    bytesDown: z.int().nonnegative().optional(),
    /** The same of each hospital; absent in runs of older versions. */
    exchange: z.array(exchangedSchema).optional(),
  }),
  /**
   * In a simulation that splits the model: a hospital computes and sends its hidden states. Bytes are over all hospitals. Without a
   * hospital: the run reads its texts once. Told while it happens, and not kept.
   */
  z.object({ kind: z.literal('states'), hospital: z.string().nullable(), ...statesSchema.shape }),
  /** Whom we wait for, or what is being done: one truthful sentence. */
  z.object({ kind: z.literal('status'), message: z.string(), fold: foldSchema.optional() }),
  /** `note`: of the data, for who has words of their own. */
  z.object({ kind: z.literal('warning'), code: z.string(), message: z.string(), note: toldNoteSchema.optional() }),
  /** Last event of a run that finished: what `--json` prints last. */
  z.object({
    kind: z.literal('result'),
    command: z.enum(['simulate', 'train', 'evaluate']),
    task: taskSchema,
    /** Of `evaluate --show`, which has no folder: for who asked. */
    shown: z.array(shownAnswerSchema).readonly().optional(),
    federated: metricsSchema.optional(),
    localOnly: metricsSchema.optional(),
    centralised: metricsSchema.optional(),
    test: metricsSchema.optional(),
    /** The checkpoint that `train` kept. It is absent if there was no validation set, or if only the fitted head was kept. */
    checkpoint: epochScoreSchema.optional(),
    seconds: z.number(),
    out: z.string().nullable(),
    /** It was stopped and gone on with; absent where it was not. Only the first `started` event is kept. */
    resumed: z.literal(true).optional(),
    /** Noise that hid people while it learned, but not where hospitals trained alone; absent where there was none. */
    hiding: hidingSchema.optional(),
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
