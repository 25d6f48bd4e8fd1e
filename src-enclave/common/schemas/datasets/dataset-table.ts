// Schemas and rules for a dataset's table, which shows each row with its record ID, its human value, its prediction and its status. A row
// has one value for each field of a form, and a single value in other tasks. See docs/label-and-review.md#review-predictions.

import { z } from 'zod';
import { filledValueSchema } from '../results/filled-form.ts';
import { checkedResponseSchema } from '../results/generation-metrics.ts';
import { hasTarget, hasOffsets, isGenerative } from '../tasks/index.ts';
import type { DatasetCard } from './dataset.ts';
import { labelTextSchema, listedLabelSchema } from './label-review.ts';
import { labellerSchema } from './labelling.ts';

const count = z.int().nonnegative();
const { value } = filledValueSchema.shape;

export const tableExportFormats = ['csv', 'xlsx', 'redcap'] as const;
export type TableExportFormat = (typeof tableExportFormats)[number];

/**
 * `labelled`, `corrected` and `imported` rows have a human value. `generated` values were imported, and declared to be a model's. A
 * `sample` is an added row that was drawn to check the model (registry/table/random-check.ts).
 */
const statusSchema = z.enum([
  'labelled',
  'corrected',
  'imported',
  'generated',
  'predicted',
  'review',
  'sample',
  'skipped',
  'empty',
]);
export type RowStatus = z.infer<typeof statusSchema>;

export const needsReview = (status: RowStatus): boolean =>
  status === 'review' || status === 'sample' || status === 'skipped' || status === 'empty';

export const predictedValueSchema = z.object({
  value,
  /** The probability of a single label. Null for other values, and if the model is not calibrated. */
  confidence: z.number().nullable(),
  /** The model's own probability of the value or, for a set of labels or spans, of its least certain part. */
  probability: z.number().optional(),
  /** True if such predictions were measured to be reliable on the test set (runs/table/predict-table.ts). */
  isReliable: z.boolean(),
});
export type PredictedValue = z.infer<typeof predictedValueSchema>;

/** Why a row has no prediction, or why its prediction needs care. */
export const predictionNotesSchema = z.array(
  z.enum([
    'empty',
    'too-long',
    'truncated',
    'noSpan',
    'shorter',
    'longer',
    'wording',
    'language',
    'unredactable',
    'limit',
    'loop',
    'redrafted',
    'unsupported',
  ]),
);
export type PredictionNotes = z.infer<typeof predictionNotesSchema>;

const rowValuesSchema = listedLabelSchema.extend({
  id: z.string().nullable(),
  human: z.array(value).nullable(),
  predicted: z.array(predictedValueSchema).nullable(),
  status: statusSchema,
});

/** A test row shows no prediction until a person has decided, or the model would be scored against itself. */
export const isBlind = ({ part, human }: Pick<z.infer<typeof rowValuesSchema>, 'part' | 'human'>): boolean =>
  part === 'test' && human === null;

const tableRowSchema = rowValuesSchema.extend({
  /** The start of the redacted text. */
  excerpt: z.string(),
  /** The probability by which the row is sorted. */
  probability: z.number().nullable(),
  notes: predictionNotesSchema,
});
export type TableRow = z.infer<typeof tableRowSchema>;

/** A value that a row had until it was corrected, or replaced by the file `fileName`. `values` is null if only the text was replaced. */
export const earlierValueSchema = z.object({
  values: z.array(value).nullable(),
  by: z.string().nullable(),
  untilMs: z.number(),
  fileName: z.string().optional(),
  /** True for a prediction that a person has overruled. */
  isPrediction: z.literal(true).optional(),
});
export type EarlierValue = z.infer<typeof earlierValueSchema>;

export const rowSpansSchema = z.array(z.object({ start: count, end: count, label: z.string() })).max(10_000);

/** What was typed into the fields of a form. An empty entry means "not stated". */
export const entriesSchema = z
  .array(z.strictObject({ name: z.string().max(400), entry: z.string().max(400) }))
  .max(200);

/** A person's value for a row: a response, all its spans, its labels, or those fields of its form that change. */
export const correctionSchema = z.strictObject({
  row: count,
  by: labellerSchema,
  value: z.union([
    z.string().trim().min(1).max(100_000),
    rowSpansSchema,
    z.strictObject({ labels: listedLabelSchema.shape.labels }),
    z.strictObject({ entries: entriesSchema }),
  ]),
});
export type Correction = z.infer<typeof correctionSchema>;

