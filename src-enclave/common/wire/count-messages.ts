// The messages with which hospitals and the server add up counts, on the same connection as the training. Their frames start with four
// bytes that no other frame can start with, so the server can route a frame without parsing it.

import { z } from 'zod';
import type { NamedTensors } from '../base/named-tensors.ts';
import { countTopics, nameInStudySchema } from '../schemas/study/count-terms.ts';
import { countViewSchema } from '../schemas/study/counts.ts';
import { sumAnswerSchema, sumQuestionSchema } from './secure-sum.ts';
import { decodeTensorFrame, encodeTensorFrame, FrameError } from './tensor-frame.ts';

const topic = z.enum(countTopics);
const attempt = z.int().positive();

export const countMessageSchema = z.discriminatedUnion('kind', [
  /**
   * Hospital → server, after every reconnection. `none`: it contributes nothing. `masked`: it contributes by secure aggregation. `own`: it
   * will also send its counts under its name if asked.
   */
  z.strictObject({ kind: z.literal('offer'), topic, gives: z.enum(['none', 'masked', 'own']) }),
  /**
   * Server → hospital: a request of the secure aggregation protocol. `named` lists the hospitals that allow results under their name, if
   * the terms provide for those and suppress small counts.
   */
  z.strictObject({
    kind: z.literal('question'),
    topic,
    attempt,
    question: sumQuestionSchema,
    named: z.array(nameInStudySchema).max(10_000).optional(),
  }),
  /** Hospital → server: the reply to a request, with the masked integers attached if they were requested. */
  z.strictObject({ kind: z.literal('answer'), topic, attempt, answer: sumAnswerSchema }),
  /** Server → hospital: the state of the count. `own` asks the hospital to send its counts unmasked. No message follows `over`. */
  z.strictObject({ kind: z.literal('state'), view: countViewSchema, next: z.enum(['wait', 'own', 'over']) }),
  /** Hospital → server: the hospital's own counts, attached unmasked. */
  z.strictObject({ kind: z.literal('own'), topic }),
  /** Validator → server: requests the final model. The server replies with `model` once the study has a result. */
  z.strictObject({ kind: z.literal('model-wanted') }),
  z.strictObject({ kind: z.literal('model'), round: z.int().positive() }),
  /** Validator → server: it leaves the study. The server echoes the message once that is on disk. */
  z.strictObject({ kind: z.literal('leave') }),
]);
export type CountMessage = z.infer<typeof countMessageSchema>;

const mark = [0xff, 0xff, 0xff, 0xff];

export const isCountFrame = (frame: Uint8Array): boolean => mark.every((byte, at) => frame[at] === byte);

/** Returns the tensor frame that follows the four-byte marker, or null for any other frame. */
export const countFrameBody = (frame: Uint8Array): Uint8Array | null =>
  isCountFrame(frame) ? frame.subarray(mark.length) : null;

export function encodeCountFrame(message: CountMessage, tensors: NamedTensors | null = null): Uint8Array {
  const body = encodeTensorFrame(message, tensors);
  const frame = new Uint8Array(mark.length + body.length);
  frame.set(mark);
  frame.set(body, mark.length);
  return frame;
}

/** Decodes a count frame. Returns null if the bytes are not a valid count message. */
export function decodeCountFrame(
  frame: Uint8Array,
): { readonly message: CountMessage; readonly tensors: NamedTensors | null } | null {
  const body = countFrameBody(frame);
  if (body === null) return null;
  try {
    const { message, tensors } = decodeTensorFrame(body);
    const parsed = countMessageSchema.safeParse(message);
    return parsed.success ? { message: parsed.data, tensors } : null;
  } catch (error) {
    if (error instanceof FrameError) return null;
    throw error;
  }
}
