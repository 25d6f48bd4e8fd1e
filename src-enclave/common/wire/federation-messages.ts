// The messages between the coordinator and its participants. They carry only names, counts, hashes and adapter values, never code or
// records. Both sides validate every message that they receive.

import { z } from 'zod';

import type { NamedTensors } from '../base/named-tensors.ts';
import { keyMessageSchema } from './key-messages.ts';
import { linearQuerySchema } from './linear-sums.ts';
import { memberSchema, narrowingSchema, stepSumSchema } from './masked-steps.ts';
import { sumAnswerSchema, sumQuestionSchema } from './secure-sum.ts';
import {
  decodeTensorFrame,
  encodeQuantisedFrame,
  encodeTensorFrame,
  FrameError,
  readFrameHeader,
} from './tensor-frame.ts';
import { maxLabels } from '../schemas/tasks/max-labels.ts';

const participantSchema = z.string().min(1).max(128);
const roundSchema = z.int().positive().max(1e6);
/** The allowed range of label weights. It stops a server from making a single row dominate a batch's gradient. */
export const labelWeightRange = [1 / 8, 16] as const;
export const maxLabelOffset = 4;
const stepSchema = z.int().positive().max(1e9);
/** A number of examples. It is at most 1e12, so that the sum over all participants is exact. */
const examplesSchema = z.int().positive().max(1e12);
/** The number of rows with each label, sent if hospitals adjust their losses for the label distribution. */
const labelsSchema = z
  .array(examplesSchema.or(z.literal(0)))
  .max(maxLabels)
  .optional();
const hashSchema = z.string().regex(/^[0-9a-f]{64}$/);
/** The sender, and the hash of the terms that it approved. The field names are those of wire format 1. */
const senderShape = { participant: participantSchema, planHash: hashSchema };
export type Sender = { readonly participant: string; readonly planHash: string };

export function senderOf({ id, termsHash }: { readonly id: string; readonly termsHash: string }): Sender {
  return { participant: id, planHash: termsHash };
}

/** A loss. It is bounded so that the weighted mean stays finite. */
const lossSchema = z.number().min(-1e30).max(1e30);

/** Set if the adapter's large tensors are quantised. A hospital quantises its plain gradient if the request's weights were. */
const quantisedShape = { isQuantised: z.literal(true).optional() };

