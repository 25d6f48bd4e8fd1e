// A letter with the form that a model filled from it, as the app shows it.

import { z } from 'zod';
import { doubts, fieldSchema } from '../tasks/fields/form.ts';

const offset = z.int().nonnegative();

export const filledValueSchema = z.object({
  field: fieldSchema,
  value: z.union([z.number(), z.string(), z.boolean(), z.null()]),
  confidence: z.number(),
  /** The passage that the value was read from, in UTF-16 code units of the form's `text`. */
  quote: z.object({ start: offset, end: offset }).nullable(),
  review: z.enum(doubts).nullable(),
});
export type FilledValue = z.infer<typeof filledValueSchema>;

export const filledFormSchema = z.object({ text: z.string(), values: z.array(filledValueSchema) });
export type FilledForm = z.infer<typeof filledFormSchema>;
