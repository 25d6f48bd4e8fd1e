// How the texts of a model are read. Plans, terms and the folders of adapters all carry these fields, so that a model is always asked
// as it was trained: without `whole` and `window`, a text is one sequence that is cut at `maxTokens`.

import { z } from 'zod';
import { trainingOptions } from './table.ts';

/** Of one text that is read whole, some hundred pages. A longer one is refused. */
export const mostTextTokens = trainingOptions.maxTokens.max;

export const readingFields = {
  /** Of one text, with the model's special tokens. */
  maxTokens: z.int().min(1).max(mostTextTokens),
  /** Labels: a text past `maxTokens` is refused, not cut. Written answers: the question may take what the answer does not need. */
  whole: z.literal(true).optional(),
  /** A text of more tokens than this is read in windows, whose logits are pooled. */
  window: z.int().min(8).max(8192).optional(),
  /** System prompt of a question, and of a conversation that has none of its own. */
  system: z.string().min(1).max(20_000).optional(),
};
export type Reading = z.infer<z.ZodObject<typeof readingFields>>;

/** The reading alone, of anything that has one. */
export function readingOf({ maxTokens, whole, window, system }: Reading): Reading {
  return {
    maxTokens,
    ...(system === undefined ? {} : { system }),
    ...(whole && { whole }),
    ...(window === undefined ? {} : { window }),
  };
}

/** Where an adapter or a published classifier does not say. */
export const plainReading: Reading = { maxTokens: 128 };

/** Texts that get a label, of which none is cut. */
export const isReadWhole = ({ whole, window }: Reading): boolean => whole === true && window !== undefined;