const tuningShape = {
  /** After a linear stage: set if a step reads only the key passages of long texts. */
  readsKeyPassages: z.literal(true).optional(),
  /** After a linear stage: the offset that the loss adds to each label's logit. */
  labelOffsets: z.array(z.number().min(-maxLabelOffset).max(maxLabelOffset)).max(maxLabels).optional(),
};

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
   * Participant → coordinator, at the start and after every reconnection. In synchronous training, `rows` is its number of training rows
   * and, if the plan requires them, `labels` are its label counts. With secure aggregation, `member` replaces both.
   */
  z.strictObject({
    kind: z.literal('join'),
    ...senderShape,
    rows: examplesSchema.optional(),
    labels: labelsSchema,
    member: memberSchema.optional(),
    /** The hospital's public key for secure aggregation in the linear stage, if the terms have such a stage. */
    linear: memberSchema.optional(),
  }),
  /**
   * Coordinator → participant: requests its part of a sum of the linear stage. The tensors named in `repeated` are reused from the previous
   * such request on this connection, and the others are attached.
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
    narrowing: narrowingSchema.optional(),
  }),
  /**
   * Participant → coordinator: the reply to a `linear-question`, with masked integers attached. Without them, the participant declines
   * because the sum could reveal a hospital's contribution.
   */
  z.strictObject({ kind: z.literal('linear-answer'), ...senderShape, sum: hashSchema }),
  /**
   * Coordinator → participant: train this round, starting from the attached adapter or, if none is attached, from that of the preceding
   * `publish` on this connection. `deadline` is ISO 8601 UTC, or null to wait for every participant.
   */
  z.strictObject({
    kind: z.literal('announce'),
    round: roundSchema,
    rounds: roundSchema,
    planHash: hashSchema,
    adapterHash: hashSchema,
    quorum: z.int().positive(),
    deadline: z.iso.datetime().nullable(),
    /** The total label counts of the previous round's contributors. */
    labels: labelsSchema,
    /** Present once the linear stage has been fitted. `hasRandomHead` is true if its head had learned nothing and was not used. */
    afterLinear: z.strictObject({ ...tuningShape, hasRandomHead: z.boolean() }).optional(),
  }),
  /** Participant → coordinator, with the trained adapter attached (its values, not the update). `loss` is the mean training loss. */
  z.strictObject({
    kind: z.literal('contribute'),
    round: roundSchema,
    ...senderShape,
    examples: examplesSchema,
    loss: lossSchema,
    labels: labelsSchema,
  }),
  /** Participant → coordinator, with secure aggregation: it has finished training and can be asked for its part of the sum. */
  z.strictObject({
    kind: z.literal('trained'),
    round: roundSchema,
    ...senderShape,
  }),
  /**
   * Coordinator → participant: a request of the secure aggregation protocol. After an abandoned `attempt`, the next starts from the first
   * request.
   */
  z.strictObject({
    kind: z.literal('sum-question'),
    round: roundSchema,
    attempt: roundSchema,
    question: sumQuestionSchema,
  }),
  /** Participant → coordinator: the reply to a `sum-question`, with masked integers attached if it has any. */
  z.strictObject({
    kind: z.literal('sum-answer'),
    round: roundSchema,
    attempt: roundSchema,
    ...senderShape,
    answer: sumAnswerSchema,
  }),
  /**
   * Coordinator → participant, in synchronous training: requests the gradient of batch number `part` (counted from 0 over all passes) at
   * the attached parameters. `step` counts from 1 to `steps` within the round.
   */
  z.strictObject({
    kind: z.literal('step'),
    round: roundSchema,
    rounds: roundSchema,
    step: stepSchema,
    steps: stepSchema,
    /** The numbers of steps in earlier rounds and, as far as known, in later rounds. They are only for displaying progress. */
    before: z.int().nonnegative(),
    ahead: z.int().nonnegative(),
    planHash: hashSchema,
    part: z.int().nonnegative(),
    batch: z.int().positive().max(1e6),
    /** The current factor of the plan's learning rates, which merged steps can raise above 1. It is only for display. */
    rate: z.number().min(0).max(2),
    /** If the terms fit the head first: the weight of a row with each label, and whether this step trains only the head. */
    labelWeights: z.array(z.number().min(labelWeightRange[0]).max(labelWeightRange[1])).max(maxLabels).optional(),
    isHeadOnly: z.literal(true).optional(),
    ...quantisedShape,
    ...tuningShape,
    /** The step after which training restarted with lower learning rates because nothing was learned. Absent without a restart. */
    begunAfter: stepSchema.optional(),
    /** Present with secure aggregation. `part` then counts the steps of all rounds, and `batch` the rows of all hospitals. */
    sum: stepSumSchema.optional(),
    quorum: z.int().positive(),
    deadline: z.iso.datetime().nullable(),
  }),
  /**
   * Participant → coordinator, with the mean gradient of `examples` rows attached. For text generation the mean is over the
   * tokens of their responses. `loss` is the corresponding mean loss.
   */
  z.strictObject({
    kind: z.literal('gradient'),
    round: roundSchema,
    step: stepSchema,
    ...quantisedShape,
    ...senderShape,
    examples: examplesSchema,
    loss: lossSchema,
  }),
  /**
   * Participant → coordinator, with its masked integers for the sum identified by `sum`. It attaches none if it uses DP-SGD and has already
   * answered a step with this number.
   */
  z.strictObject({ kind: z.literal('masked-gradient'), ...senderShape, sum: hashSchema }),
  /** Coordinator → participant, before `publish` in synchronous training: what was counted from this participant in the round. */
  z.strictObject({ kind: z.literal('counted'), round: roundSchema, examples: examplesSchema, loss: lossSchema }),
  /** Coordinator → participant: the round is complete, and its adapter is attached. `hospitals` is the number of contributors. */
  z.strictObject({
    kind: z.literal('publish'),
    round: roundSchema,
    adapterHash: hashSchema,
    hospitals: z.int().positive(),
    /** The total number of examples, or 0 if the hospitals did not disclose it. */
    examples: z.int().nonnegative(),
    loss: lossSchema,
  }),
  /** Coordinator → participant: its last message was rejected. `reason` is a sentence for the user. */
  z.strictObject({
    kind: z.literal('refuse'),
    round: roundSchema,
    participant: participantSchema,
    code: refusalCodeSchema,
    reason: z.string().min(1).max(1000),
  }),
  /** Coordinator → participant, after the last `publish`: training is finished. */
  z.strictObject({ kind: z.literal('finished'), rounds: roundSchema }),
  /** Participant → coordinator: it leaves the study, and its contribution to the current round must not be used. */
  z.strictObject({ kind: z.literal('leave'), ...senderShape }),
  /**
   * Participant → coordinator, after `finished`. The coordinator echoes it to confirm that all earlier messages have been answered,
   * including any refusal of the last contribution.
   */
  z.strictObject({ kind: z.literal('farewell'), ...senderShape }),
  /** Coordinator → participant: reports a change that the study office made. `until` is ISO 8601 UTC. */
  z.strictObject({
    kind: z.literal('notice'),
    what: z.enum(['paused', 'resumed', 'deadline', 'ended']),
    until: z.iso.datetime().nullable(),
  }),
  /** Coordinator → participant: confirms that the participant's departure has been durably recorded. */
  z.strictObject({ kind: z.literal('left') }),
  /** Coordinator → participant: so many hospitals have left that fewer remain than the plan requires. Nothing more is aggregated. */
  z.strictObject({
    kind: z.literal('too-few'),
    round: roundSchema,
    remaining: z.int().nonnegative(),
    quorum: z.int().positive(),
  }),
  ...keyMessageSchema.options,
]);
export type FederationMessage = z.infer<typeof federationMessageSchema>;

