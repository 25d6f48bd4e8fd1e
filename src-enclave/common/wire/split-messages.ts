// The messages between a hospital and the server of a split study. The hospital uploads its hidden states at the cut once, as encrypted
// parts (storage/sealed-records.ts), and receives trained adapters. The parts are sent as they are stored; all other messages are tensor
// frames (tensor-frame.ts).

import { z } from 'zod';
import type { NamedTensors } from '../base/named-tensors.ts';
import { sumBy } from '../base/sums.ts';
import { metricsWithConfusion, splitSchedule } from '../schemas/results/run-events.ts';
import { decodeTensorFrame, encodeTensorFrame, FrameError } from './tensor-frame.ts';
import { maxLabels } from '../schemas/tasks/max-labels.ts';

const hash = z.string().regex(/^[0-9a-f]{64}$/);
/** The number of parts in which a hospital can send its hidden states. */
export const maxStateParts = 60_000;

const round = z.int().positive().max(1e6);

/** True if the ranges are in order, do not overlap, lie within `tokens` and together cover `covered` tokens. */
function areSpansOf(spans: readonly (readonly [number, number])[], covered: number, tokens: number): boolean {
  const bounds = [...spans.flat(), tokens];
  return (
    bounds.every((bound, at) => bound >= (bounds[at - 1] ?? 0)) &&
    sumBy(spans, ([start, end]) => end - start) === covered
  );
}

/** What the server's layers need to know about a text besides its hidden states. It never includes the input's tokens. */
export const cutTextSchema = z
  .strictObject({
    tokens: z
      .int()
      .positive()
      .max(1 << 20),
    label: z.int().min(-1),
    /** The token ids of the target response, which ends the text unless there are `spans`. Empty for classification. */
    answer: z.array(z.int().nonnegative()),
    /** For a conversation: the token range [start, end) of each response, in order. `answer` then holds the tokens of all of them. */
    spans: z
      .array(z.tuple([z.int().positive(), z.int().positive()]).readonly())
      .min(1)
      .optional(),
    /** For a summary: positions in the response, each followed by the tokens that would make it false there. */
    corruptions: z.array(z.tuple([z.int().positive()], z.int().nonnegative()).readonly()).optional(),
    /** The label indices, for a multi-label task. */
    labels: z.array(z.int().nonnegative()).max(maxLabels).optional(),
    /** For entity recognition: the tag of each token, −1 if it has none, or −2 if it separates two list items or paragraphs. */
    tags: z.array(z.int().min(-2)).optional(),
    /** The number of tokens in each window, if the text spans several windows. */
    windows: z.array(z.int().positive()).min(2).optional(),
    /** With DP-SGD or a linear stage: texts from one sender that have the same number belong to the same person. */
    person: z.int().nonnegative().optional(),
    /** With a linear stage: which of its five cross-validation folds a training text is in. */
    fold: z.int().min(0).max(4).optional(),
    /** With word features: for the text, or each text of a pair, its sorted words in each of the three scopes, and its keywords (a `WordBag`). */
    words: z.array(z.array(z.string()).min(3).max(4).readonly()).min(1).max(2).optional(),
  })
  .refine(({ tokens, windows = [tokens] }) => windows.reduce((sum, length) => sum + length, 0) === tokens)
  .refine(({ tokens, tags }) => tags === undefined || tags.length === tokens)
  .refine(({ tokens, answer }) => answer.length <= tokens)
  .refine(({ tokens, answer, spans }) => spans === undefined || areSpansOf(spans, answer.length, tokens));
export type CutText = z.infer<typeof cutTextSchema>;

const maxBatchSize = 64;

/** An all-zero key that decrypts nothing. An offer with this key makes the server delete the hospital's hidden states. */
export const noStatesKey = `${'A'.repeat(43)}=`;

