// The app's view of a run: a summary for lists, a record for the run's page, and patches that update a record. They hold only counts,
// settings and metrics, never record text or adapter values. Times are in milliseconds since 1970 UTC.

import { z } from 'zod';
import { codedNoteSchema } from '../datasets/notes.ts';
import { privacySummarySchema } from '../dp/dp-plan.ts';
import { failureSentenceSchema } from './failure-sentence.ts';
import {
  adapterKindSchema,
  confusionSchema,
  foldSchema,
  methodSchema,
  metricsSchema,
  settingSchema,
  statesSchema,
} from './run-events.ts';
import { planSchema } from './run-plan.ts';
import { taskSchema } from '../recipe.ts';
import { runLinksSchema } from './run-links.ts';
import { participationSchema } from './stage-record.ts';

const count = z.int().nonnegative();
const timeMs = z.number();

const warningSchema = z.object({ code: z.string(), message: z.string(), note: codedNoteSchema.optional() });

/** A run's id, which the enclave generates. It is also the name of the run's folder. */
export const runIdSchema = z.string().regex(/^[0-9A-Za-z][0-9A-Za-z-]{0,63}$/);

/**
 * The state of a run.
 * - `preparing`, `running`: the enclave is working on it.
 * - `pausing`: it will pause at the end of the round.
 * - `paused`: it is waiting at its saved position.
 * - `stopped`: the user stopped it, and it can be resumed.
 * - `interrupted`: the process ended or the computer shut down, and it can be resumed.
 * - `failed`: see `failure`. It can be resumed once the cause is fixed.
 * - `finished`: it has a result.
 */
const runStateSchema = z.enum([
  'preparing',
  'running',
  'pausing',
  'paused',
  'stopped',
  'interrupted',
  'failed',
  'finished',
]);
export type RunState = z.infer<typeof runStateSchema>;

/** A serialised failure. `code` is a Failure code or one of `contractCodes`, and `detail` is a whole English sentence. */
export const failureSchema = z.object({
  code: z.string().max(64),
  detail: z.string().max(4000),
  /** The same message in a form that the app can translate. */
  sentence: failureSentenceSchema,
  /** The id of the withdrawal certificate, if a withdrawal caused the failure. */
  withdrawal: z.string().max(64).exactOptional(),
});
export type FailureRecord = z.infer<typeof failureSchema>;

/**
 * Returns the code that selects the message for the user. A failure caused by a withdrawal is shown as `people-withdrawn`, although scripts
 * see it as `not-permitted`.
 */
export function causeOf({ code, withdrawal }: FailureRecord): string {
  return withdrawal === undefined ? code : 'people-withdrawn';
}

export const runNameSchema = z.string().trim().min(1).max(120);

export const runSummarySchema = z.object({
  id: runIdSchema,
  /** The name that the user gave the run. If null, the run is named after its data. */
  name: runNameSchema.nullable(),
  kind: z.enum(['simulate', 'train']),
  state: runStateSchema,
  createdAtMs: timeMs,
  /** The total working time across all restarts. Null until it is known. */
  seconds: z.number().nullable(),
  finishedAtMs: timeMs.nullable(),
  /** The base model's name. Null until the run is prepared. */
  model: z.string().nullable(),
  dataset: z.string().nullable(),
  /** The dataset's total number of rows. Null until the run's plan states it. */
  rows: count.nullable().default(null),
  task: taskSchema.nullable(),
  adapter: adapterKindSchema.nullable(),
  rank: z.int().nullable(),
  method: methodSchema.default('federated'),
  hospitals: count,
  rounds: count,
  roundsDone: count,
  /** The epochs of a finished run over all rounds, apart from a linear stage (reports/epochs-read.ts). */
  epochsRun: z.number().optional(),
  maxEpochsRun: z.number().optional(),
  /** The stages that a finished run went through. */
  participation: participationSchema.optional(),
  /** The test metrics of each setting. Null until the run has finished. */
  federated: metricsSchema.nullable(),
  localOnly: metricsSchema.nullable(),
  centralised: metricsSchema.nullable(),
  /** The test metrics of a `train` run. */
  test: metricsSchema.nullable(),
  /** The majority-class baseline: the most common label's share of all hospitals' training rows. Null if the task has no labels. */
  guessing: z.number().nullable(),
  /** The bytes exchanged between the virtual hospitals and their coordinator in both directions. None of them left this computer. */
  exchangedBytes: count,
  /** The differential privacy guarantee. Null if the run did not use differential privacy. */
  hiding: privacySummarySchema.nullable().default(null),
  isResumed: z.boolean(),
  /** The id of the comparison of methods that the run belongs to. */
  comparison: z.string().optional(),
  failure: failureSchema.nullable(),
  /**
   * Set for a test run, and null otherwise. `endsAtMs` is when it is deleted automatically. `dataset` is present if it ran on a dataset
   * labelled in Cloister instead of on the user's own file.
   */
  trial: z.object({ endsAtMs: timeMs, dataset: z.string().optional() }).nullable().default(null),
});
export type RunSummary = z.infer<typeof runSummarySchema>;

