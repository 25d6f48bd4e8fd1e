// Schemas for a test run (`trial` in the code): a first run on the user's own file, without a study, approval or consent. It stays on this
// computer, is never part of a study, and is deleted automatically.

import { z } from 'zod';
import { columnUseSchema, datasetNameSchema } from '../datasets/dataset.ts';
import { sourceFactsSchema } from '../datasets/import-facts.ts';
import { fileAnswersSchema } from '../datasets/file-questions.ts';
import { firstRowsSchema } from '../datasets/import-view.ts';
import { epsilonSchema } from '../dp/dp-plan.ts';
import { taskSchema } from '../recipe.ts';
import { encodings } from '../datasets/source-kinds.ts';
import { lengthLimitSchema } from '../datasets/text-lengths.ts';
import { supports } from '../tasks/index.ts';

/** The number of days after which a test run's result, adapter and any copy of its file are deleted. */
export const testRunDays = 30;

export const testRunEndOf = (startedAtMs: number): number => startedAtMs + testRunDays * 24 * 3_600_000;

export const isTestRunOver = (trial: { readonly endsAtMs: number } | null, nowMs: number): boolean =>
  trial !== null && trial.endsAtMs <= nowMs;

/** The maximum number of rows in a test run. More rows would take longer and add little to a first attempt. */
export const maxTestRunRows = 2000;

/** The target size of the test set, below which accuracy is unreliable. `maxTestShare` caps it so that enough rows remain for training. */
const wantedTestRows = 100;
const maxTestShare = 0.4;

/** Returns how many rows a test run uses and which fraction of them it tests on, given the file's estimated number of rows. */
export function testRunRows(rowsEstimate: number): { readonly rows: number; readonly testShare: number } {
  const rows = Math.min(Math.max(1, rowsEstimate), maxTestRunRows);
  return { rows, testShare: Math.min(maxTestShare, Math.max(0.1, wantedTestRows / rows)) };
}

/** The percentage of a generative test run's rows in its validation set, and in its test set. */
export const generativeHeldOut = 10;
/** With fewer rows, one of those sets would be empty. */
export const minGenerativeRows = 100 / generativeHeldOut;

export const tuningRanges = { epochs: { min: 1, max: 1000 }, learningRate: { min: 1e-6, max: 1 } } as const;

export const tuningNumbers = {
  epochs: z.int().min(tuningRanges.epochs.min).max(tuningRanges.epochs.max).optional(),
  learningRate: z.number().min(tuningRanges.learningRate.min).max(tuningRanges.learningRate.max).optional(),
};

/** The settings of a generative test run. It must name a model, because no generative model is built in. */
const tuningSchema = z.strictObject({ model: z.string().min(1).max(200), ...tuningNumbers });
export type Tuning = z.infer<typeof tuningSchema>;

/** The number of virtual hospitals in a test run that is a simulation. */
export const testRunHospitals = 2;

/** Overrides for reading the file. Null values are detected automatically. */
export const testRunReadingSchema = z.strictObject({
  encoding: z.enum(encodings).nullable().default(null),
  sheet: z.string().min(1).max(300).nullable().default(null),
});
export type TestRunReading = z.infer<typeof testRunReadingSchema>;

const column = z.string().min(1).max(300);

/** The choices that the user confirms before a test run. */
const testRunChoiceSchema = z.strictObject({
  reading: testRunReadingSchema,
  task: taskSchema.refine((task) => supports(task, 'trial')),
  text: column,
  pair: column.nullable(),
  answer: column,
  answers: fileAnswersSchema.optional(),
  /** The user's confirmation that they may use this file on this computer. */
  mayUse: z.literal(true),
});
/** `model` names the generative model whose tokens are counted. */
export const testRunTextsSchema = testRunChoiceSchema.omit({ mayUse: true }).extend({ model: z.string().optional() });
export type TestRunChoice = z.infer<typeof testRunChoiceSchema>;

/** The columns of a file to check before a test run or a study. `labels` are those of the study. */
export const fileToCheckSchema = testRunTextsSchema.extend({
  task: taskSchema,
  labels: z.array(z.string()).optional(),
});
export type FileToCheck = z.infer<typeof fileToCheckSchema>;

export const startTestRunSchema = z.object({
  choice: testRunChoiceSchema,
  tuning: tuningSchema.optional(),
  /** True if the user has confirmed the reading despite the plausibility check's doubts. */
  confirmsReading: z.boolean().optional(),
  /** `simulate` distributes the rows among virtual hospitals. */
  kind: z.enum(['train', 'simulate']).default('train'),
  maxTokens: lengthLimitSchema,
  /** Applies to `train` only. See `crossValidates` in `trainingChoiceSchema`. */
  crossValidates: z.boolean().default(false),
  /** The ε for differential privacy, or null to train without it. */
  epsilon: epsilonSchema.nullable().default(null),
  /** The descriptions of the labels, written as for `--meanings`. */
  meanings: z.string().min(1).optional(),
});

/** The preview of a file before a test run, with identifiers redacted and texts truncated. */
export const testRunViewSchema = z.object({
  source: sourceFactsSchema,
  /** The task and the column roles that Cloister suggests. */
  task: taskSchema,
  columns: z.record(z.string(), columnUseSchema),
  rows: firstRowsSchema,
});
export type TestRunView = z.infer<typeof testRunViewSchema>;

export const keptTestRunSchema = z.object({
  /** The path of the user's file. Null if the run's folder holds a copy. */
  path: z.string().nullable(),
  fileName: z.string(),
  choice: testRunChoiceSchema,
  /** The fraction of the rows that is held out as the test set. */
  testShare: z.number().min(0.01).max(0.9),
});
export type KeptTestRun = z.infer<typeof keptTestRunSchema>;

/** Requests a test run on a dataset version that was labelled in Cloister, or that holds responses. */
export const labelledTestRunSchema = z.strictObject({
  dataset: datasetNameSchema,
  tuning: tuningSchema.optional(),
  /** The descriptions of the labels, written as for `--meanings`. */
  meanings: z.string().min(1).optional(),
});

/** The study id that a dataset's list of uses records for a test run, which has no study. */
export const testRunStudy = 'trial-on-this-computer';
