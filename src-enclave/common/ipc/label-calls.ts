// The calls for a dataset's table and its labels, shared by the app and enclave contracts. Every change is on disk before its call returns.
// Only `page`, `text` and the calls on the second sample return redacted text, and the audit log counts each text before it is sent.

import { z } from 'zod';
import { datasetCardSchema, datasetIdSchema } from '../schemas/datasets/dataset.ts';
import {
  agreementViewSchema,
  labelDecisionSchema,
  labelFilterSchema,
  reviewSummarySchema,
  labelTextSchema,
  likelyMistakesSchema,
  maxSecondSample,
  secondSampleSchema,
} from '../schemas/datasets/label-review.ts';
import { labelAnswerSchema, labellerSchema } from '../schemas/datasets/labelling.ts';
import {
  tableExportFormats,
  tablePageSchema,
  earlierValueSchema,
  rowSpansSchema,
  textCorrectionSchema,
} from '../schemas/datasets/dataset-table.ts';
import { resultLanguages } from '../i18n/result-numbers.ts';
import { savedSchema } from './app-records.ts';
import { invoke } from './contract.ts';
import { earlierValuesSchema } from '../schemas/datasets/earlier-values.ts';
import { entriesSchema } from './form-review-calls.ts';
import {
  additionChoicesSchema,
  additionSummarySchema,
  datasetFileSchema,
  fileRemovalSchema,
} from '../schemas/datasets/additions.ts';

const dataset = z.strictObject({ dataset: datasetIdSchema });
const count = z.int().nonnegative();

/** `version` selects the table of an earlier version. */
const table = dataset.extend({ version: z.int().positive().optional() });

const labelExportSchema = table.extend({
  format: z.enum(tableExportFormats),
  language: z.enum(resultLanguages),
  includesText: z.boolean(),
});
export type LabelExport = z.infer<typeof labelExportSchema>;

export const labelCalls = {
  summary: invoke(dataset, reviewSummarySchema),
  page: invoke(table.extend({ filter: labelFilterSchema, page: count }), tablePageSchema),
  /** `draft` is the row's half-filled form, if it has one. */
  text: invoke(
    table.extend({ row: count }),
    labelTextSchema.extend({
      draft: entriesSchema.optional(),
      spans: rowSpansSchema.optional(),
      /** The predicted spans. A test row never has them. */
      suggestedSpans: rowSpansSchema.optional(),
      history: z.array(earlierValueSchema),
    }),
  ),
  correct: invoke(dataset.extend(textCorrectionSchema.shape), z.void()),
  /** Stores the addition that `planAddition` last described. */
  add: invoke(dataset.extend({ replacesTexts: z.boolean() }), z.void()),
  files: invoke(dataset, z.array(datasetFileSchema)),
  /** Describes what removing the file with this number would do, and stores nothing. */
  planFileRemoval: invoke(dataset.extend({ file: z.int().positive() }), fileRemovalSchema),
  /** Returns the ID of the certificate, or null if no row has left. */
  removeFile: invoke(dataset.extend({ file: z.int().positive() }), z.string().nullable()),
  /** Gives, corrects or confirms a row's labels. The row is then no longer listed as a likely mistake. */
  decide: invoke(dataset.extend(labelDecisionSchema.shape), z.void()),
  /** Starts checking a batch of training rows in the background, and returns the progress or the result. Call it again to poll. */
  mistakes: invoke(dataset.extend({ batch: count }), likelyMistakesSchema),
  agreement: invoke(dataset, agreementViewSchema),
  /** Draws a random sample for a second annotator from the rows that other people labelled. */
  drawSample: invoke(dataset.extend({ by: labellerSchema, rows: z.int().min(1).max(maxSecondSample) }), z.void()),
  showSample: invoke(dataset, secondSampleSchema),
  answerSample: invoke(dataset.extend(labelAnswerSchema.omit({ by: true }).shape), secondSampleSchema),
  undoSample: invoke(dataset, secondSampleSchema),
  /** Makes the sample's labels final and drops its unanswered rows. */
  finishSample: invoke(dataset, z.void()),
  /** Describes the table of an earlier version. */
  ofVersion: invoke(
    dataset.extend({ version: z.int().positive() }),
    z.object({ card: datasetCardSchema, summary: reviewSummarySchema }),
  ),
  /** Counts the labels and forms that only earlier imports have. */
  earlier: invoke(dataset, earlierValuesSchema),
  /** Copies those of them that apply to the newest import. */
  restore: invoke(dataset, earlierValuesSchema),
  /** Saves the whole table. Returns null if the user cancels. */
  export: invoke(labelExportSchema, savedSchema.nullable()),
  /** Ends the review and releases its texts and its model. */
  close: invoke(z.void(), z.void()),
} as const;

export const enclaveLabelCalls = {
  ...labelCalls,
  /** Compares a file with the dataset, and stores nothing. */
  planAddition: invoke(
    dataset.extend({ path: z.string().min(1).max(4096), ...additionChoicesSchema.shape }),
    additionSummarySchema,
  ),
  export: invoke(labelExportSchema.extend({ folder: z.string().min(1).max(4096) }), savedSchema),
} as const;