/** The message kinds that need a lasting connection, and so are not sent through Flower. */
export const liveMessages: ReadonlySet<FederationMessage['kind']> = new Set(['farewell', 'notice']);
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
  'own-key': 'none',
  'member-keys': 'none',
  'secret-boxes': 'none',
};

/**
 * The messages whose tensors are sent as float16. As in mixed-precision training, the optimiser accumulates in full precision, while a
 * single step needs only 11 significant bits.
 */
const float16Messages: ReadonlySet<FederationMessage['kind']> = new Set(['step', 'gradient']);

/**
 * Encodes a message as the exact bytes that are sent.
 * @throws FrameError if the message or its tensors violate the protocol, which is a bug in the caller that is caught before sending.
 */
export function encodeFrame(message: FederationMessage, tensors: NamedTensors | null): Uint8Array {
  const [valid] = checked(message, tensors);
  if ('isQuantised' in valid && valid.isQuantised && tensors) return encodeQuantisedFrame(valid, tensors, valid.step);
  return encodeTensorFrame(valid, tensors, float16Messages.has(message.kind));
}

/** Decodes a frame, whose values may be non-finite. Throws only FrameError, if the bytes are not a valid message of this protocol. */
export function decodeFrame(bytes: Uint8Array): FederationFrame {
  const frame = decodeTensorFrame(bytes);
  const [message, tensors] = checked(frame.message, frame.tensors);
  return { message, tensors };
}

/** Reads a frame's message without its values. Returns undefined if the frame holds no message of this protocol. */
export const messageIn = (frame: Uint8Array): FederationMessage | undefined =>
  federationMessageSchema.safeParse(readFrameHeader(frame)?.message).data;

function checked(unchecked: unknown, tensors: NamedTensors | null): [FederationMessage, NamedTensors | null] {
  const parsed = federationMessageSchema.safeParse(unchecked);
  if (!parsed.success) throw new FrameError('message-invalid', 'the message does not follow the federation protocol');
  const rule = tensorRule[parsed.data.kind];
  if (rule === 'required' && tensors === null)
    throw new FrameError('tensors-missing', `a ${parsed.data.kind} message is missing its tensors`);
  if (rule === 'none' && tensors !== null)
    throw new FrameError('tensors-unexpected', `a ${parsed.data.kind} message must not contain tensors`);
  return [parsed.data, tensors];
}
