// What coordinator and participant say to each other. Data only: names, counts, hashes and adapter values; never code,
// never records. Both sides parse what they receive, every time.

import { z } from 'zod';

import type { NamedTensors } from '../../base/named-tensors.ts';
import { linearQuerySchema } from './linear-sums.ts';
import { memberSchema, stepSumSchema } from './masked-steps.ts';
import { sumAnswerSchema, sumQuestionSchema } from './secure-sum.ts';
import { decodeTensorFrame, encodeTensorFrame, FrameError } from './tensor-frame.ts';

const participantSchema = z.string().min(1).max(128);
const roundSchema = z.int().positive().max(1e6);
/** No server can make one row of a batch all that counts. */
export const labelWeightRange = [1 / 8, 16] as const;
export const maxLabelOffset = 4;
const stepSchema = z.int().positive().max(1e9);
/** At most 1e12, so that the sum over all participants is exact. */
const examplesSchema = z.int().positive().max(1e12);
/** Rows with each label, where hospitals adjust their losses by it. */
const labelsSchema = z
  .array(examplesSchema.or(z.literal(0)))
  .max(1000)
  .optional();
const hashSchema = z.string().regex(/^[0-9a-f]{64}$/);
/** Who sends, and the hash of the terms that it approved. The names are those of format 1. */
const senderShape = { participant: participantSchema, planHash: hashSchema };
export type Sender = { readonly participant: string; readonly planHash: string };

export function senderOf({ id, termsHash }: { readonly id: string; readonly termsHash: string }): Sender {
  return { participant: id, planHash: termsHash };
}

/** Bounded, so that the weighted mean is finite. */
const lossSchema = z.number().min(-1e30).max(1e30);

export const refusalCodeSchema = z.enum([
  'late',
  'duplicate',
  'wrong-round',
  'wrong-plan',
  'malformed',
  'not-finite',
  'unknown-participant',
  'left',
]);
export type RefusalCode = z.infer<typeof refusalCodeSchema>;

