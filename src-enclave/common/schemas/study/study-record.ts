// The app's view of a study at a hospital: what its invitation says, what the hospital agreed to, and the progress of its rounds. It holds
// only terms, counts, metrics and verdicts, never an invitation's secrets, a path or record text.

import { z } from 'zod';
import { codedNoteSchema } from '../datasets/notes.ts';
import { checkedResponseSchema } from '../results/generation-metrics.ts';
import { isNetworkAccelerator } from '../../base/accelerator-address.ts';
import { datasetNameSchema } from '../datasets/dataset.ts';
import { serverProofSchema, workSchema } from './hospital-events.ts';
import { recordIdSchema } from '../datasets/records.ts';
import { confusionSchema, metricsSchema, statesSchema } from '../results/run-events.ts';
import { failureSchema } from '../results/run-record.ts';
import { wantedPrivacySchema } from '../dp/dp-plan.ts';
import { termsSchema, waitNoteSchema } from './study.ts';
import { standingSchema } from './standing.ts';
import { countViewSchema } from './counts.ts';
import { membersViewSchema } from './members.ts';
import { padWantedSchema } from './pad-use.ts';
import { participationSchema } from '../results/stage-record.ts';
import { trainingHoursSchema } from './training-hours.ts';

const count = z.int().nonnegative();
const timeMs = z.number();

/** A study's id at a hospital, derived from the study, the hospital's name in it and the terms. It is also the folder name. */
export const studyIdSchema = z.string().regex(/^[a-z0-9][a-z0-9-]{0,149}$/);

const columnSchema = z.string().max(300).nullable();

export const columnChoiceSchema = z.strictObject({
  text: columnSchema,
  pair: columnSchema,
  label: columnSchema,
  answer: columnSchema,
});
export type ColumnChoice = z.infer<typeof columnChoiceSchema>;

/** Maps the label values in this hospital's data to the study's labels. Labels that are spelt alike need no entry, and '' leaves one out. */
export const labelMapSchema = z.record(z.string().max(300), z.string().max(300));
export type LabelMap = z.infer<typeof labelMapSchema>;

/** The values of a label column that are offered for mapping to the study's labels. `others` counts the rest, such as free text. */
export const columnLabelsSchema = z.object({ labels: z.array(z.string()), others: z.int().nonnegative() });
export type ColumnLabels = z.infer<typeof columnLabelsSchema>;

/** A summary of what an attestation policy requires of a server, for the reader of the terms. */
const policySummarySchema = z.object({
  name: z.string(),
  version: count,
  validUntil: z.string(),
  allowsSimulated: z.boolean(),
  /** The number of software measurements that the policy accepts. 0 means that it names none. */
  measurements: count,
  /** The number of chips that the policy names. 0 means that any chip is accepted. */
  chips: count,
});
export type PolicySummary = z.infer<typeof policySummarySchema>;

/** The server software that the current attestation policy accepts. */
const studySoftwareSchema = z.object({
  /** The accepted releases. `isOwn` is true if this computer runs the same files. */
  releases: z.array(z.object({ version: z.string(), digest: z.string(), isOwn: z.boolean() })),
  hasUnnamed: z.boolean(),
  /** The weakest kind of server that is accepted. Only `confidential` hides its memory from the operator. */
  server: z.enum(['tpm', 'debug', 'confidential']),
  isSimulated: z.boolean(),
  /** The digest that identifies this software in an approval. */
  digest: z.string(),
  /** False if this differs from the software that the hospital has approved. */
  isApproved: z.boolean(),
});
export type StudySoftware = z.infer<typeof studySoftwareSchema>;

/** A registered dataset, and the study record under which it may be used. */
export const studyDatasetSchema = z.strictObject({ dataset: datasetNameSchema, study: recordIdSchema });

/**
 * The accelerator that computes the frozen layers for a study's process, seeing only values under one-time pads. `address` is the address
 * that `cloister accelerator` prints, or null to start a local accelerator process.
 */
