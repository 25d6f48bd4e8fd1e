// What a study office and the server of its study say to each other, inside the same channel as hospitals: how the study stands,
// the adapters of its rounds, and orders. Names, counts and verdicts; never a hospital's own adapter.

import { z } from 'zod';
import { failureCodes } from '../../base/failure.ts';
import { countViewSchema } from './counts.ts';
import { shortageSchema } from './shortage.ts';
import { progressNoteSchema, termsSchema } from './study.ts';

const count = z.int().nonnegative();
const round = z.int().positive();
const time = z.iso.datetime();
const hospital = z.string().min(1).max(128);
/** Why an order was not carried out; an older server does not say it. */
const refusalFailure = z.enum(failureCodes).catch('option-invalid');

/** What an office can ask of a study that runs. The terms stay as they were agreed to. */
export const officeOrderSchema = z.discriminatedUnion('kind', [
  /** Nobody waits for it until it is there again. */
  z.strictObject({ kind: z.literal('without'), hospital }),
  /** The open round waits until then for who is missing, whatever the terms say. */
  z.strictObject({ kind: z.literal('wait'), until: time }),
  /** What is under way is finished; nothing new begins. */
  z.strictObject({ kind: z.literal('pause') }),
  z.strictObject({ kind: z.literal('resume') }),
  /** The last complete round is the result. */
  z.strictObject({ kind: z.literal('end') }),
  /** For a new computer, or a hospital that comes back: earlier invitations are void. */
  z.strictObject({ kind: z.literal('free'), hospital }),
  /** A newer policy, signed by the office; hospitals get it from the server. */
  z.strictObject({ kind: z.literal('policy'), renewal: z.string().min(2).max(2_000_000) }),
]);
export type OfficeOrder = z.infer<typeof officeOrderSchema>;

const contributionSchema = z.object({ hospital: z.string(), examples: count, loss: z.number() });

export const officeRoundSchema = z.object({
  round,
  adapterHash: z.string(),
  hospitals: count,
  /** The examples of these hospitals, or 0 if the server does not know their number. */
  examples: count,
  loss: z.number(),
  completedAt: time,
  /** False where the server keeps the model to itself. */
  hasAdapter: z.boolean(),
  contributions: z.array(contributionSchema),
});
export type OfficeRound = z.infer<typeof officeRoundSchema>;

const officeHospitalSchema = z.object({
  hospital: z.string(),
  /** `invited`: nobody has used its invitation yet. `excused`: nobody waits for it until it is there again. */
  state: z.enum(['invited', 'excused', 'left', 'away', 'connected']),
  /** The open round waits for it. */
  isAwaited: z.boolean(),
  validates: z.literal(true).optional(),
  lastHeard: time.nullable(),
  progress: progressNoteSchema.nullable(),
});
export type OfficeHospital = z.infer<typeof officeHospitalSchema>;

const officeRefusalSchema = z.object({
  at: time,
  /** Null: before it had said who it is. */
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
  /** The one that is open; one more than `rounds` at the end. */
  round,
  rounds: count,
  waitingSince: time,
  deadline: time.nullable(),
  minimum: z.int().positive(),
  /** It is given if the study has too few hospitals to continue. */
  shortage: shortageSchema.optional(),
  policy: z.object({ version: count, validUntil: z.string() }).nullable(),
  /** Why the server cannot save, since when; null: it can. */
  trouble: z.object({ code: z.string(), since: time }).nullable(),
  hospitals: z.array(officeHospitalSchema),
  completed: z.array(officeRoundSchema),
  /** The newest first. */
  refusals: z.array(officeRefusalSchema),
  /** Where the terms have any. */
  counts: z.array(countViewSchema).optional(),
});
export type OfficeView = z.infer<typeof officeViewSchema>;

export const officeQuestionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('view') }),
  z.strictObject({ kind: z.literal('adapter'), round }),
  z.strictObject({ kind: z.literal('order'), order: officeOrderSchema }),
]);
export type OfficeQuestion = z.infer<typeof officeQuestionSchema>;

export const officeAnswerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('view'), view: officeViewSchema }),
  /** With its tensors. */
  z.object({ kind: z.literal('adapter'), round }),
  z.object({ kind: z.literal('refused'), code: refusalFailure, reason: z.string() }),
]);
export type OfficeAnswer = z.infer<typeof officeAnswerSchema>;

/** What the office shows of itself in the handshake: its key, and the study. */
export const officeClaimSchema = z.strictObject({
  schema: z.literal(1),
  study: z.string().max(63),
  isOffice: z.literal(true),
  /** Public key and signature over the report data. */
  device: z.base64().max(128),
});

/** What its process can be started for: an order, or what needs no server. */
export const officeTaskSchema = z.discriminatedUnion('kind', [
  ...officeOrderSchema.options,
  /** A new invitation, with the server and the policy of the last ones. */
  z.strictObject({
    kind: z.literal('invite'),
    hospital,
    days: z.number().positive().max(3650),
    validates: z.literal(true).optional(),
  }),
]);
export type OfficeTask = z.infer<typeof officeTaskSchema>;

/** Among its results, once it has ended. */
export const reportFiles = { en: 'report.html', de: 'report-de.html' } as const;

/** What an office knows of its study without asking. */
export const officeStudySchema = z.object({
  study: z.string(),
  title: z.string(),
  office: z.string(),
  isSimulated: z.boolean(),
  hospitals: z.array(z.string()),
  mayAddHospitals: z.boolean(),
  terms: termsSchema,
  server: z.string(),
  /** The app can be its server: that proves nothing, and has neither a certificate nor pad books. */
  canServe: z.boolean(),
  /** What hospitals compare with their invitation, 64 hexadecimal digits. */
  officeKey: z.string(),
});
export type OfficeStudy = z.infer<typeof officeStudySchema>;

export const officeNewsSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('study'), study: officeStudySchema }),
  z.object({ kind: z.literal('invited'), hospital: z.string(), file: z.string() }),
  z.object({ kind: z.literal('view'), view: officeViewSchema }),
  z.object({ kind: z.literal('saved'), round, folder: z.string() }),
  z.object({ kind: z.literal('reported'), file: z.string() }),
  z.object({ kind: z.literal('carried-out'), order: z.string() }),
  /** An order that could not be carried out. */
  z.object({ kind: z.literal('refused'), code: refusalFailure, reason: z.string() }),
  z.object({ kind: z.literal('offline'), code: z.string(), message: z.string(), retryInMs: z.number() }),
]);
export type OfficeNews = z.infer<typeof officeNewsSchema>;
