// What a hospital's node says while it takes part in a study, to whoever started it: counts, verdicts and metrics; never
// records, keys or adapter values.

import { z } from 'zod';
import { loggedDisclosureSchema } from './disclosures.ts';
import { officeNewsSchema, officeOrderSchema } from './office.ts';
import { metricsSchema, metricsWithConfusion, statesSchema, stepNumbers } from '../results/run-events.ts';
import { learningSchema, wantedPrivacySchema } from '../dp/dp-plan.ts';
import { waitNoteSchema } from './study.ts';
import { countTopics } from './count-terms.ts';
import { countViewSchema } from './counts.ts';

const round = z.int().positive();

export const serverProofSchema = z.object({
  kind: z.string(),
  class: z.string(),
  facts: z.record(z.string(), z.unknown()),
  validUntilMs: z.number().nullable(),
  checks: z.array(z.object({ id: z.string(), verdict: z.string() })),
});
export type ServerProof = z.infer<typeof serverProofSchema>;

export const hospitalEventSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('connecting'), server: z.string() }),
  z.object({ kind: z.literal('verified'), proof: serverProofSchema, isAgain: z.boolean() }),
  /** The server's evidence was not accepted, and why; nothing was sent. */
  z.object({ kind: z.literal('refused'), code: z.string(), checks: serverProofSchema.shape.checks }),
  z.object({
    kind: z.literal('offline'),
    code: z.string(),
    message: z.string(),
    sinceMs: z.number(),
    retryInMs: z.number(),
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
    /** In earlier and later rounds, where these may have other numbers of steps. */
    before: z.int().nonnegative().optional(),
    ahead: z.int().nonnegative().optional(),
    /** In steps of all hospitals, without noise: the share of this hospital's rows that its gradient is of. */
    passes: z.number().nonnegative().optional(),
    ...stepNumbers,
  }),
  /** In a split study: how many parts of this hospital's hidden states are computed, or have arrived at the server. */
  z.object({
    kind: z.literal('states'),
    doing: z.enum(['compute', 'send']),
    done: z.int().nonnegative(),
    parts: z.int().positive(),
    /** Of all parts: those that are done, in this process and in earlier ones. */
    ...statesSchema.shape,
  }),
  /** In a split study: an optimiser step of the server, on the hidden states of all hospitals. */
  z.object({
    kind: z.literal('server-step'),
    round,
    step: z.int().positive(),
    steps: z.int().positive(),
    ...stepNumbers,
  }),
  /** The model after this hospital's own part of a round, on some of its held-out rows. */
  z.object({
    kind: z.literal('evaluation'),
    round,
    isShared: z.boolean(),
    /** On which of its held-out rows; those of an older version do not say. */
    split: z.enum(['validation', 'test']).default('validation'),
    ...metricsWithConfusion,
  }),
  z.object({ kind: z.literal('count'), count: countViewSchema }),
  z.object({ kind: z.literal('counts-sent'), topic: z.enum(countTopics), isMasked: z.boolean() }),
  z.object({ kind: z.literal('contributed'), round, examples: z.int().positive(), loss: z.number() }),
  z.object({
    kind: z.literal('published'),
    round,
    hospitals: z.int().positive(),
    loss: z.number(),
    adapterHash: z.string(),
  }),
  z.object({
    kind: z.literal('warning'),
    code: z.string(),
    message: z.string(),
    /** Whose contribution did not count. */
    round: round.optional(),
  }),
  /** Where things stand, in one truthful sentence. */
  z.object({ kind: z.literal('status'), message: z.string() }),
  /** For whom. Told while it lasts, and not kept. */
  waitNoteSchema.extend({ kind: z.literal('waiting') }),
  z.object({ kind: z.literal('left') }),
  /** `folder` has the adapter; null: the server keeps the model. */
  z.object({ kind: z.literal('finished'), adapterHash: z.string(), rounds: round, folder: z.string().nullable() }),
  /** After the study: a step of the same training on this hospital's rows alone. Told while it happens, and not kept. */
  z.object({ kind: z.literal('alone-step'), step: z.int().positive(), steps: z.int().positive() }),
  /** What that training gave, beside the study's adapter on the same test rows. Its model is thrown away. */
  /** `hiding`: noise hid people in the study, and none in the model of this hospital alone. Absent where there was none. */
  z.object({
    kind: z.literal('compared'),
    together: metricsSchema,
    alone: metricsSchema,
    hiding: wantedPrivacySchema.optional(),
  }),
]);
export type HospitalEvent = z.infer<typeof hospitalEventSchema>;

