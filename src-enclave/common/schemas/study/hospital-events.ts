// The events and messages that a hospital's study process exchanges with the process that started it. The events hold counts, verdicts and
// metrics, never records, keys or adapter values.

import { z } from 'zod';
import { codedNoteSchema } from '../datasets/notes.ts';
import { checkedResponseSchema, unfinishedSchema } from '../results/generation-metrics.ts';
import { loggedDisclosureSchema } from './disclosures.ts';
import { officeNewsSchema, officeOrderSchema } from './office.ts';
import {
  metricsSchema,
  metricsWithConfusion,
  statesSchema,
  splitSchedule,
  stepNumbers,
} from '../results/run-events.ts';
import { privacySpendSchema, wantedPrivacySchema } from '../dp/dp-plan.ts';
import { standingSchema } from './standing.ts';
import { waitNoteSchema } from './study.ts';
import { countTopics } from './count-terms.ts';
import { countViewSchema } from './counts.ts';
import { membersViewSchema } from './members.ts';
import { padWantedSchema } from './pad-use.ts';
import { participationSchema } from '../results/stage-record.ts';
import { failureSchema } from '../results/run-record.ts';
import { warningCodeSchema } from '../results/warning-code.ts';
import { memberQuestionSchema } from './known-members.ts';
import { fetchedOffersSchema } from './consortium.ts';
import { exactSumSchema, sumConflictSchema } from './exact-sums.ts';

/** The terminal prints these messages, so their length is not limited. */
const wholeFailureSchema = failureSchema.extend({ detail: z.string() });

const round = z.int().positive();
/** The hospital's part in the server's stage record. Absent on Flower, and in a study without such a record. */
const participation = participationSchema.optional();

export const serverProofSchema = z.object({
  kind: z.string(),
  class: z.string(),
  facts: z.record(z.string(), z.unknown()),
  validUntilMs: z.number().nullable(),
  checks: z.array(z.object({ id: z.string(), verdict: z.string() })),
});
export type ServerProof = z.infer<typeof serverProofSchema>;

/** A hospital's computation that has no training steps to report. `done` and `total` count texts, responses, or the sums on this connection. */
export const workSchema = z.object({
  activity: z.enum([
    'readingTexts',
    'fittingLinear',
    'choosingModel',
    'validating',
    'testing',
    'writingResponses',
    'trainingLocalOnly',
  ]),
  done: z.int().positive().optional(),
  total: z.int().positive().optional(),
});

