// The messages between a study office and its study's server: the study's status, the adapters of its rounds, and orders. They use the same
// kind of channel as the hospitals, and carry names, counts and verdicts, but never an individual hospital's adapter.

import { z } from 'zod';
import { failureCodes } from '../../base/failure.ts';
import { countViewSchema } from './counts.ts';
import { latenessSchema } from './lateness.ts';
import { padShortageSchema } from './pad-use.ts';
import { shortageSchema } from './shortage.ts';
import { earlyEndSchema } from './standing.ts';
import { progressNoteSchema, termsSchema } from './study.ts';
import { fineTuningSchema, keptRoundSchema } from '../results/kept-model.ts';
import { stageRecordSchema } from '../results/stage-record.ts';

const count = z.int().nonnegative();
const round = z.int().positive();
const time = z.iso.datetime();
const hospital = z.string().min(1).max(128);
/** The failure code of a refused order. It defaults to `option-invalid`, because older servers send none. */
const refusalFailure = z.enum(failureCodes).catch('option-invalid');

/** The orders that the study office can give to a running study. None of them changes the agreed terms. */
export const officeOrderSchema = z.discriminatedUnion('kind', [
  /** Excuses a hospital: the study does not wait for it until it reconnects. */
  z.strictObject({ kind: z.literal('without'), hospital }),
  /** Makes the current round wait for missing hospitals until this time, overriding the deadline in the terms. */
  z.strictObject({ kind: z.literal('wait'), until: time }),
  /** Pauses the study. Work in progress is finished, but nothing new starts. */
  z.strictObject({ kind: z.literal('pause') }),
  z.strictObject({ kind: z.literal('resume') }),
  /** Ends the study, with the best model so far as its result. A study that has no model yet is cancelled. */
  z.strictObject({ kind: z.literal('end') }),
  /**
   * Unbinds a hospital from its enrolled computer, so that it can join from a new one or rejoin. Its earlier invitations become invalid.
   */
  z.strictObject({ kind: z.literal('free'), hospital }),
  /** Installs a newer attestation policy, signed by the study office. Hospitals receive it from the server. */
  z.strictObject({ kind: z.literal('policy'), renewal: z.string().min(2).max(2_000_000) }),
]);
export type OfficeOrder = z.infer<typeof officeOrderSchema>;

const contributionSchema = z.object({ hospital: z.string(), examples: count, loss: z.number() });

export const officeRoundSchema = z.object({
  round,
  adapterHash: z.string(),
  hospitals: count,
  /** The total number of examples of the contributing hospitals, or 0 if it is not known exactly. */
  examples: count,
  loss: z.number(),
  completedAt: time,
  /** False if the server keeps the model and does not release the adapter. */
  hasAdapter: z.boolean(),
  contributions: z.array(contributionSchema),
});
export type OfficeRound = z.infer<typeof officeRoundSchema>;

const officeHospitalSchema = z.object({
  hospital: z.string(),
  /** `invited`: the hospital's invitation has not been used yet. `excused`: the study does not wait for it until it reconnects. */
  state: z.enum(['invited', 'excused', 'left', 'away', 'connected']),
  /** True if the current round is waiting for this hospital. */
  isAwaited: z.boolean(),
  /** Present if the study has continued without this hospital at a deadline. */
  late: latenessSchema.optional(),
  validates: z.literal(true).optional(),
  /** Present if the hospital needs a pad book. */
  pad: padShortageSchema.optional(),
  /** Present while the hospital has not joined again after a reset. The server refuses invitations that were issued until then. */
  resetAt: time.optional(),
  lastHeard: time.nullable(),
  progress: progressNoteSchema.nullable(),
});
export type OfficeHospital = z.infer<typeof officeHospitalSchema>;

const officeRefusalSchema = z.object({
  at: time,
  /** Null if the peer was refused before it identified itself. */
  hospital: z.string().nullable(),
  round: count,
  code: z.string(),
  reason: z.string(),
});
export type OfficeRefusal = z.infer<typeof officeRefusalSchema>;

export const officeViewSchema = z.object({
  study: z.string(),
  state: z.enum(['waiting', 'running', 'paused', 'finished']),
  sentence: z.string(),
  /** The current round. After the last round it is `rounds` + 1. */
  round,
  rounds: count,
  waitingSince: time,
  deadline: time.nullable(),
  minimum: z.int().positive(),
  /** Present if the study has too few hospitals to continue. */
  shortage: shortageSchema.optional(),
  /** Present if the study has ended before its last round was complete. Earlier releases did not report it. */
  earlyEnd: earlyEndSchema.optional(),
  /** True if there is a model that the study could end with. Earlier releases did not report it. */
  hasModel: z.boolean().optional(),
  policy: z.object({ version: count, validUntil: z.string() }).nullable(),
  /** Why the server cannot save its state, and since when. Null if it can. */
  trouble: z.object({ code: z.string(), since: time }).nullable(),
  hospitals: z.array(officeHospitalSchema),
  completed: z.array(officeRoundSchema),
  /** The stages that ran, and their contributors. Absent if they were not recorded from the start. */
  record: stageRecordSchema.optional(),
  /** The outcome of fine-tuning, once training has ended with a model. */
  fineTuning: fineTuningSchema.optional(),
  keptRound: keptRoundSchema,
  /** The server's recent refusals, newest first. */
  refusals: z.array(officeRefusalSchema),
  /** Present if the terms include counts. */
  counts: z.array(countViewSchema).optional(),
});
export type OfficeView = z.infer<typeof officeViewSchema>;