export const studyAcceleratorSchema = z.strictObject({
  address: z.string().max(300).refine(isNetworkAccelerator, 'must be HOST:PORT or HOST:PORT#FINGERPRINT').nullable(),
});
export type StudyAccelerator = z.infer<typeof studyAcceleratorSchema>;

/** The consortium's last study, as this hospital was invited to it. */
const previousStudySchema = z.object({
  terms: termsSchema,
  validates: z.literal(true).optional(),
  software: studySoftwareSchema.optional(),
});
export type PreviousStudy = z.infer<typeof previousStudySchema>;

export const studyRecordSchema = z.object({
  id: studyIdSchema,
  terms: termsSchema,
  /** True if this hospital does not train and only tests the final model. */
  validates: z.literal(true).optional(),
  hospital: z.string(),
  server: z.string(),
  /** The study office's public key, as 64 hexadecimal digits. */
  officeKey: z.string(),
  termsHash: z.string(),
  invitedUntil: z.string(),
  /** Null if the policy cannot be read. The server check then reports why. */
  policy: policySummarySchema.nullable(),
  /** Absent if the server is not attested, and if the policy cannot be read. */
  software: studySoftwareSchema.optional(),
  /** Absent if this hospital has approved no earlier study of the same office key on this computer. */
  previous: previousStudySchema.optional(),
  /** True if the hospital's IT department forbids this study, because its server is not attested. */
  isForbidden: z.literal(true).optional(),
  agreement: z
    .object({
      atMs: timeMs,
      /** The source of the rows: a registered dataset or a file. If both are null, it is the built-in sample. */
      registered: studyDatasetSchema.nullable(),
      fileName: z.string().nullable(),
      trainRows: count,
      testRows: count,
      padBook: z.string().nullable(),
      accelerator: studyAcceleratorSchema.nullable(),
      /** The hospital's own upper limit on ε. Null if it follows the terms. */
      epsilon: z.number().nullable(),
      isPaused: z.boolean(),
      hours: trainingHoursSchema.optional(),
    })
    .nullable(),
  /** The ε that applies to this hospital, from the terms or from its own choice. Null without differential privacy. */
  hidingEpsilon: z.number().nullable(),
  leftAtMs: timeMs.nullable(),
});
export type StudyRecord = z.infer<typeof studyRecordSchema>;

const studyRoundSchema = z.object({
  round: z.int().positive(),
  /** The number of examples that this hospital contributed. Null if it did not contribute. */
  examples: count.nullable(),
  ownLoss: z.number().nullable(),
  /** The number of hospitals that contributed to the shared adapter. Null until the round is aggregated. */
  hospitals: count.nullable(),
  loss: z.number().nullable(),
  /** The metrics of the hospital's own adapter and of the shared adapter on this hospital's held-out rows. */
  own: metricsSchema.nullable(),
  shared: metricsSchema.nullable(),
  startedAtMs: timeMs.nullable(),
  publishedAtMs: timeMs.nullable(),
});
export type StudyRound = z.infer<typeof studyRoundSchema>;

/** The connection to the server. `closed`: no process is running, or it has not connected yet. `refused`: see `refusal`. */
const studyLinkSchema = z.object({
  state: z.enum(['closed', 'checking', 'open', 'offline', 'refused']),
  sinceMs: timeMs,
  /** Why the connection is `offline`. Null in other states. */
  failure: failureSchema.nullable(),
  retryAtMs: timeMs.nullable(),
  /** Present while the hospital waits for a pad book. */
  pad: padWantedSchema.optional(),
});

const refusalSchema = z.object({
  atMs: timeMs,
  /** The error code from the attestation verifier or the policy. */
  code: z.string(),
  checks: serverProofSchema.shape.checks,
});