export const hospitalEventSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('connecting'), server: z.string() }),
  z.object({ kind: z.literal('verified'), proof: serverProofSchema, isAgain: z.boolean() }),
  /** The server failed attestation, for the given reason. No study data was sent. */
  z.object({ kind: z.literal('refused'), code: z.string(), checks: serverProofSchema.shape.checks }),
  z.object({
    kind: z.literal('offline'),
    code: z.string(),
    message: z.string(),
    sinceMs: z.number(),
    retryInMs: z.number(),
    pad: padWantedSchema.optional(),
  }),
  z.object({
    kind: z.literal('announced'),
    round,
    rounds: round,
    quorum: z.int().positive(),
    deadline: z.string().nullable(),
  }),
  z.object({
    kind: z.literal('step'),
    round,
    step: z.int().positive(),
    steps: z.int().positive(),
    /** The numbers of steps in earlier and later rounds, if rounds can differ in length. */
    before: z.int().nonnegative().optional(),
    ahead: z.int().nonnegative().optional(),
    /** In synchronous training without differential privacy: the fraction of this hospital's rows that the step's gradient covers. */
    passes: z.number().nonnegative().optional(),
    ...stepNumbers,
  }),
  /** In a split study: how many parts of this hospital's hidden states have been computed, or have arrived at the server. */
  z.object({
    kind: z.literal('states'),
    doing: z.enum(['compute', 'send']),
    done: z.int().nonnegative(),
    parts: z.int().positive(),
    /** The progress in bytes over all parts, including those that earlier processes completed. */
    ...statesSchema.shape,
  }),
  /** In a split study: an optimiser step of the server, on the hidden states of all hospitals. */
  z.object({
    kind: z.literal('server-step'),
    ...splitSchedule,
    round,
    step: z.int().positive(),
    steps: z.int().positive(),
    ...stepNumbers,
  }),
  /** The metrics on this hospital's held-out rows, of the shared model or of its own model after a round (see `isShared`). */
  z.object({
    kind: z.literal('evaluation'),
    round,
    isShared: z.boolean(),
    /** The part of the split that was evaluated. Absent if it was not recorded. */
    split: z.enum(['validation', 'test']).default('validation'),
    ...metricsWithConfusion,
  }),
  /** The code over the members' keys, whenever it or its confirmation has changed. */
  membersViewSchema.extend({ kind: z.literal('members') }),
  z.object({ kind: z.literal('count'), count: countViewSchema }),
  z.object({ kind: z.literal('counts-sent'), topic: z.enum(countTopics), isMasked: z.boolean() }),
  z.object({ kind: z.literal('contributed'), round, examples: z.int().positive(), loss: z.number() }),
  z.object({
    kind: z.literal('published'),
    round,
    hospitals: z.int().positive(),
    loss: z.number(),
    adapterHash: z.string(),
    participation,
  }),
  z.object({
    kind: z.literal('warning'),
    code: warningCodeSchema,
    message: z.string(),
    /** The warning with its arguments, which the app can translate. Without it, the app shows the general text for `code`. */
    note: codedNoteSchema.optional(),
    /** The round in which this hospital's contribution was not counted, if the warning is about that. */
    round: round.optional(),
  }),
  /** The current status, in one sentence. */
  z.object({ kind: z.literal('status'), message: z.string() }),
  /** Says whom the study is waiting for. It is sent during the wait, and not stored. */
  waitNoteSchema.extend({ kind: z.literal('waiting') }),
  /** The study has been paused or resumed, has lost or gained a hospital, or has ended early. */
  z.object({ kind: z.literal('standing'), standing: standingSchema }),
  /** The server has recorded that this hospital left, and has said what the study did with its rows. */
  z.object({ kind: z.literal('left'), participation, standing: standingSchema.optional() }),
  /** The study has finished. `folder` holds the adapter, and is null if the server keeps the model. */
  z.object({
    kind: z.literal('finished'),
    adapterHash: z.string(),
    rounds: round,
    folder: z.string().nullable(),
    participation,
  }),
  /** A computation has begun or advanced. It lasts until the next event of the study (study-progress.ts). This event is not stored. */
  workSchema.extend({ kind: z.literal('working') }),
  /** One step of the local-only training that follows the study for comparison. This event is not stored. */
  z.object({ kind: z.literal('alone-step'), step: z.int().positive(), steps: z.int().positive() }),
  /**
   * The metrics of the study's adapter and of the local-only model on the same test rows. The local-only model is then discarded. `hiding`
   * is present if the study used differential privacy, which the local-only model does not.
   */
  z.object({
    kind: z.literal('compared'),
    together: metricsSchema,
    alone: metricsSchema,
    hiding: wantedPrivacySchema.optional(),
  }),
]);
export type HospitalEvent = z.infer<typeof hospitalEventSchema>;
export type WorkEvent = Extract<HospitalEvent, { kind: 'working' }>;

/** An event with its time. The time is 0 if it was not recorded. */
export const timedEventSchema = z.object({ event: hospitalEventSchema, atMs: z.number() });
export type TimedEvent = z.infer<typeof timedEventSchema>;

/** Receives a hospital's events. At each start, a hospital replays those that it has stored, with their original times. */
export type EventListener = (event: HospitalEvent, atMs: number, isReplayed?: true) => void;

/** The traffic classes. The enclave tags each encrypted message with one, because the relay cannot see the content. */
export const sealedClasses = ['handshake', 'adapters', 'activations', 'counts', 'heartbeats'] as const;
export type SealedClass = (typeof sealedClasses)[number];

export const sealedBytesSchema = z.object({
  handshake: z.int().nonnegative(),
  adapters: z.int().nonnegative(),
  activations: z.int().nonnegative(),
  counts: z.int().nonnegative(),
  heartbeats: z.int().nonnegative(),
});
export type SealedBytes = z.infer<typeof sealedBytesSchema>;
export const noBytes: SealedBytes = { handshake: 0, adapters: 0, activations: 0, counts: 0, heartbeats: 0 };

const bytesSchema = z.custom<Uint8Array>((value) => value instanceof Uint8Array);

