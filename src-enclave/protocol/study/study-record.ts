// A study as the app shows it: what its invitation says, what was agreed here, and how its rounds go. Terms, counts, metrics
// and verdicts only: no secret of the invitation, no path, no record text.

import { z } from 'zod';
import { parseHostPort } from '../../base/host-port.ts';
import { datasetNameSchema } from '../datasets/dataset.ts';
import { serverProofSchema } from './hospital-events.ts';
import { recordIdSchema } from '../datasets/records.ts';
import { confusionSchema, metricsSchema, statesSchema } from '../results/run-events.ts';
import { failureSchema } from '../results/run-record.ts';
import { wantedPrivacySchema } from '../dp/dp-plan.ts';
import { termsSchema, waitNoteSchema } from './study.ts';
import { countViewSchema } from './counts.ts';

const count = z.int().nonnegative();
const timeMs = z.number();

/** Made of the study, the place and the terms; also the name of its folder. */
export const studyIdSchema = z.string().regex(/^[a-z0-9][a-z0-9-]{0,149}$/);

const columnSchema = z.string().max(300).nullable();

export const columnChoiceSchema = z.strictObject({
  text: columnSchema,
  pair: columnSchema,
  label: columnSchema,
  answer: columnSchema,
});
export type ColumnChoice = z.infer<typeof columnChoiceSchema>;

/** Labels of the study by what this hospital's data has in their place; those that are spelt alike need no entry. */
export const labelMapSchema = z.record(z.string().max(300), z.string().max(300));
export type LabelMap = z.infer<typeof labelMapSchema>;

/** The labels of a column, where they can be told: a column of texts has none that can. */
export const columnLabelsSchema = z.object({ labels: z.array(z.string()), others: z.int().nonnegative() });
export type ColumnLabels = z.infer<typeof columnLabelsSchema>;

/** What a policy asks of a server, for whoever reads the terms. */
const policySummarySchema = z.object({
  name: z.string(),
  version: count,
  validUntil: z.string(),
  allowsSimulated: z.boolean(),
  /** How many programs it approves; 0: it names none. */
  measurements: count,
  /** How many chips it names; 0: any. */
  chips: count,
});
export type PolicySummary = z.infer<typeof policySummarySchema>;

/** Which software the policy in force accepts on the server. */
const studySoftwareSchema = z.object({
  /** `isOwn`: this computer has the same files. */
  releases: z.array(z.object({ version: z.string(), digest: z.string(), isOwn: z.boolean() })),
  hasUnnamed: z.boolean(),
  isSimulated: z.boolean(),
  /** What an approval names. */
  digest: z.string(),
  /** False: it is other software than this hospital has approved. */
  isApproved: z.boolean(),
});
export type StudySoftware = z.infer<typeof studySoftwareSchema>;

/** A registered dataset, and the study among the records under which it may be used. */
export const studyDatasetSchema = z.strictObject({ dataset: datasetNameSchema, study: recordIdSchema });

/**
 * Computes the frozen layers for a study's process and sees masked numbers only. Null: a process that is started beside it;
 * else HOST:PORT, where `cloister accelerator` listens.
 */
export const studyAcceleratorSchema = z.strictObject({
  address: z
    .string()
    .max(300)
    .refine((address) => parseHostPort(address) !== null, 'must be HOST:PORT')
    .nullable(),
});
export type StudyAccelerator = z.infer<typeof studyAcceleratorSchema>;

export const studyRecordSchema = z.object({
  id: studyIdSchema,
  terms: termsSchema,
  /** This hospital trains nothing, and tests the result. */
  validates: z.literal(true).optional(),
  hospital: z.string(),
  server: z.string(),
  /** Public key of the study office, 64 hexadecimal digits. */
  officeKey: z.string(),
  termsHash: z.string(),
  invitedUntil: z.string(),
  /** Null where it cannot be read: the check of the server says why. */
  policy: policySummarySchema.nullable(),
  /** Left out on Flower, and where the policy cannot be read. */
  software: studySoftwareSchema.optional(),
  agreement: z
    .object({
      atMs: timeMs,
      /** What the rows are of; both null: the embedded sample. */
      registered: studyDatasetSchema.nullable(),
      fileName: z.string().nullable(),
      trainRows: count,
      testRows: count,
      padBook: z.string().nullable(),
      accelerator: studyAcceleratorSchema.nullable(),
      /** This hospital hides its people at least so well; null: as the terms ask. */
      epsilon: z.number().nullable(),
      isPaused: z.boolean(),
    })
    .nullable(),
  /** ε of the noise that hides this hospital's people, as the terms or the hospital ask for it; null: there is none. */
  hidingEpsilon: z.number().nullable(),
  leftAtMs: timeMs.nullable(),
});
export type StudyRecord = z.infer<typeof studyRecordSchema>;