/** An event with when it happened; those of an older version have no time. */
export const timedEventSchema = z.object({ event: hospitalEventSchema, atMs: z.number() });
export type TimedEvent = z.infer<typeof timedEventSchema>;

/** What bytes are for, as the enclave says of each message that it has sealed: the relay cannot see it. */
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

/** Between a hospital's enclave process and its relay: the relay sees sealed messages and nothing else. */
export const toEnclaveSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('opened'), link: z.int(), clockSkewMs: z.number().nullable() }),
  z.object({ kind: z.literal('arrived'), link: z.int(), bytes: bytesSchema }),
  z.object({ kind: z.literal('sent'), link: z.int(), sequence: z.int() }),
  z.object({ kind: z.literal('closed'), link: z.int(), code: z.string(), message: z.string() }),
  z.object({ kind: z.literal('evidence'), link: z.int(), bytes: bytesSchema }),
  /** What to do, once, at the start. */
  z.object({ kind: z.literal('begin'), job: z.unknown() }),
  z.object({ kind: z.literal('check-server') }),
  z.object({ kind: z.literal('turn') }),
  z.object({ kind: z.literal('stop') }),
  z.object({ kind: z.literal('order'), order: officeOrderSchema }),
  z.object({ kind: z.literal('data-granted'), sealed: z.string() }),
  /** The answer to `round-wanted` and `disclosing`: the process may go ahead. */
  z.object({ kind: z.literal('round-permitted') }),
  /** The answer to any question: no, and why. */
  z.object({ kind: z.literal('data-refused'), code: z.string(), message: z.string() }),
  z.object({ kind: z.literal('engine-answered'), call: z.int(), answer: z.unknown() }),
  z.object({ kind: z.literal('engine-failed'), call: z.int(), message: z.string() }),
]);
export type ToEnclave = z.infer<typeof toEnclaveSchema>;

/**
 * What the model that a server keeps said to a question: a piece of text, or how likely each answer is. Before that, perhaps, that
 * so many other hospitals are being answered too.
 */
const serverAnswerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('busy'), others: z.int().positive() }),
  /** Only so many tokens of the question were read. */
  z.object({ kind: z.literal('cut'), tokens: z.int() }),
  z.object({ kind: z.literal('wrote'), text: z.string() }),
  z.object({ kind: z.literal('classified'), classes: z.array(z.object({ label: z.string(), share: z.number() })) }),
]);
export type ServerAnswer = z.infer<typeof serverAnswerSchema>;

export const fromEnclaveSchema = z.discriminatedUnion('kind', [
  /** For whoever asked; it is kept nowhere. */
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
  /** Of this machine, for the handshake on that link: a confined process reaches no TPM. */
  z.object({ kind: z.literal('evidence-wanted'), link: z.int(), reportData: bytesSchema }),
  z.object({ kind: z.literal('turn-wanted') }),
  z.object({ kind: z.literal('turn-over') }),
  /** Of a registered dataset: asked once at the start, and before each round. One question at a time. */
  z.object({ kind: z.literal('data-wanted'), publicKey: z.string() }),
  /** `learning`: what the round takes of people; null where no noise hides them. */
  z.object({ kind: z.literal('round-wanted'), learning: learningSchema.nullable() }),
  /** Of a lent engine: `src-enclave/engine/remote/messages.ts` says what is asked and answered. */
  z.object({ kind: z.literal('engine-asked'), call: z.int(), request: z.unknown() }),
  z.object({ kind: z.literal('event'), event: hospitalEventSchema, atMs: z.number() }),
  z.object({ kind: z.literal('failed'), code: z.string(), message: z.string() }),
  /** What it has handed to the relay so far, after each round and at the end: the relay's own count must be the same. */
  z.object({ kind: z.literal('counted'), sent: sealedBytesSchema }),
  /** These disclosures are about to be sent. It is a question: the process waits until they are in the audit log. */
  z.object({
    kind: z.literal('disclosing'),
    sent: sealedBytesSchema,
    disclosures: z.array(loggedDisclosureSchema).readonly(),
  }),
]);
export type FromEnclave = z.infer<typeof fromEnclaveSchema>;
