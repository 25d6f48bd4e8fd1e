// What is measured of answers that a model wrote, beside the expected ones. Counts and figures only.

import { z } from 'zod';

/** Of a mean over hospitals a fraction. */
const count = z.number().nonnegative();

/** What answers have and their inputs do not; `answers`: how many have any of it. */
export const unsupportedCountsSchema = z.object({ answers: count, numbers: count, doses: count, names: count });
export type UnsupportedCounts = z.infer<typeof unsupportedCountsSchema>;

/** Where it stands in its answer. */
const unsupportedSchema = z.object({
  kind: z.enum(['number', 'dose', 'name']),
  start: z.int().nonnegative(),
  end: z.int().nonnegative(),
});
export type Unsupported = z.infer<typeof unsupportedSchema>;

/** `valid`: the share of answers that are JSON. `f1`: over the values of all fields. */
const jsonScoresSchema = z.object({
  valid: z.number(),
  f1: z.number(),
  fields: z.array(z.object({ field: z.string(), answers: count, f1: z.number() })),
});
export type JsonScores = z.infer<typeof jsonScoresSchema>;

/** Means from 0 to 1. */
export const writtenScoresSchema = z.object({
  exactMatch: z.number(),
  rouge1: z.number(),
  rouge2: z.number(),
  rougeL: z.number(),
  unsupported: unsupportedCountsSchema.optional(),
  json: jsonScoresSchema.optional(),
});
export type WrittenScores = z.infer<typeof writtenScoresSchema>;

/** Test rows that a run lets its model answer, where nobody chose. */
export const usualAnswers = 50;

/** Record text, masked: for a person who asked to read it, and never in what is stored. */
export const shownAnswerSchema = z.object({
  input: z.string(),
  wanted: z.string(),
  written: z.string(),
  unsupported: z.array(unsupportedSchema).readonly(),
});
export type ShownAnswer = z.infer<typeof shownAnswerSchema>;

/** The answer in parts; `kind` where its input does not have that part. */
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