/** A response, spans or labels that a person has begun and not saved. */
export const draftValueSchema = z.union([
  z.string().max(100_000),
  rowSpansSchema,
  z.strictObject({ labels: listedLabelSchema.shape.labels }),
]);
export type DraftValue = z.infer<typeof draftValueSchema>;

/** A part of one of a row's texts, in UTF-16 code units. */
export const textPlaceSchema = z.object({ field: z.enum(['first', 'second']), start: count, end: count });
export type TextPlace = z.infer<typeof textPlaceSchema>;

/** What a reviewer sees of a prediction apart from its value. Each task has only some of these. */
const reasonsSchema = z.object({
  notes: predictionNotesSchema,
  /** The most probable labels, in descending order. */
  probabilities: z.array(z.object({ label: z.string(), probability: z.number() })).optional(),
  /** The deciding passages, each with the label for which it speaks. */
  passages: z.array(textPlaceSchema.extend({ label: z.string() })).optional(),
  spans: rowSpansSchema.optional(),
  fields: z.array(filledValueSchema.pick({ quote: true, review: true })).optional(),
  checked: checkedResponseSchema.optional(),
});
export type Reasons = z.infer<typeof reasonsSchema>;

/** One row with its whole redacted text. A blind row has neither a prediction nor reasons. */
export const openedRowSchema = rowValuesSchema.extend({
  ...labelTextSchema.shape,
  reasons: reasonsSchema,
  /** The spans that a person marked or the file gave. */
  spans: rowSpansSchema.optional(),
  /** The row's half-filled form. */
  draft: entriesSchema.optional(),
  draftValue: draftValueSchema.optional(),
  history: z.array(earlierValueSchema),
});
export type OpenedRow = z.infer<typeof openedRowSchema>;

/** The model in use, whose predictions are in the table. */
export const tableModelSchema = z.object({
  id: z.string(),
  from: z.enum(['run', 'study']),
  /** Its number among the dataset's models, if that was recorded. */
  number: z.int().positive().optional(),
  isTestRun: z.boolean(),
  /** The number of test rows that had a value when they were predicted, and the number of those that were predicted exactly. */
  tested: count,
  right: count,
  /** False if no prediction can go without a review. */
  hasReliable: z.boolean(),
  /** The decision threshold with which the table was predicted, if that was recorded. */
  threshold: z.number().optional(),
  /**
   * Set if this model has replaced its own predictions, as after a change of its threshold. `changed` counts those that got another value.
   * It is missing if the job was interrupted, because the earlier values are then gone.
   */
  renewal: z.object({ atMs: z.number(), changed: count.optional() }).optional(),
});
export type TableModel = z.infer<typeof tableModelSchema>;

/**
 * A model that was trained on a dataset. `canBeScored` is false if a later import asks another question, or if the rows that the model
 * has seen cannot be found in it.
 */
export const datasetModelSchema = tableModelSchema.pick({ id: true, from: true }).extend({
  number: z.int().positive(),
  version: z.int().positive(),
  startedAtMs: z.number(),
  rowsUsed: count,
  canBeScored: z.boolean(),
});
export type DatasetModel = z.infer<typeof datasetModelSchema>;

/** How another model does beside the one in use, on the test rows that neither has seen. */
export const modelComparisonSchema = z.object({
  rows: count,
  rightInUse: count,
  rightOther: count,
  verdict: z.enum(['better', 'worse', 'unclear']),
});
export type ModelComparison = z.infer<typeof modelComparisonSchema>;

export const tablePageSchema = z.object({
  /** The version that the rows' positions refer to. */
  version: z.int().positive(),
  rows: z.array(tableRowSchema),
  /** Counts from 0. It is the last page if the requested one no longer exists. */
  page: count,
  matches: count,
  total: count,
  toReview: count,
  /** The number of rows that hide their prediction. */
  hidden: count,
  /** The number of matches whose patient's ID is the search. */
  ofPatient: count,
  /** The random sample of added rows: how many await a value, how many have one and a prediction, and how many of those agree. */
  sample: z.object({ open: count, checked: count, right: count }),
  model: tableModelSchema.nullable(),
});
export type TablePage = z.infer<typeof tablePageSchema>;

/** Returns a row's values in order. `name` is null unless the value is a form's field, and `isText` marks a value that quotes a text. */
export function valueColumns({
  form,
  task,
}: Pick<DatasetCard, 'form' | 'task'>): readonly { readonly name: string | null; readonly isText: boolean }[] {
  if (form !== undefined) return form.fields.map(({ name, type }) => ({ name, isText: type === 'text' }));
  return hasTarget(task) ? [{ name: null, isText: isGenerative(task) || hasOffsets(task) }] : [];
}
