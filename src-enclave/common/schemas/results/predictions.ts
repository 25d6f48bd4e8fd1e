// Schemas for running a trained model on a file of new texts: the request, the progress and the summary. They hold names and counts, but no
// text.

import { z } from 'zod';
import { fileAnswersSchema } from '../datasets/file-questions.ts';
import { savedSchema } from '../../ipc/app-records.ts';
import { dataNoteSchema } from '../datasets/notes.ts';
import { resultLanguages } from '../../i18n/result-numbers.ts';
import { testRunReadingSchema } from './test-run.ts';
import { triedModelSchema } from './tried-models.ts';

const count = z.int().nonnegative();
const column = z.string().min(1).max(300);

export const profileDimensions = 128;

const spreadSchema = z.object({ mean: z.number(), sd: z.number().positive() });

/** An aggregate profile of the texts that an adapter was trained on (see runs/predict/text-profile.ts). */
export const textProfileSchema = z.object({
  texts: z.int().min(2),
  /** The geometric mean of the texts' lengths in tokens. */
  tokens: z.int().positive(),
  /** The mean random projection of the texts' token sets, in thousandths. */
  words: z.array(z.int()).length(profileDimensions),
  /** How single training texts vary. Without it, no single text is judged. */
  spread: z.record(z.enum(['length', 'similarity', 'rarity', 'tokenSize']), spreadSchema).optional(),
  /** True if a generative model's responses restate their input, as summaries do. Absent if it is unknown. */
  restatesInput: z.boolean().optional(),
  /** True if they are prose, and false if they are JSON or labels. Absent if it is unknown. */
  writesProse: z.boolean().optional(),
});
export type TextProfile = z.infer<typeof textProfileSchema>;

/** A comparison of new texts with the training texts, to detect covariate shift. */
const shiftSchema = z.object({
  /** The similarity of their vocabularies, from 0 to 1. It is 1 if the same words occur equally often. */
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
  /** The column with the true label. Null if the file has none. */
  label: column.nullable(),
});
export type PredictedColumns = z.infer<typeof predictedColumnsSchema>;

export const tableFormats = ['csv', 'xlsx'] as const;
export type TableFormat = (typeof tableFormats)[number];

export const predictionAnswersSchema = fileAnswersSchema.pick({ consentValues: true, notConsent: true, idKind: true });

export const predictionRequestSchema = z.object({
  answers: predictionAnswersSchema.optional(),
  reading: testRunReadingSchema,
  columns: predictedColumnsSchema,
  format: z.enum(tableFormats),
  /** The language of the table's headers and notes. A German CSV uses semicolons and decimal commas. */
  language: z.enum(resultLanguages),
});
export type PredictionRequest = z.infer<typeof predictionRequestSchema>;

/** Requests predictions for the table of the dataset that the model was trained on. */
export const restRequestSchema = triedModelSchema.extend({ dataset: z.string().max(100) });
export type RestRequest = z.infer<typeof restRequestSchema>;

/** The columns of a file, with a suggested mapping to the model's inputs. */
export const fileColumnsSchema = z.object({
  names: z.array(z.string()),
  /** The columns whose values are labels of the model. */
  labelled: z.array(z.string()),
  suggested: predictedColumnsSchema.extend({ text: column.nullable() }),
  /** The sheet names, if the file is a workbook. */
  sheets: z.array(z.string()),
});
export type FileColumns = z.infer<typeof fileColumnsSchema>;

export const predictionProgressSchema = z.object({
  /** The number of rows that have been durably written to the table. */
  done: count,
  of: count,
  /** Null until the speed is known. */
  secondsLeft: z.number().nullable(),
});
export type PredictionProgress = z.infer<typeof predictionProgressSchema>;

/** A prediction with a probability below this value is flagged as uncertain. */
export const unsureBelow = 0.75;

export const tallySchema = z.object({
  /** The number of lines in the table: one per input row, with or without a prediction. */
  rows: count,
  withoutText: count,
  /** The number of rows rejected because they are longer than the model can read. */
  tooLong: count,
  /** The number of rows predicted from their beginning only, because the adapter was trained on truncated texts. */
  truncated: count,
  unsure: count,
  /** The number of rows that are marked as unlike the training texts. Absent if there are none. */
  unlikeTraining: count.optional(),
  /** The number of those rows that are in another language. Absent if there are none. */
  otherLanguage: count.optional(),
  /** The number of rows that are not quoted, because redaction does not support their language. Absent if there are none. */
  unredactable: count.optional(),
  /** The numbers of generated responses that reached their token limit, and that kept repeating themselves. Absent if there are none. */
  cutOff: count.optional(),
  looping: count.optional(),
  /** The number of generated responses that replace a flawed draft. Absent if there are none. */
  redrafted: count.optional(),
  /** The number of generated responses with words that their input does not support. Absent if there are none. */
  unsupported: count.optional(),
  /** For a form, the number of values that are marked for review. */
  toReview: count.optional(),
  /** For each label, `truly` counts the rows that have it as their true label, and `right` those of them predicted correctly. */
  labels: z.array(z.object({ label: z.string(), predicted: count, truly: count, right: count })),
  /** The number of rows whose true label the model does not know. */
  unknownLabels: count,
});
export type Tally = z.infer<typeof tallySchema>;

const predictionSummarySchema = tallySchema.extend({
  /** The maximum number of tokens that the model reads of one text. */
  mostTokens: count,
  isMasked: z.boolean(),
  /** The languages of the training texts. Present only with `otherLanguage`. */
  languages: z.array(z.string()).optional(),
  /** Null if the adapter has no profile of its training texts, or if there are too few new texts to compare. */
  shift: shiftSchema.nullable(),
  /** The warnings from reading the file. */
  notes: z.array(dataNoteSchema),
});
export type PredictionSummary = z.infer<typeof predictionSummarySchema>;

export const predictedSchema = z.object({ summary: predictionSummarySchema, saved: savedSchema });
