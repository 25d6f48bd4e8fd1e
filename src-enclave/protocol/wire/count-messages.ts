// What a hospital and the server say to add up counts, on the same connection as the training. A frame of it begins with four bytes that
// no other frame can begin with, so that the server tells them apart without reading either.

import { z } from 'zod';
import type { NamedTensors } from '../../base/named-tensors.ts';
import { countTopics, nameInStudySchema } from '../study/count-terms.ts';
import { countViewSchema } from '../study/counts.ts';
import { sumAnswerSchema, sumQuestionSchema } from './secure-sum.ts';
import { decodeTensorFrame, encodeTensorFrame, FrameError } from './tensor-frame.ts';

const topic = z.enum(countTopics);
const attempt = z.int().positive();

export const countMessageSchema = z.discriminatedUnion('kind', [
  /** Hospital → server, after every reconnection. `none`: it adds nothing. `own`: also by its name, if it is asked. */
  z.strictObject({ kind: z.literal('offer'), topic, gives: z.enum(['none', 'masked', 'own']) }),
  /** `named`: the hospitals that allow figures by name, if the terms have those and hide small counts. */
  z.strictObject({
    kind: z.literal('question'),
    topic,
    attempt,
    question: sumQuestionSchema,
    named: z.array(nameInStudySchema).max(10_000).optional(),
  }),
  /** With its masked integers, where those were asked for. */
  z.strictObject({ kind: z.literal('answer'), topic, attempt, answer: sumAnswerSchema }),
  /** Server → hospital. `own`: it is to send its counts as they are. Nothing follows `over`. */
  z.strictObject({ kind: z.literal('state'), view: countViewSchema, next: z.enum(['wait', 'own', 'over']) }),
  /** With its counts. */
  z.strictObject({ kind: z.literal('own'), topic }),
  /** Of a validator; answered when the study has its result. */
  z.strictObject({ kind: z.literal('model-wanted') }),
  z.strictObject({ kind: z.literal('model'), round: z.int().positive() }),
  /** Of a validator, and back once it is on disk. */
  z.strictObject({ kind: z.literal('leave') }),
]);
export type CountMessage = z.infer<typeof countMessageSchema>;

const mark = [0xff, 0xff, 0xff, 0xff];

export const isCountFrame = (frame: Uint8Array): boolean => mark.every((byte, at) => frame[at] === byte);

/** Returns the tensor frame behind the mark, or null for any other frame. */
export const countFrameBody = (frame: Uint8Array): Uint8Array | null =>
  isCountFrame(frame) ? frame.subarray(mark.length) : null;

export function encodeCountFrame(message: CountMessage, tensors: NamedTensors | null = null): Uint8Array {
  const body = encodeTensorFrame(message, tensors);
  const frame = new Uint8Array(mark.length + body.length);
  frame.set(mark);
  frame.set(body, mark.length);
  return frame;
}

/** Null for bytes that are no such message. */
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
