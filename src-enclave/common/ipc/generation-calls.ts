// The calls of "Generate text": planning a generative model's test run, and chatting with the result.

import { z } from 'zod';
import { checkedResponseSchema } from '../schemas/results/generation-metrics.ts';
import { taskSchema } from '../schemas/recipe.ts';
import { maxTypedCharacters, triedModelSchema } from '../schemas/results/tried-models.ts';
import { invoke, notify } from './contract.ts';

const count = z.int().nonnegative();

const tuningRequestSchema = z.strictObject({
  model: z.string().max(200),
  task: taskSchema,
  rows: z.object({ train: z.int().positive(), validation: count, test: count }),
  /** The token counts of a sample of the rows. */
  tokens: z.array(count).min(1).max(10_000),
});
export type TuningRequest = z.infer<typeof tuningRequestSchema>;

/** The recipe's settings for these rows, and estimates of what training takes on this computer. */
const tuningEstimateSchema = z.object({
  epochs: z.int(),
  learningRate: z.number(),
  epochSeconds: z.number(),
  /** The time for loading the model and for generating the test responses. */
  otherSeconds: z.number(),
  memoryBytes: z.number(),
  availableBytes: z.number(),
  /** Longer rows are truncated. */
  maxTokens: z.int(),
});
export type TuningEstimate = z.infer<typeof tuningEstimateSchema>;

export const maxChatTurns = 200;

const chatRequestSchema = triedModelSchema.extend({
  /** Identifies the `writing` notifications of this response. */
  request: z.string().max(100),
  /** `base` is the model as it was before training. */
  side: z.enum(['trained', 'base']),
  earlier: z
    .array(z.object({ text: z.string().max(maxTypedCharacters), response: z.string().max(maxTypedCharacters) }))
    .max(maxChatTurns),
  text: z.string().max(maxTypedCharacters),
});
export type ChatRequest = z.infer<typeof chatRequestSchema>;

const chatReplySchema = z.object({
  response: z.string(),
  /** True if the token limit ended the response. */
  isCut: z.boolean(),
  /** Set if the response replaces a flawed draft. */
  isRedrafted: z.literal(true).optional(),
  /** The user's message as the model read it, after redaction. */
  read: z.string(),
  checked: checkedResponseSchema.optional(),
});
export type ChatReply = z.infer<typeof chatReplySchema>;

export const tuningCalls = {
  /** Returns the names of the generative models on this computer, smallest first. */
  generativeModels: invoke(z.void(), z.array(z.string())),
  estimate: invoke(tuningRequestSchema, tuningEstimateSchema),
} as const;

export const chatCalls = {
  /** Generates the next response of a conversation. `stopTrying` cancels it. */
  chat: invoke(chatRequestSchema, chatReplySchema),
  /** Carries the whole response so far, so a lost notification does no harm. */
  writing: notify(z.object({ request: z.string(), response: z.string() })),
} as const;
