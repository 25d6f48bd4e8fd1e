// The metrics that compare generated text with reference responses. They hold only counts and scores, except for `shownAnswerSchema`.

import { z } from 'zod';

/** A count. It may be fractional in a mean over hospitals. */
const count = z.number().nonnegative();

/** Counts the numbers, doses and names that occur in responses but not in their inputs. `answers` counts the responses with any of them. */
export const unsupportedCountsSchema = z.object({ answers: count, numbers: count, doses: count, names: count });
export type UnsupportedCounts = z.infer<typeof unsupportedCountsSchema>;

/** The position in a response of a number, dose or name that its input does not contain. */
const unsupportedSchema = z.object({
  kind: z.enum(['number', 'dose', 'name']),
  start: z.int().nonnegative(),
  end: z.int().nonnegative(),
});
export type Unsupported = z.infer<typeof unsupportedSchema>;

/** `valid` is the fraction of responses that are valid JSON. `f1` is the F1 score over the values of all fields. */
const jsonScoresSchema = z.object({
  valid: z.number(),
  f1: z.number(),
  fields: z.array(z.object({ field: z.string(), answers: count, f1: z.number() })),
});
export type JsonScores = z.infer<typeof jsonScoresSchema>;

/** The counts behind the JSON scores of the fields that a study's terms list. Unlike the scores, they can be added up over hospitals. */
const fieldCountsSchema = z.object({
  /** The number of references that are JSON, and how many of the responses to them are valid JSON. */
  references: count,
  valid: count,
  /** `answers` counts the references with the field, `right` the correct values, and `values` the generated plus the reference values. */
  fields: z.array(z.object({ field: z.string(), answers: count, right: count, values: count })),
});
export type FieldCounts = z.infer<typeof fieldCountsSchema>;

/** The mean scores of generated text, each from 0 to 1. */
export const writtenScoresSchema = z.object({
  exactMatch: z.number(),
  rouge1: z.number(),
  rouge2: z.number(),
  rougeL: z.number(),
  unsupported: unsupportedCountsSchema.optional(),
  json: jsonScoresSchema.optional(),
  fieldCounts: fieldCountsSchema.optional(),
});
export type WrittenScores = z.infer<typeof writtenScoresSchema>;

/** The default number of test rows for which a run generates a response. */
export const usualAnswers = 50;

/** One example of generated text. It contains redacted record text, so it is shown only on request and never stored. */
export const shownAnswerSchema = z.object({
  input: z.string(),
  wanted: z.string(),
  written: z.string(),
  unsupported: z.array(unsupportedSchema).readonly(),
});
export type ShownAnswer = z.infer<typeof shownAnswerSchema>;

/** Splits a response into segments. A segment has a `kind` if the input does not support it. */
export function partsOf({
  written,
  unsupported,
}: ShownAnswer): readonly { readonly text: string; readonly kind?: Unsupported['kind'] }[] {
  return [
    ...unsupported.flatMap(({ kind, start, end }, place) => [
      { text: written.slice(unsupported[place - 1]?.end ?? 0, start) },
      { text: written.slice(start, end), kind },
    ]),
    { text: written.slice(unsupported.at(-1)?.end ?? 0) },
  ];
}

/** Why a generated response is unfinished: it reached its token limit, or it kept repeating itself. */
export const unfinishedSchema = z.enum(['limit', 'loop']);
export type Unfinished = z.infer<typeof unfinishedSchema>;