/** One point of a learning curve: the metrics after `round`, of the shared adapter (`hospital` is null) or of one hospital's own. */
const runPointSchema = z.object({
  setting: settingSchema,
  hospital: z.string().nullable(),
  round: count.nullable(),
  split: z.enum(['validation', 'test']),
  metrics: metricsSchema,
});
export type RunPoint = z.infer<typeof runPointSchema>;

/** The loss curves of a generative `train` run with `steps` planned steps. `training` is the mean since the previous point. */
const lossesSchema = z.object({
  steps: count,
  points: z.array(z.object({ step: count, training: z.number(), validation: z.number().nullable() })),
});

const roundRowSchema = z.object({
  round: count,
  hospitals: count,
  seconds: z.number(),
  /** The mean training loss of the hospitals, weighted by their numbers of examples. */
  loss: z.number(),
  bytesUp: count,
  bytesDown: count,
});
export type RoundRow = z.infer<typeof roundRowSchema>;

const hospitalNowSchema = z.object({
  id: z.string(),
  state: z.enum(['waiting', 'sending', 'training', 'checking', 'sent']),
  step: count,
  steps: count,
  loss: z.number().nullable(),
  /** When the hospital started training in this round. */
  startedAtMs: timeMs.nullable(),
  sentAtMs: timeMs.nullable(),
});
export type HospitalNow = z.infer<typeof hospitalNowSchema>;

/** The estimated range of the run's end time. The bounds differ until it is known whether an adapter is trained after the head. */
const runEndSchema = z.object({ soonestMs: timeMs, latestMs: timeMs });
export type RunEnd = z.infer<typeof runEndSchema>;

/** The enclave's current activity in a run. It is small, so every patch replaces it completely. */
const runNowSchema = z.object({
  phase: z.enum([
    'preparing',
    'baseline',
    'round',
    'combining',
    'testing',
    'alone',
    'centralised',
    'training',
    'saving',
  ]),
  /** The round that is in progress or has just been aggregated. It is 0 before the first round. */
  round: count,
  phaseStartedAtMs: timeMs,
  roundStartedAtMs: timeMs.nullable(),
  /** When the training last reported progress. */
  lastReportAtMs: timeMs,
  /** The longest gap between reports since the rounds began, which shows what is normal for this run. Absent until there was one. */
  longestSilenceSeconds: z.number().optional(),
  /** The estimated end at the current speed. Absent until the speed is known. */
  ends: runEndSchema.optional(),
  /** The duration of a recent step. Null before the first step. */
  stepSeconds: z.number().nullable(),
  /** The hospital that is working, in phases where a single one is. Null otherwise. */
  hospital: z.string().nullable(),
  isTogether: z.boolean().optional(),
  step: count,
  steps: count,
  /** The progress of cross-validation, while it runs. */
  fold: foldSchema.optional(),
  /** The progress while the run makes its single pass over the texts, or hospitals send hidden states for training. Null otherwise. */
  states: statesSchema.nullable(),
  hospitals: z.array(hospitalNowSchema),
});
export type RunNow = z.infer<typeof runNowSchema>;

export const runRecordSchema = z.object({
  summary: runSummarySchema,
  /** Null until the run is prepared. */
  plan: planSchema.nullable(),
  /** Null if no process is working on the run. */
  now: runNowSchema.nullable(),
  /** Absent if the run does not use the study protocol. */
  links: runLinksSchema.optional(),
  points: z.array(runPointSchema),
  roundRows: z.array(roundRowSchema),
  losses: lossesSchema.optional(),
  /** The main model's confusion matrix on the test set. Null until it is tested, and for tasks without labels. */
  confusion: confusionSchema.nullable().default(null),
  warnings: z.array(warningSchema),
  environment: z.record(z.string(), z.union([z.string(), z.number()])).nullable(),
  peakMemoryBytes: count.nullable(),
  /** Increases with every change to `points` or `roundRows`. A patch names the version that it applies to. */
  version: count,
});
export type RunRecord = z.infer<typeof runRecordSchema>;

/**
 * Updates a record from `fromVersion` to `version`. Points, rounds and warnings are appended, and the other fields are replaced. A record
 * of any other version must be fetched again. `plan` and `confusion` are sent only once, when they become known.
 */
export const runPatchSchema = z.object({
  id: runIdSchema,
  fromVersion: count,
  version: count,
  summary: runSummarySchema,
  now: runNowSchema.nullable(),
  links: runLinksSchema.optional(),
  plan: planSchema.optional(),
  confusion: confusionSchema.optional(),
  losses: lossesSchema.optional(),
  points: z.array(runPointSchema),
  roundRows: z.array(roundRowSchema),
  warnings: z.array(warningSchema),
});
export type RunPatch = z.infer<typeof runPatchSchema>;

/** Returns the patched record, or null if the patch is for another run or version. The record's arrays are extended in place. */
export function applyPatch(record: RunRecord, patch: RunPatch): RunRecord | null {
  if (record.summary.id !== patch.id || record.version !== patch.fromVersion) return null;
  record.points.push(...patch.points);
  record.roundRows.push(...patch.roundRows);
  record.warnings.push(...patch.warnings);
  return {
    ...record,
    summary: patch.summary,
    now: patch.now,
    ...(patch.links && { links: patch.links }),
    plan: patch.plan ?? record.plan,
    confusion: patch.confusion ?? record.confusion,
    ...(patch.losses && { losses: patch.losses }),
    version: patch.version,
  };
}
