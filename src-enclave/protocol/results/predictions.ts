// A trained model put to use on a file of new texts: what is asked, how far it is, and what came of it. Names and counts; no text.

import { z } from 'zod';
import { savedSchema } from '../contracts/app-records.ts';
import { dataNoteSchema } from '../words/note-words.ts';
import { resultLanguages } from '../words/result-numbers.ts';
import { trialReadingSchema } from './trial.ts';

const count = z.int().nonnegative();
const column = z.string().min(1).max(300);

export const profileDimensions = 128;

/** Of the texts that an adapter was trained on (runs/predict/text-profile.ts). */
export const textProfileSchema = z.object({
  texts: z.int().min(2),
  /** Geometric mean. */
  tokens: z.int().positive(),
  /** In thousandths. */
  words: z.array(z.int()).length(profileDimensions),
});
export type TextProfile = z.infer<typeof textProfileSchema>;

/** New texts beside those that were trained on. */
const shiftSchema = z.object({
  /** From 0 to 1, the same words as often. */
  similarity: z.number(),
  tokens: count,
  trainedTokens: count,
  hasOtherWords: z.boolean(),
  hasOtherLength: z.boolean(),
});
export type Shift = z.infer<typeof shiftSchema>;

const predictedColumnsSchema = z.strictObject({
  text: column,
  pair: column.nullable(),
  id: column.nullable(),
  /** The true one, where the file has it. */
  label: column.nullable(),
});
export type PredictedColumns = z.infer<typeof predictedColumnsSchema>;

export const tableFormats = ['csv', 'xlsx'] as const;
export type TableFormat = (typeof tableFormats)[number];

export const predictionRequestSchema = z.object({
  reading: trialReadingSchema,
  columns: predictedColumnsSchema,
  format: z.enum(tableFormats),
  /** Of the table's heads and notes; a German CSV has semicolons and decimal commas. */
  language: z.enum(resultLanguages),
});
export type PredictionRequest = z.infer<typeof predictionRequestSchema>;

/** The columns of a file, as a model would take them. */
export const fileColumnsSchema = z.object({
  names: z.array(z.string()),
  /** Those whose values are labels of the model. */
  labelled: z.array(z.string()),
  suggested: predictedColumnsSchema.extend({ text: column.nullable() }),
  /** Of a workbook. */
  sheets: z.array(z.string()),
});
export type FileColumns = z.infer<typeof fileColumnsSchema>;

export const predictionProgressSchema = z.object({
  /** Rows that are in the table for good. */
  done: count,
  of: count,
  /** Null until the pace is known. */
  secondsLeft: z.number().nullable(),
});
export type PredictionProgress = z.infer<typeof predictionProgressSchema>;

/** An answer that is less likely than this is called unsure. */
export const unsureBelow = 0.75;

export const tallySchema = z.object({
  /** Lines of the table: one for each row, answered or not. */
  rows: count,
  withoutText: count,
  /** Refused: longer than the model can read. */
  tooLong: count,
  /** Answered from their beginning, by an adapter that was trained on cut texts. */
  truncated: count,
  unsure: count,
  /** `truly` have it as their true label, and `right` of those got it. */
  labels: z.array(z.object({ label: z.string(), predicted: count, truly: count, right: count })),
  /** Rows whose true label the model does not know. */
  unknownLabels: count,
});
export type Tally = z.infer<typeof tallySchema>;

const predictionSummarySchema = tallySchema.extend({
  /** Of one text, as the model reads it. */
  mostTokens: count,
  isMasked: z.boolean(),
  /** Null: the adapter keeps no profile of its texts, or the new ones are too few. */
  shift: shiftSchema.nullable(),
  /** What reading the file came upon. */
  notes: z.array(dataNoteSchema),
});
export type PredictionSummary = z.infer<typeof predictionSummarySchema>;

export const predictedSchema = z.object({ summary: predictionSummarySchema, saved: savedSchema });