const studyRoundSchema = z.object({
  round: z.int().positive(),
  /** Examples that this hospital contributed; null: it did not. */
  examples: count.nullable(),
  ownLoss: z.number().nullable(),
  /** Of the shared adapter: how many hospitals are in it; null until it is combined. */
  hospitals: count.nullable(),
  loss: z.number().nullable(),
  /** On this hospital's held-out rows. */
  own: metricsSchema.nullable(),
  shared: metricsSchema.nullable(),
  startedAtMs: timeMs.nullable(),
  publishedAtMs: timeMs.nullable(),
});
export type StudyRound = z.infer<typeof studyRoundSchema>;

/** closed: no process, or it has not connected. refused: see `refusal`. */
const studyLinkSchema = z.object({
  state: z.enum(['closed', 'checking', 'open', 'offline', 'refused']),
  sinceMs: timeMs,
  /** Of an `offline` link. */
  failure: failureSchema.nullable(),
  retryAtMs: timeMs.nullable(),
});

const refusalSchema = z.object({
  atMs: timeMs,
  /** Of the verifier or the policy. */
  code: z.string(),
  checks: serverProofSchema.shape.checks,
});

const studyProgressSchema = z.object({
  link: studyLinkSchema,
  proof: serverProofSchema.extend({ atMs: timeMs }).nullable(),
  refusal: refusalSchema.nullable(),
  /** 0 before the first is announced. */
  round: count,
  step: count,
  steps: count,
  /** In a split study, while its hidden states are computed or sent; else null. */
  states: statesSchema.nullable(),
  deadlineMs: timeMs.nullable(),
  /** For whom the server says that this hospital waits. */
  waiting: waitNoteSchema.nullable().default(null),
  phase: z.enum([
    'idle',
    'preparing',
    'training',
    // Of split studies.
    'computing-states',
    'sending-states',
    'server-training',
    'waiting-result',
    'waiting-round',
    'finished',
  ]),
  phaseSinceMs: timeMs,
  lastReportMs: timeMs,
  rounds: z.array(studyRoundSchema),
  /** Of the final adapter, on this hospital's test rows. */
  test: metricsSchema.nullable(),
  /** Of the same rows; null without labels. */
  confusion: confusionSchema.nullable(),
  /** The same beside what this hospital reaches alone; null until a person has asked for it. */
  compared: z
    .object({ together: metricsSchema, alone: metricsSchema, hiding: wantedPrivacySchema.optional() })
    .nullable(),
  /** Of that training alone, while it goes on. */
  aloneStep: z.object({ step: count, steps: count }).nullable(),
  /** Of the counts that this hospital adds to: what the server said last. */
  counts: z.array(countViewSchema),
  /** When the server had it that this hospital has left. */
  leftToldAtMs: timeMs.nullable(),
  warnings: z.array(z.object({ code: z.string(), atMs: timeMs })).max(20),
});
export type StudyProgress = z.infer<typeof studyProgressSchema>;

const studyStateSchema = z.enum(['invited', 'running', 'paused', 'failed', 'finished', 'left']);
export type StudyState = z.infer<typeof studyStateSchema>;

export const studyViewSchema = studyRecordSchema.extend({
  state: studyStateSchema,
  progress: studyProgressSchema,
  /** Sealed bytes through the relay, over all starts; null: an older version did not write them down. */
  bytesOut: count,
  bytesIn: count.nullable(),
  /** Its process is there, or on its way. */
  isRunning: z.boolean(),
  /** That process only finds out what this hospital reaches alone. */
  isComparing: z.boolean(),
  processId: z.int().nullable(),
  failure: failureSchema.nullable(),
});
export type StudyView = z.infer<typeof studyViewSchema>;

/** What the model that a study's server keeps has said to a question so far. It is kept nowhere. */
export const studyAnswerSchema = z.object({
  /** Tokens of the question that were read; absent where it was read whole. */
  cutAt: z.int().optional(),
  text: z.string(),
  /** How likely each answer is; null until then, and where the model writes. */
  classes: z.array(z.object({ label: z.string(), share: z.number() })).nullable(),
  /** Other hospitals that were being answered when it was asked. */
  others: count,
});
export type StudyAnswer = z.infer<typeof studyAnswerSchema>;
