// Schemas for reviewing a dataset's labels: the list, the likely mistakes and the second annotator's sample. A label is an index into the
// dataset's label names, and `row` is a row's position in the stored version. See docs/label-and-review.md#check-the-labels.

import { z } from 'zod';
import { dataNoteSchema } from './notes.ts';
import { agreementSchema } from '../results/kappa.ts';
import { datasetRowSchema } from './dataset.ts';
import { labellerSchema } from './labelling.ts';
import { maxLabels } from '../tasks/max-labels.ts';

const count = z.int().nonnegative();
const labels = z.array(count).max(maxLabels);
const { part } = datasetRowSchema.shape;

export const labelsPerPage = 25;
export const maxSecondSample = 1000;

/** A null field matches every row. */
export const labelFilterSchema = z.strictObject({
  label: z.union([count, z.literal('skipped')]).nullable(),
  by: labellerSchema.nullable(),
  part: part.nullable(),
  /** The number of the file that brought the row. */
  file: count.nullable(),
  /** A patient ID, or words and "quoted phrases" that the redacted text or the record ID must all contain, ignoring case. */
  search: z.string().max(300),
  isToReview: z.boolean(),
  /** A predicted label, kind of entity, or value of the form's field `at`. `hidden` selects the rows that hide their prediction. */
  predicted: z
    .union([z.strictObject({ at: count, value: z.union([z.string().max(2000), z.boolean()]) }), z.literal('hidden')])
    .nullable(),
  /** The order of the file, or by probability with the highest or the lowest first. */
  order: z.enum(['file', 'highest', 'lowest']),
});
export type LabelFilter = z.infer<typeof labelFilterSchema>;
export const noLabelFilter: LabelFilter = {
  label: null,
  by: null,
  part: null,
  file: null,
  search: '',
  isToReview: false,
  predicted: null,
  order: 'file',
};

export const listedLabelSchema = z.object({
  row: count,
  /** The row's number in the imported file, counted from 1. Null if the import did not record it. */
  sourceRow: count.nullable(),
  /** The file that brought the row, if it was added after the import. */
  fileName: z.string().optional(),
  /** The user's own record ID. */
  id: z.string().nullish(),
  part,
  isSkipped: z.boolean(),
  labels,
  /** The annotator, or null if the label came from the imported file. */
  by: z.string().nullable(),
  /** The original annotator, if the label has been corrected. */
  correctedFrom: z.string().nullable(),
});
export type ListedLabel = z.infer<typeof listedLabelSchema>;

export const reviewSummarySchema = z.object({
  names: z.array(z.string()),
  annotators: z.array(z.string()),
  /** The default name for corrections: the most recent annotator, or else the person who signed the import. */
  by: z.string(),
  /** A warning if the record IDs are identifiers. */
  idNote: dataNoteSchema.nullable().optional(),
  /** True if texts cannot be exported, because the dataset is not signed or has no permission in force. */
  withholdsTexts: z.boolean().optional(),
});
export type ReviewSummary = z.infer<typeof reviewSummarySchema>;

export const labelTextSchema = z.object({ first: z.string(), second: z.string().nullable() });
export type LabelText = z.infer<typeof labelTextSchema>;

/** A reviewer's decision on a row. Passing the row's current labels confirms them. */
export const labelDecisionSchema = z.strictObject({
  row: count,
  labels,
  by: labellerSchema,
  /** True if the decision resolves a disagreement between two annotators. */
  resolves: z.boolean(),
});
export type LabelDecision = z.infer<typeof labelDecisionSchema>;

/** The search for likely mistakes. A large training set is checked in several batches. */
export const likelyMistakesSchema = z.discriminatedUnion('state', [
  z.object({ state: z.literal('working'), fraction: z.number() }),
  z.object({ state: z.literal('too-few') }),
  z.object({
    state: z.literal('done'),
    checked: count,
    batches: count,
    /** The unreviewed rows on which the model disagrees with the label, strongest disagreement first. */
    rows: z.array(listedLabelSchema.extend({ suggested: labels })),
  }),
]);
export type LikelyMistakes = z.infer<typeof likelyMistakesSchema>;

/** The second annotator's unfinished sample. It never contains a first label. */
export const secondSampleSchema = z.object({
  by: z.string(),
  done: count,
  rows: count,
  canUndo: z.boolean(),
  /** The current row with the labels ticked so far, or null when all rows are done. */
  shown: labelTextSchema.extend({ row: count, labels }).nullable(),
});
export type SecondSample = z.infer<typeof secondSampleSchema>;

const annotationSchema = z.object({ labels, by: z.string() });

export const agreementViewSchema = z.object({
  /** The progress of an unfinished sample. Its labels are not part of the other fields. */
  unfinished: secondSampleSchema.pick({ by: true, done: true, rows: true }).nullable(),
  /** In a multi-label task, the annotators agree on a row only if all its labels match. Null until a sample is finished. */
  overall: agreementSchema.nullable(),
  /** The agreement on each label in a multi-label task. Empty for other tasks. */
  byLabel: z.array(agreementSchema),
  /** The number of rows that the second annotator skipped. */
  skipped: count,
  disagreements: z.array(
    listedLabelSchema.extend({ first: annotationSchema, second: annotationSchema, resolvedBy: z.string().nullable() }),
  ),
});
export type AgreementView = z.infer<typeof agreementViewSchema>;