/** The messages from the relay to a hospital's enclave process. The relay sees the study's traffic only in encrypted form. */
export const toEnclaveSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('opened'), link: z.int(), clockSkewMs: z.number().nullable() }),
  z.object({ kind: z.literal('arrived'), link: z.int(), bytes: bytesSchema }),
  z.object({ kind: z.literal('sent'), link: z.int(), sequence: z.int() }),
  z.object({ kind: z.literal('closed'), link: z.int(), code: z.string(), message: z.string() }),
  z.object({ kind: z.literal('evidence'), link: z.int(), bytes: bytesSchema }),
  /** The job to carry out. It is sent once, at the start. */
  z.object({ kind: z.literal('begin'), job: z.unknown() }),
  z.object({ kind: z.literal('check-server') }),
  z.object({ kind: z.literal('turn') }),
  z.object({ kind: z.literal('stop') }),
  z.object({ kind: z.literal('order'), order: officeOrderSchema }),
  z.object({ kind: z.literal('data-granted'), sealed: z.string() }),
  /** The reply to `round-wanted` and `disclosing` that lets the process go ahead. */
  z.object({ kind: z.literal('round-permitted') }),
  /** The reply to `sum-wanted`. Without a conflict, the sum is on record. */
  z.object({ kind: z.literal('sum-judged'), conflict: sumConflictSchema.nullable() }),
  /** Refuses the pending request and gives the reason. */
  z.object({ kind: z.literal('data-refused'), failure: wholeFailureSchema }),
  z.object({ kind: z.literal('engine-answered'), call: z.int(), answer: z.unknown() }),
  z.object({ kind: z.literal('engine-failed'), call: z.int(), message: z.string() }),
]);
export type ToEnclave = z.infer<typeof toEnclaveSchema>;

/**
 * The reply of a server-held model to a query: a piece of generated text, or the probability of each label. It may be preceded by `busy`,
 * which says how many other hospitals are being served.
 */
const serverAnswerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('busy'), others: z.int().positive() }),
  /** The query was truncated to this number of tokens. */
  z.object({ kind: z.literal('cut'), tokens: z.int() }),
  z.object({ kind: z.literal('wrote'), text: z.string() }),
  z.object({ kind: z.literal('unfinished'), why: unfinishedSchema }),
  z.object({ kind: z.literal('checked'), checked: checkedResponseSchema }),
  z.object({ kind: z.literal('classified'), classes: z.array(z.object({ label: z.string(), share: z.number() })) }),
]);
export type ServerAnswer = z.infer<typeof serverAnswerSchema>;

export const fromEnclaveSchema = z.discriminatedUnion('kind', [
  /** The reply to a query, for the user who asked. It is not stored. */
  z.object({ kind: z.literal('answered'), answer: serverAnswerSchema }),
  z.object({ kind: z.literal('office'), news: officeNewsSchema }),
  z.object({ kind: z.literal('connect'), link: z.int(), server: z.string() }),
  z.object({
    kind: z.literal('send'),
    link: z.int(),
    sequence: z.int(),
    bytes: bytesSchema,
    use: z.enum(sealedClasses),
  }),
  z.object({ kind: z.literal('close'), link: z.int() }),
  /** Requests this machine's attestation evidence for the handshake on a link, because a confined process cannot reach the TPM. */
  z.object({ kind: z.literal('evidence-wanted'), link: z.int(), reportData: bytesSchema }),
  z.object({ kind: z.literal('turn-wanted') }),
  z.object({ kind: z.literal('turn-over') }),
  /**
   * Requests access to a registered dataset, once at the start. `round-wanted` follows before each round. Only one request may be pending
   * at a time.
   */
  z.object({ kind: z.literal('data-wanted'), publicKey: z.string() }),
  /** Requests the key that seals the study's folder. The response is `data-granted`. */
  z.object({ kind: z.literal('key-wanted'), publicKey: z.string() }),
  /** Asks the keeper of the hospital's identity and known members. The response is `data-granted`. */
  z.object({ kind: z.literal('member-asked'), question: memberQuestionSchema }),
  /** What a consortium's server has for this hospital. The offers are still encrypted. */
  z.object({ kind: z.literal('offers-fetched'), fetched: fetchedOffersSchema }),
  /** Asks for permission to train a round. `learning` is what the round charges to the privacy budget, or null without DP-SGD. */
  z.object({ kind: z.literal('round-wanted'), learning: privacySpendSchema.nullable() }),
  /** Asks whether exact values may be added to a sum. */
  z.object({ kind: z.literal('sum-wanted'), sum: exactSumSchema }),
  /** A request to an engine that the parent process runs. `src-enclave/ml/engine/remote/messages.ts` defines the requests and replies. */
  z.object({ kind: z.literal('engine-asked'), call: z.int(), request: z.unknown() }),
  timedEventSchema.extend({ kind: z.literal('event'), isReplayed: z.literal(true).optional() }),
  z.object({ kind: z.literal('failed'), failure: wholeFailureSchema }),
  /** The bytes handed to the relay so far, sent after each round and at the end. The relay's own count must match. */
  z.object({ kind: z.literal('counted'), sent: sealedBytesSchema }),
  /** Announces disclosures that are about to be sent. The process waits for the reply, which comes once they are in the audit log. */
  z.object({
    kind: z.literal('disclosing'),
    sent: sealedBytesSchema,
    disclosures: z.array(loggedDisclosureSchema).readonly(),
  }),
]);
export type FromEnclave = z.infer<typeof fromEnclaveSchema>;