export const splitMessageSchema = z.discriminatedUnion('kind', [
  /** Hospital → server: lists the hospital's parts. The server keeps the key in memory only. */
  z.strictObject({
    kind: z.literal('offer'),
    planHash: hash,
    /** The 32-byte key that decrypts this hospital's parts. */
    key: z.base64().length(44),
    /** The names of the parts, in order. Each name is a keyed hash of the part's bytes. */
    parts: z.array(hash).min(1).max(maxStateParts),
  }),
  /** Server → hospital: requests the parts that are still missing, by their index in the offer. */
  z.strictObject({ kind: z.literal('want'), parts: z.array(z.int().nonnegative()).max(maxStateParts) }),
  /** Hospital → server: delete this hospital's hidden states and stop training on them. */
  z.strictObject({ kind: z.literal('withdraw') }),
  /** Server → hospital: confirms that this hospital's hidden states have been deleted. */
  z.strictObject({ kind: z.literal('withdrawn') }),
  /** Server → hospital: reports an optimiser step on the server's layers. */
  z.strictObject({
    kind: z.literal('step'),
    round,
    step: z.int().positive(),
    steps: z.int().positive(),
    ...splitSchedule,
    /** Set in the first step after a restart with lower learning rates, which only terms with `tuningPolicy` allow. */
    isRestart: z.literal(true).optional(),
    loss: z.number(),
    learningRate: z.number(),
    gradientNorm: z.number(),
    tokens: z.int().nonnegative(),
    seconds: z.number().nonnegative(),
  }),
  /** Server → hospital: training cannot continue. `reason` is a sentence for the user. */
  z.strictObject({ kind: z.literal('failed'), reason: z.string().min(1).max(1000) }),
  /**
   * Server → hospital: a round is complete, and its adapter is attached unless the server keeps the model. The study is finished after the
   * last round. `evaluation` covers the held-out rows of all hospitals, if they sent any.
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
  /** Hospital → server, if the terms have `deltaBytes`: requests a delta that the final adapter refers to, by its index among them. */
  z.strictObject({ kind: z.literal('want-delta'), index: z.int().nonnegative().max(1e4) }),
  /** Server → hospital: the requested delta is attached. */
  z.strictObject({ kind: z.literal('delta') }),
  /**
   * Hospital → server, if the server keeps the model: requests predictions for whole texts. The tensor `hidden` [tokens, width] is
   * attached.
   */
  z.strictObject({ kind: z.literal('predict'), texts: z.array(cutTextSchema).min(1).max(maxBatchSize) }),
  /** Server → hospital, after a query: the number of other hospitals whose queries are being answered in turn with this one. */
  z.strictObject({ kind: z.literal('busy'), others: z.int().positive() }),
  /** Server → hospital: the reply to `predict`, with the tensors `logits` (calibrated, if the model is) and `rowLosses` attached. */
  z.strictObject({ kind: z.literal('predicted') }),
  /** Hospital → server, if the server keeps the model: starts generation. The tensor `hidden` of the padded prompts is attached. */
  z.strictObject({
    kind: z.literal('write'),
    prompts: z.array(z.int().positive().max(8192)).min(1).max(maxBatchSize),
    maxNewTokens: z.int().positive().max(8192),
    batch: z.int().positive().max(maxBatchSize),
    promptTokens: z.int().positive().max(8192),
    stopIds: z.array(z.int().nonnegative()).max(maxBatchSize),
    sampling: z.strictObject({ temperature: z.number().min(0), topP: z.number().positive().max(1) }),
    seed: z.int().nonnegative(),
  }),
  /** Hospital → server: continues generation, with the tensor `hidden` of the latest generated tokens attached. */
  z.strictObject({ kind: z.literal('go-on') }),
  /** Server → hospital: the next token of each sequence, or null for one that has ended. `tokens` is null once all have ended. */
  z.strictObject({
    kind: z.literal('next'),
    tokens: z.array(z.int().nonnegative().nullable()).max(maxBatchSize).nullable(),
  }),
]);
export type SplitMessage = z.infer<typeof splitMessageSchema>;
export type SplitQuestion = Extract<SplitMessage, { kind: 'predict' | 'write' | 'go-on' }>;

/** The messages that must have tensors. A `result` may have them, and all others must not. */
const withTensors: ReadonlySet<SplitMessage['kind']> = new Set(['delta', 'predict', 'predicted', 'write', 'go-on']);

export function encodeSplitMessage(message: SplitMessage, tensors: NamedTensors | null = null): Uint8Array {
  return encodeTensorFrame(message, tensors);
}

/** Decodes a message of a split study. @throws FrameError if the bytes are not a valid message of this protocol. */
export function decodeSplitMessage(bytes: Uint8Array): {
  readonly message: SplitMessage;
  readonly tensors: NamedTensors | null;
} {
  const { message, tensors } = decodeTensorFrame(bytes);
  const parsed = splitMessageSchema.safeParse(message);
  if (!parsed.success)
    throw new FrameError('message-invalid', 'the message does not follow the split training protocol');
  if (parsed.data.kind !== 'result' && withTensors.has(parsed.data.kind) !== (tensors !== null))
    throw new FrameError('tensors-unexpected', `a ${parsed.data.kind} message has missing or unexpected tensors`);
  return { message: parsed.data, tensors };
}
