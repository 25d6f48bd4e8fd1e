// A trial: a first run on somebody's own file, without study, approval or consent. It stays on this computer, is never part of a
// study, and is deleted by itself.

import { z } from 'zod';
import { columnUseSchema, datasetNameSchema } from '../datasets/dataset.ts';
import { sourceFactsSchema } from '../datasets/import-facts.ts';
import { firstRowsSchema } from '../datasets/import-view.ts';
import { hidingEpsilonSchema } from '../dp/dp-plan.ts';
import { taskSchema } from './run-events.ts';
import { encodings } from '../datasets/source-kinds.ts';
import { lengthLimitSchema } from '../datasets/text-lengths.ts';
import { supports } from '../tasks/index.ts';

/** Its result, its adapter, and the copy of the file where there is one. */
export const trialDays = 30;

export const trialEndOf = (startedAtMs: number): number => startedAtMs + trialDays * 24 * 3_600_000;

export const isTrialOver = (trial: { readonly endsAtMs: number } | null, nowMs: number): boolean =>
  trial !== null && trial.endsAtMs <= nowMs;

/** More say little more in a first try, and take longer. */
export const mostTrialRows = 2000;

/** With fewer rows in the test, an accuracy says little; more than this share would leave too little to learn from. */
const wantedTestRows = 100;
const mostTestShare = 0.4;

/** How the rows of a file of about so many are divided. */
export function trialRows(rowsEstimate: number): { readonly rows: number; readonly testShare: number } {
  const rows = Math.min(Math.max(1, rowsEstimate), mostTrialRows);
  return { rows, testShare: Math.min(mostTestShare, Math.max(0.1, wantedTestRows / rows)) };
}

/** Virtual ones, which share its rows where it is a simulation. */
export const trialHospitals = 2;

/** How the file is read, where that is not to be found out. */
export const trialReadingSchema = z.strictObject({
  encoding: z.enum(encodings).nullable().default(null),
  sheet: z.string().min(1).max(300).nullable().default(null),
});
export type TrialReading = z.infer<typeof trialReadingSchema>;

const column = z.string().min(1).max(300);

/** What a person confirms before a trial. */
const trialChoiceSchema = z.strictObject({
  reading: trialReadingSchema,
  task: taskSchema.refine((task) => supports(task, 'trial')),
  text: column,
  pair: column.nullable(),
  answer: column,
  /** "I may use this file here." */
  mayUse: z.literal(true),
});
export const trialTextsSchema = trialChoiceSchema.omit({ mayUse: true });
export type TrialChoice = z.infer<typeof trialChoiceSchema>;

export const startTrialSchema = z.object({
  choice: trialChoiceSchema,
  /** `simulate`: virtual hospitals share its rows. */
  kind: z.enum(['train', 'simulate']).default('train'),
  maxTokens: lengthLimitSchema,
  /** Of training here: as `crossValidates` of its choice. */
  crossValidates: z.boolean().default(false),
  /** Noise hides the people in the rows so well; null: none does. */
  epsilon: hidingEpsilonSchema.nullable().default(null),
});

/** A file as it is seen before a trial: identifiers masked, texts cut. */
export const trialViewSchema = z.object({
  source: sourceFactsSchema,
  /** What Cloister would take for text and answer. */
  task: taskSchema,
  columns: z.record(z.string(), columnUseSchema),
  rows: firstRowsSchema,
});
export type TrialView = z.infer<typeof trialViewSchema>;

export const keptTrialSchema = z.strictObject({
  /** Of the file; null where a copy lies in the run's folder. */
  path: z.string().nullable(),
  fileName: z.string(),
  choice: trialChoiceSchema,
  /** In the part of the rows that is held back to measure with. */
  testShare: z.number().min(0.01).max(0.9),
  /** Of trials of older versions; it stands with the run's other choices. */
  maxTokens: z.int().exactOptional(),
});
export type KeptTrial = z.infer<typeof keptTrialSchema>;

/** A trial on a version that was labelled here. */
export const labelledTrialSchema = z.strictObject({ dataset: datasetNameSchema });

/** What the uses of a dataset name in the place of a study. */
export const trialStudy = 'trial-on-this-computer';