export const federationMessageSchema = z.discriminatedUnion('kind', [
  /**
   * Participant → coordinator, at the start and after every reconnection. `rows`: how many
   * it trains on, where hospitals train step by step, and `labels`: how many of them have each label, where the plan asks for it.
   * Under masks, `member` in place of both.
   */
  z.strictObject({
    kind: z.literal('join'),
    ...senderShape,
    rows: examplesSchema.optional(),
    labels: labelsSchema,
    member: memberSchema.optional(),
    /** The key for the sums of the linear stage, if the terms have one. */
    linear: memberSchema.optional(),
  }),
  /**
   * Coordinator → participant: add your part to this sum of the linear stage. The tensors that are named in `repeated` are those of the
   * last such question on this connection; the others travel along.
   */
  z.strictObject({
    kind: z.literal('linear-question'),
    round: roundSchema,
    rounds: roundSchema,
    planHash: hashSchema,
    quorum: z.int().positive(),
    sum: hashSchema,
    members: stepSumSchema.shape.members,
    query: linearQuerySchema,
    repeated: z.array(z.string()),
  }),
  /** Participant → coordinator, with its masked integers. Without them, it declines because the sum could reveal a hospital's part. */
  z.strictObject({ kind: z.literal('linear-answer'), ...senderShape, sum: hashSchema }),
  /**
   * Coordinator → participant: train now, from the adapter that travels along. Without tensors: from the adapter of
   * the `publish` just before on this connection. `deadline` is ISO 8601 UTC; null waits for every participant.
   */
  z.strictObject({
    kind: z.literal('announce'),
    round: roundSchema,
    rounds: roundSchema,
    planHash: hashSchema,
    adapterHash: hashSchema,
    quorum: z.int().positive(),
    deadline: z.iso.datetime().nullable(),
    /** Of all who contributed to the round before. */
    labels: labelsSchema,
  }),
  /** Participant → coordinator, with the adapter after training (values, not differences). `loss`: mean of training. */
  z.strictObject({
    kind: z.literal('contribute'),
    round: roundSchema,
    ...senderShape,
    examples: examplesSchema,
    loss: lossSchema,
    labels: labelsSchema,
  }),
  /** Participant → coordinator, where the server learns sums only: it has trained, and can be asked for its part of the sum. */
  z.strictObject({
    kind: z.literal('trained'),
    round: roundSchema,
    ...senderShape,
  }),
  /** Coordinator → participant, to add up what all have. After an `attempt` that was given up, the next is from the first question on. */
  z.strictObject({
    kind: z.literal('sum-question'),
    round: roundSchema,
    attempt: roundSchema,
    question: sumQuestionSchema,
  }),
  /** Participant → coordinator, where it has masked integers, with these. */
  z.strictObject({
    kind: z.literal('sum-answer'),
    round: roundSchema,
    attempt: roundSchema,
    ...senderShape,
    answer: sumAnswerSchema,
  }),
  /**
   * Coordinator → participant, where hospitals train step by step: answer with the gradient of your batch number `part`, counted
   * from 0 over all passes, at the values that travel along in halves. `step` counts from 1 to `steps` within the round.
   */
  z.strictObject({
    kind: z.literal('step'),
    round: roundSchema,
    rounds: roundSchema,
    step: stepSchema,
    steps: stepSchema,
    /** In earlier rounds, and in later ones as far as is known; for whoever watches. */
    before: z.int().nonnegative(),
    ahead: z.int().nonnegative(),
    planHash: hashSchema,
    part: z.int().nonnegative(),
    batch: z.int().positive().max(1e6),
    /** Of the learning rates of the plan; for whoever watches. */
    rate: z.number().min(0).max(1),
    /** Where the terms have the head fitted first: what a row weighs by its label, and whether this is a step of the head alone. */
    labelWeights: z.array(z.number().min(labelWeightRange[0]).max(labelWeightRange[1])).max(1000).optional(),
    isHeadOnly: z.literal(true).optional(),
    /** After a linear stage: what the loss adds to the logit of each label. */
    labelOffsets: z.array(z.number().min(-maxLabelOffset).max(maxLabelOffset)).max(1000).optional(),
    /** The step after which all began again more gently, because nothing had been learned; absent where they did not. */
    begunAfter: stepSchema.optional(),
    /** Under masks. `part` then counts the steps of all rounds, and `batch` the rows of all hospitals. */
    sum: stepSumSchema.optional(),
    quorum: z.int().positive(),
    deadline: z.iso.datetime().nullable(),
  }),
  /**
   * Participant → coordinator, with the mean gradient of `examples` rows (of their answers' tokens where text is written). `loss` is
   * their mean. Values travel in halves.
   */
  z.strictObject({
    kind: z.literal('gradient'),
    round: roundSchema,
    step: stepSchema,
    ...senderShape,
    examples: examplesSchema,
    loss: lossSchema,
  }),
  /**
   * Participant → coordinator, with its masked integers for the sum of this name. Without them: under noise, it has answered a step of this
   * number already.
   */
  z.strictObject({ kind: z.literal('masked-gradient'), ...senderShape, sum: hashSchema }),
  /** Coordinator → participant, before the `publish` of a round of steps: what was counted from it in this round. */
  z.strictObject({ kind: z.literal('counted'), round: roundSchema, examples: examplesSchema, loss: lossSchema }),
  /** Coordinator → participant: the round is complete, with its adapter. `hospitals`: how many contributed. */
  z.strictObject({
    kind: z.literal('publish'),
    round: roundSchema,
    adapterHash: hashSchema,
    hospitals: z.int().positive(),
    /** 0: nobody told. */
    examples: z.int().nonnegative(),
    loss: lossSchema,
  }),
  /** Coordinator → participant: the last message was not taken; `reason` is a sentence for a person. */
  z.strictObject({
    kind: z.literal('refuse'),
    round: roundSchema,
    participant: participantSchema,
    code: refusalCodeSchema,
    reason: z.string().min(1).max(1000),
  }),
  /** Coordinator → participant, after the last `publish`. */
  z.strictObject({ kind: z.literal('finished'), rounds: roundSchema }),
  /** Participant → coordinator: nothing more comes from here, and what the open round has of it is not used. */
  z.strictObject({ kind: z.literal('leave'), ...senderShape }),
  /**
   * Participant → coordinator, once it is told that the run is finished, and back: everything that was said before has been answered,
   * the refusal of its last contribution too.
   */
  z.strictObject({ kind: z.literal('farewell'), ...senderShape }),
  /** Coordinator → participant: what the study office has changed. `until` is ISO 8601 UTC. */
  z.strictObject({
    kind: z.literal('notice'),
    what: z.enum(['paused', 'resumed', 'deadline', 'ended']),
    until: z.iso.datetime().nullable(),
  }),
  /** Coordinator → participant: it has left, durably. */
  z.strictObject({ kind: z.literal('left') }),
  /** Coordinator → participant: others have left, so that fewer remain than the plan asks for. Nothing more is combined. */
  z.strictObject({
    kind: z.literal('too-few'),
    round: roundSchema,
    remaining: z.int().nonnegative(),
    quorum: z.int().positive(),
  }),
]);
export type FederationMessage = z.infer<typeof federationMessageSchema>;