const studyProgressSchema = z.object({
  link: studyLinkSchema,
  proof: serverProofSchema.extend({ atMs: timeMs }).nullable(),
  refusal: refusalSchema.nullable(),
  /** The current round. It is 0 until the first round is announced. */
  round: count,
  step: count,
  steps: count,
  /** The progress while this hospital's hidden states are computed or sent in a split study. Null otherwise. */
  states: statesSchema.nullable(),
  deadlineMs: timeMs.nullable(),
  /** The hospitals that this one is waiting for, according to the server. */
  waiting: waitNoteSchema.nullable().default(null),
  late: waitNoteSchema.shape.late,
  phase: z.enum([
    'idle',
    'preparing',
    'training',
    // The next three phases occur only in split studies.
    'computing-states',
    'sending-states',
    'server-training',
    'waiting-result',
    'waiting-round',
    'finished',
  ]),
  phaseSinceMs: timeMs,
  /** The computation that is in progress, if any. A status shows it instead of the phase. */
  work: workSchema.extend({ sinceMs: timeMs }).optional(),
  lastReportMs: timeMs,
  rounds: z.array(studyRoundSchema),
  /** This hospital's part in the server's stage record, once the server has sent it. */
  participation: participationSchema.optional(),
  /** The rounds in which this hospital has begun to work, each with the last step that it computed. */
  sent: z.array(z.object({ round: count, steps: count })).optional(),
  /** What the server last said about the study as a whole. */
  standing: standingSchema.optional(),
  /** The final adapter's metrics on this hospital's test set. */
  test: metricsSchema.nullable(),
  /** The confusion matrix on the same test set. Null for tasks without labels. */
  confusion: confusionSchema.nullable(),
  /** The comparison of the final adapter with a local-only model. Null until the user requests it. */
  compared: z
    .object({ together: metricsSchema, alone: metricsSchema, hiding: wantedPrivacySchema.optional() })
    .nullable(),
  /** The progress of the local-only training, while it runs. */
  aloneStep: z.object({ step: count, steps: count }).nullable(),
  /** The server's latest report on each collection of counts, such as feasibility or test results, that this hospital contributes to. */
  counts: z.array(countViewSchema),
  /** The code over the members' keys. Absent until enough hospitals have sent theirs, and if the study office issues the keys. */
  members: membersViewSchema.optional(),
  /** When the server confirmed that this hospital has left. */
  leftToldAtMs: timeMs.nullable(),
  warnings: z.array(z.object({ code: z.string(), note: codedNoteSchema.optional(), atMs: timeMs })).max(20),
});
export type StudyProgress = z.infer<typeof studyProgressSchema>;

const studyStateSchema = z.enum(['invited', 'running', 'paused', 'failed', 'finished', 'cancelled', 'left']);
export type StudyState = z.infer<typeof studyStateSchema>;

export const studyViewSchema = studyRecordSchema.extend({
  state: studyStateSchema,
  progress: studyProgressSchema,
  /** The encrypted bytes through the relay, summed over all process starts. `bytesIn` is null if an older version did not record it. */
  bytesOut: count,
  bytesIn: count.nullable(),
  /** True if the study's process is running or starting. */
  isRunning: z.boolean(),
  /** True if the process is only training the local-only model for comparison. */
  isComparing: z.boolean(),
  /** True while `cloister join` runs the study. The app then only shows its completed rounds. */
  isElsewhere: z.literal(true).optional(),
  processId: z.int().nullable(),
  failure: failureSchema.nullable(),
});
export type StudyView = z.infer<typeof studyViewSchema>;

/** The reply so far of a server-held model to a query. It is not stored. */
export const studyAnswerSchema = z.object({
  /** The number of tokens that the query was truncated to. Absent if it was read in full. */
  cutAt: z.int().optional(),
  text: z.string(),
  checked: checkedResponseSchema.optional(),
  /** The probability of each label. Null until it arrives, and for a generative model. */
  classes: z.array(z.object({ label: z.string(), share: z.number() })).nullable(),
  /** The number of other hospitals that the server was answering when the query was sent. */
  others: count,
});
export type StudyAnswer = z.infer<typeof studyAnswerSchema>;
