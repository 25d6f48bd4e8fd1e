// What hospital and server say to each other when a model is split: the hidden states behind the cut go up once, sealed in parts
// (storage/sealed-records.ts) that travel as they are; trained adapters come down. Both directions are frames
// (tensor-frame.ts), except for the parts.

import { z } from 'zod';
import type { NamedTensors } from '../../base/named-tensors.ts';
import { metricsWithConfusion } from '../results/run-events.ts';
import { decodeTensorFrame, encodeTensorFrame, FrameError } from './tensor-frame.ts';

const hash = z.string().regex(/^[0-9a-f]{64}$/);
const round = z.int().positive().max(1e6);

/** What the later layers need of a text besides its hidden states; never its words. */
export const cutTextSchema = z
  .strictObject({
    tokens: z
      .int()
      .positive()
      .max(1 << 20),
    label: z.int().min(-1),
    /** The tokens of the answer, which end the text; none for classification. */
    answer: z.array(z.int().nonnegative()),
    /** Where it may have several. */
    labels: z.array(z.int().nonnegative()).max(1000).optional(),
    /** Of spans: the tag of each token, −1 where it has none. */
    tags: z.array(z.int().min(-1)).optional(),
    /** Of a text in several windows: the tokens of each. */
    windows: z.array(z.int().positive()).min(2).optional(),
    /** Under DP-SGD: texts of one sender with the same number are one person's. */
    person: z.int().nonnegative().optional(),
  })
  .refine(({ tokens, windows = [tokens] }) => windows.reduce((sum, length) => sum + length, 0) === tokens)
  .refine(({ tokens, tags }) => tags === undefined || tags.length === tokens)
  .refine(({ tokens, answer }) => answer.length <= tokens);
export type CutText = z.infer<typeof cutTextSchema>;

const most = 64;

/** An offer with this key, which is all zeros, opens nothing. It makes the server delete the hospital's hidden states. */
export const noStatesKey = `${'A'.repeat(43)}=`;

export const splitMessageSchema = z.discriminatedUnion('kind', [
  /** Hospital → server: what it has. The server keeps the key in memory alone. */
  z.strictObject({
    kind: z.literal('offer'),
    planHash: hash,
    /** Opens this hospital's parts; 32 bytes. */
    key: z.base64().length(44),
    /** Names of the parts, which are keyed hashes of their bytes, in order. */
    parts: z.array(hash).min(1).max(60_000),
  }),
  /** Server → hospital: these parts are not there yet, by their place in the offer. */
  z.strictObject({ kind: z.literal('want'), parts: z.array(z.int().nonnegative()).max(60_000) }),
  /** Hospital → server: delete what came from here, and train with it no more. */
  z.strictObject({ kind: z.literal('withdraw') }),
  /** Server → hospital: nothing of this hospital is there any more. */
  z.strictObject({ kind: z.literal('withdrawn') }),
  /** Server → hospital: an optimiser step of the later layers. */
  z.strictObject({
    kind: z.literal('step'),
    round,
    step: z.int().positive(),
    steps: z.int().positive(),
    loss: z.number(),
    learningRate: z.number(),
    gradientNorm: z.number(),
    tokens: z.int().nonnegative(),
    seconds: z.number().nonnegative(),
  }),
  /** Server → hospital: the training cannot go on; a sentence for a person. */
  z.strictObject({ kind: z.literal('failed'), reason: z.string().min(1).max(1000) }),
  /**
   * Server → hospital: a round is complete; with the adapter, unless the server keeps the model. After the last one the study is
   * finished. `evaluation` is on the held-out rows of all hospitals, where they sent any.
   */
  z.strictObject({
    kind: z.literal('result'),
    round,
    rounds: round,
    adapterHash: hash,
    hospitals: z.array(z.string().max(63)).min(1).max(10_000),
    loss: z.number(),
    evaluation: z.strictObject(metricsWithConfusion).nullable(),
  }),
  /** Hospital → server that keeps the model, with `hidden` [tokens, width]: what it makes of whole texts. */
  z.strictObject({ kind: z.literal('predict'), texts: z.array(cutTextSchema).min(1).max(most) }),
  /** Server → hospital that has just asked: so many others are being answered too, and answers take turns. */
  z.strictObject({ kind: z.literal('busy'), others: z.int().positive() }),
  /** Server → hospital, with `logits` and `rowLosses`: the answer to a `predict`. */
  z.strictObject({ kind: z.literal('predicted') }),
  /** Hospital → server that keeps the model, with `hidden` of padded prompts: how these go on. */
  z.strictObject({
    kind: z.literal('write'),
    prompts: z.array(z.int().positive().max(8192)).min(1).max(most),
    maxNewTokens: z.int().positive().max(8192),
    batch: z.int().positive().max(most),
    promptTokens: z.int().positive().max(8192),
    stopIds: z.array(z.int().nonnegative()).max(most),
    sampling: z.strictObject({ temperature: z.number().min(0), topP: z.number().positive().max(1) }),
    seed: z.int().nonnegative(),
  }),
  /** Hospital → server, with `hidden` of the tokens that were chosen last. */
  z.strictObject({ kind: z.literal('go-on') }),
  /** Server → hospital: the next token of each, null for one that has ended; null when all have. */
  z.strictObject({ kind: z.literal('next'), tokens: z.array(z.int().nonnegative().nullable()).max(most).nullable() }),
]);
export type SplitMessage = z.infer<typeof splitMessageSchema>;
export type SplitQuestion = Extract<SplitMessage, { kind: 'predict' | 'write' | 'go-on' }>;

/** A result may have them. */
const withTensors: ReadonlySet<SplitMessage['kind']> = new Set(['predict', 'predicted', 'write', 'go-on']);

export function encodeSplitMessage(message: SplitMessage, tensors: NamedTensors | null = null): Uint8Array {
  return encodeTensorFrame(message, tensors);
}

/** @throws FrameError for bytes that are no message of this protocol. */
export function decodeSplitMessage(bytes: Uint8Array): {
  readonly message: SplitMessage;
  readonly tensors: NamedTensors | null;
} {
  const { message, tensors } = decodeTensorFrame(bytes);
  const parsed = splitMessageSchema.safeParse(message);
  if (!parsed.success)
    throw new FrameError('message-invalid', 'the message does not follow the protocol of split studies');
  if (parsed.data.kind !== 'result' && withTensors.has(parsed.data.kind) !== (tensors !== null))
    throw new FrameError('tensors-unexpected', `a ${parsed.data.kind} message with the wrong tensors`);
  return { message: parsed.data, tensors };
}