/** Peers that speak suite 1 of the channel know nothing of these. */
export const laterMessages: ReadonlySet<FederationMessage['kind']> = new Set(['farewell', 'notice']);
export type FederationFrame = { readonly message: FederationMessage; readonly tensors: NamedTensors | null };

const tensorRule: Record<FederationMessage['kind'], 'required' | 'optional' | 'none'> = {
  join: 'none',
  'linear-question': 'optional',
  'linear-answer': 'optional',
  announce: 'optional',
  contribute: 'required',
  trained: 'none',
  'sum-question': 'none',
  'sum-answer': 'optional',
  step: 'required',
  gradient: 'required',
  'masked-gradient': 'optional',
  counted: 'none',
  publish: 'required',
  refuse: 'none',
  finished: 'none',
  leave: 'none',
  farewell: 'none',
  notice: 'none',
  left: 'none',
  'too-few': 'none',
};

/** As mixed precision has it: the optimiser keeps all digits of what it adds up, a single step needs eleven of them. */
const travelsInHalves: ReadonlySet<FederationMessage['kind']> = new Set(['step', 'gradient']);

/**
 * The bytes of one message; their length is what travels. Throws FrameError when the message or its tensors break the
 * protocol: the caller's mistake, found before it is sent.
 */
export function encodeFrame(message: FederationMessage, tensors: NamedTensors | null): Uint8Array {
  return encodeTensorFrame(...checked(message, tensors), travelsInHalves.has(message.kind));
}

/** Throws FrameError, and nothing else, for bytes that are no message of this protocol. Values may be non-finite. */
export function decodeFrame(bytes: Uint8Array): FederationFrame {
  const frame = decodeTensorFrame(bytes);
  const [message, tensors] = checked(frame.message, frame.tensors);
  return { message, tensors };
}

function checked(unchecked: unknown, tensors: NamedTensors | null): [FederationMessage, NamedTensors | null] {
  const parsed = federationMessageSchema.safeParse(unchecked);
  if (!parsed.success) throw new FrameError('message-invalid', 'the message does not follow the federation protocol');
  const rule = tensorRule[parsed.data.kind];
  if (rule === 'required' && tensors === null)
    throw new FrameError('tensors-missing', `a ${parsed.data.kind} message lacks its tensors`);
  if (rule === 'none' && tensors !== null)
    throw new FrameError('tensors-unexpected', `a ${parsed.data.kind} message has tensors`);
  return [parsed.data, tensors];
}
