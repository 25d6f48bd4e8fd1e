// The metrics that compare generated text with reference responses. They hold only counts and scores, except for `checkedResponseSchema` and `shownAnswerSchema`.

import { z } from 'zod';

/** A count. It may be fractional in a mean over hospitals. */
const count = z.number().nonnegative();

/**
 * Counts the words of responses that their inputs do not support, by kind. `answers` counts the responses with any of them. The last four
 * kinds are absent if they were not counted, as when the references do not restate their inputs.
 */
export const unsupportedCountsSchema = z.object({
  answers: count,
  numbers: count,
  doses: count,
  names: count,
  findings: count.optional(),
  sides: count.optional(),
  denials: count.optional(),
  relatives: count.optional(),
  /** The responses that replace a flawed draft. They were chosen for having few marks, so the other counts understate their errors. */
  redrafted: count.optional(),
});
export type UnsupportedCounts = z.infer<typeof unsupportedCountsSchema>;

/** A part of a response, in UTF-16 code units. */
const range = { start: z.int().nonnegative(), end: z.int().nonnegative() };

/** Words of a response that its input lacks or contradicts. */
const unsupportedSchema = z.object({
  kind: z.enum(['number', 'dose', 'name', 'finding', 'side', 'denial', 'relative']),
  ...range,
});
export type Unsupported = z.infer<typeof unsupportedSchema>;

/** A response's comparison with its input. `source` quotes the passage that a statement most resembles, and is null if none does. */
export const checkedResponseSchema = z.object({
  statements: z.array(z.object({ ...range, source: z.string().nullable() })).readonly(),
  unsupported: z.array(unsupportedSchema).readonly(),
});
export type CheckedResponse = z.infer<typeof checkedResponseSchema>;

/** Returns each statement with its own marks. */
export const markedStatements = ({ statements, unsupported }: CheckedResponse) =>
  statements.map((statement, at) => {
    // A mark between two statements is in a heading, which belongs to the next one.
    const [from, to] = [statements[at - 1]?.end ?? 0, at === statements.length - 1 ? Infinity : statement.end];
    return { ...statement, marks: unsupported.filter(({ start }) => from <= start && start < to) };
  });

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
const overlapScoresSchema = z.object({
  exactMatch: z.number(),
  rouge1: z.number(),
  rouge2: z.number(),
  rougeL: z.number(),
});
export type OverlapScores = z.infer<typeof overlapScoresSchema>;

export const writtenScoresSchema = overlapScoresSchema.extend({
  unsupported: unsupportedCountsSchema.optional(),
  json: jsonScoresSchema.optional(),
  fieldCounts: fieldCountsSchema.optional(),
});
export type WrittenScores = z.infer<typeof writtenScoresSchema>;

/** `lead` is the 95% interval of the model's ROUGE-1 minus this one. It is absent with fewer than five responses. */
const trivialScoresSchema = overlapScoresSchema.extend({
  lead: z.object({ low: z.number(), high: z.number() }).optional(),
});

/** The scores of two responses that need no model. `commonest` is absent if no reference occurs twice. */
export const trivialResponsesSchema = z.object({
  copy: trivialScoresSchema,
  commonest: trivialScoresSchema.optional(),
});
export type TrivialResponses = z.infer<typeof trivialResponsesSchema>;

type BesideTrivial = { readonly rouge1?: number | undefined; readonly trivialResponses?: TrivialResponses | undefined };

/** Compares a model with the better of the trivial responses. Returns null if they were not scored. */
export function besideTrivial({ rouge1, trivialResponses }: BesideTrivial) {
  if (rouge1 === undefined || trivialResponses === undefined) return null;
  const { copy, commonest } = trivialResponses;
  const best =
    commonest && commonest.rouge1 > copy.rouge1
      ? ({ ...commonest, name: 'commonest' } as const)
      : ({ ...copy, name: 'copy' } as const);
  return { ...best, isUsable: rouge1 > best.rouge1 };
}

/** The default number of test rows for which a run generates a response. */
export const usualAnswers = 50;

/** One example of generated text. It contains redacted record text, so it is shown only on request and never stored. */
export const shownAnswerSchema = checkedResponseSchema.extend({
  input: z.string(),
  wanted: z.string(),
  written: z.string(),
  isRedrafted: z.literal(true).optional(),
});
export type ShownAnswer = z.infer<typeof shownAnswerSchema>;

/** Splits a response into segments. A segment has a `kind` if the input does not support it. */
export function partsOf({ written, unsupported }: Pick<ShownAnswer, 'written' | 'unsupported'>): readonly {
  readonly text: string;
  readonly kind?: Unsupported['kind'];
}[] {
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

/**
 * `plain` uses the model's own probabilities. `summary` favours the input's words and penalises repeated ones, and `auto` does so only in
 * summaries. `drafts` adds to `auto` that repeated statements are removed, and that a flawed summary is drafted again.
 */
export const decodingSchema = z.enum(['drafts', 'auto', 'plain', 'summary']);
export type Decoding = z.infer<typeof decodingSchema>;