/** Returns the state to show for a hospital. It is `done` if the hospital has disconnected and the study needs nothing more from it. */
export function shownStateOf(
  { state, isAwaited, resetAt }: Pick<OfficeHospital, 'state' | 'isAwaited' | 'resetAt'>,
  view: OfficeView,
) {
  if (resetAt !== undefined) return 'reset';
  return state === 'away' && view.state === 'finished' && !isAwaited ? 'done' : state;
}

export const officeQuestionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('view') }),
  /** With `delta`, it asks instead for one of the SPF deltas that the adapter refers to, by its index among them. */
  z.strictObject({ kind: z.literal('adapter'), round, delta: z.int().nonnegative().optional() }),
  z.strictObject({ kind: z.literal('order'), order: officeOrderSchema }),
]);
export type OfficeQuestion = z.infer<typeof officeQuestionSchema>;

export const officeAnswerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('view'), view: officeViewSchema }),
  /** The adapter of a round. Its tensors are attached to the message. */
  z.object({ kind: z.literal('adapter'), round }),
  z.object({ kind: z.literal('refused'), code: refusalFailure, reason: z.string() }),
]);
export type OfficeAnswer = z.infer<typeof officeAnswerSchema>;

/** The study office's claim in the handshake, which identifies its key and its study. */
export const officeClaimSchema = z.strictObject({
  schema: z.literal(1),
  study: z.string().max(63),
  isOffice: z.literal(true),
  /** The study office's public key and its signature over the report data, in base64. */
  device: z.base64().max(128),
});

/** A task for the study office's process: an order to the study's server, or something that needs no running study. */
export const officeTaskSchema = z.discriminatedUnion('kind', [
  ...officeOrderSchema.options,
  /** Issues a new invitation with the same server address and policy as the previous ones. */
  z.strictObject({
    kind: z.literal('invite'),
    hospital,
    days: z.number().positive().max(3650),
    validates: z.literal(true).optional(),
  }),
  /** Submits a further study to its consortium's server, or renews its offers. The hospitals in `byFile` get invitation files instead. */
  z.strictObject({ kind: z.literal('offer'), days: z.number().positive().max(3650), byFile: z.array(hospital) }),
]);
export type OfficeTask = z.infer<typeof officeTaskSchema>;

/** The file names of the reports, which are written to the study's results once it has ended. */
export const reportFiles = { en: 'report.html', de: 'report-de.html' } as const;

/** Returns the name of the folder, among the study's results, that holds its last model once it has ended. */
export const finalModelName = ({ isSimulated }: { readonly isSimulated: boolean }): string =>
  isSimulated ? 'SIMULATED-final' : 'final';

/** What the study office knows about its study without contacting the server. */
export const officeStudySchema = z.object({
  study: z.string(),
  title: z.string(),
  office: z.string(),
  isSimulated: z.boolean(),
  hospitals: z.array(z.string()),
  mayAddHospitals: z.boolean(),
  terms: termsSchema,
  server: z.string(),
  /** True if the app can run the study's server itself. Such a server is not attested, and has no TLS certificate. */
  canServe: z.boolean(),
  /** Present if the study uses pad books: the bytes needed in each direction, by the number of training rows per hospital. */
  padSizes: z.array(z.object({ rows: z.int(), bytes: z.number() })).optional(),
  /** The study office's public key as 64 hexadecimal digits. Hospitals compare it with the key in their invitation. */
  officeKey: z.string(),
  hasPassphrase: z.boolean().optional(),
});
export type OfficeStudy = z.infer<typeof officeStudySchema>;

export const officeNewsSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('study'), study: officeStudySchema }),
  z.object({ kind: z.literal('invited'), hospital: z.string(), file: z.string() }),
  /** The server has the study and an offer for each of `hospitals`. The office must send the other hospitals their `files`. */
  z.object({
    kind: z.literal('offered'),
    hospitals: z.array(z.string()),
    files: z.array(z.object({ hospital: z.string(), file: z.string() })),
  }),
  z.object({ kind: z.literal('view'), view: officeViewSchema }),
  z.object({ kind: z.literal('saved'), round, folder: z.string() }),
  z.object({ kind: z.literal('reported'), file: z.string() }),
  z.object({ kind: z.literal('carried-out'), order: z.string() }),
  /** Reports an order that could not be carried out. */
  z.object({ kind: z.literal('refused'), code: refusalFailure, reason: z.string() }),
  z.object({ kind: z.literal('offline'), code: z.string(), message: z.string(), retryInMs: z.number() }),
]);
export type OfficeNews = z.infer<typeof officeNewsSchema>;
