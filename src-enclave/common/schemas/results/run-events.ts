// The events that a run emits. The command line, the run folder (metrics.jsonl), the report and the app all read this one stream. Events
// hold only counts, settings and metrics, never adapter values; the only record text is the redacted `shown` responses of `evaluate --show`.

import { z } from 'zod';
import { adapterOptions, federationOptions, simulationOptions } from '../../options/table.ts';
import { codedNoteSchema } from '../datasets/notes.ts';
import { privacySummarySchema } from '../dp/dp-plan.ts';
import { taskSchema } from '../recipe.ts';
import { comparedScoresSchema } from './compared-scores.ts';
import { shownAnswerSchema } from './generation-metrics.ts';
import { confusionSchema, epochScoreSchema, metricsSchema } from './metrics.ts';
import { runLinksSchema } from './run-links.ts';
import { planSchema } from './run-plan.ts';
import { warningCodeSchema } from './warning-code.ts';

export type { Task } from '../tasks/index.ts';
export { confusionSchema, metricsSchema, type Confusion, type Metrics } from './metrics.ts';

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
    /** The traffic of all hospitals, including the distribution of the aggregated adapter. Absent if it was not recorded. */
    bytesUp: z.int().nonnegative().optional(),
    bytesDown: z.int().nonnegative().optional(),
    /** The traffic of each hospital. Absent if it was not recorded. */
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
