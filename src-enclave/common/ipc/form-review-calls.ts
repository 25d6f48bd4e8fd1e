// The calls for filling and reviewing the forms of a dataset's letters, which the app contract and the enclave contract share.
// Only `showForm` returns redacted text, and the audit log counts it before it is sent. See docs/label-and-review.md#fill-forms.

import { z } from 'zod';
import { datasetIdSchema } from '../schemas/datasets/dataset.ts';
import { entriesSchema } from '../schemas/datasets/dataset-table.ts';
import { labellerSchema } from '../schemas/datasets/labelling.ts';
import { filledValueSchema } from '../schemas/results/filled-form.ts';
import { triedModelSchema } from '../schemas/results/tried-models.ts';
import { formSchema, schemaFileSchema } from '../schemas/tasks/fields/form.ts';
import { dataNoteSchema } from '../schemas/datasets/notes.ts';
import { modelNameSchema } from './app-records.ts';
import { invoke } from './contract.ts';

const count = z.int().nonnegative();
/** A row is identified by its position in one version of a dataset. */
const place = { dataset: datasetIdSchema, version: z.int().positive(), row: count };

/**
 * The model that suggests values: a trained one, or a published generative model that reads only the fields' descriptions. Null selects the
 * linear extractor, which learns from the dataset's filled forms.
 */
const fillerSchema = z.union([triedModelSchema, z.strictObject({ model: modelNameSchema })]).nullable();
export type FormFiller = z.infer<typeof fillerSchema>;

/** How many of the values that a model gave for a field were right, on filled forms that it had not learned from. */
const fieldScoreSchema = z.object({ right: count, given: count });

const formQueueSchema = z.object({
  version: place.version,
  /** The rows of this batch: half-filled forms, and then the least certain. It is empty if no letter is left. */
  rows: z.array(count),
  /** The number of letters that are left after this batch. */
  later: count,
  /** The row at which the next batch starts. */
  next: count,
  /** The name of the last reviewer, or else of the person who imported the dataset. */
  by: z.string(),
});
export type FormQueue = z.infer<typeof formQueueSchema>;

const formToReviewSchema = z.object({
  text: z.string(),
  /** A test row gets no suggestions, because a person who follows them inflates the model's measured accuracy. */
  isTestRow: z.boolean(),
  /** Every field of the dataset in its order, with the model's value if it is suggested. */
  values: z.array(
    filledValueSchema.extend({
      /** The measurement that justifies the suggestion. Null if nothing is suggested. */
      score: fieldScoreSchema.nullable(),
      /** True if the row has an imported value that the redacted letter does not state. It may be an identifier, so it is not sent. */
      isHidden: z.boolean(),
      /** The value that a person saved or imported. */
      saved: filledValueSchema.shape.value.optional(),
      /** What was typed into a form that has not been saved since. */
      draft: z.string().optional(),
    }),
  ),
});
export type FormToReview = z.infer<typeof formToReviewSchema>;

const reviewedFormSchema = z.strictObject({
  ...place,
  by: labellerSchema,
  /** Fields that are not listed keep their values. */
  entries: entriesSchema,
});
export type ReviewedForm = z.infer<typeof reviewedFormSchema>;

export const formReviewCalls = {
  /** Returns the form that a schema defines, and those `columns` of a table that are its fields. `others` have another use. */
  readForm: invoke(
    z.object({
      schema: schemaFileSchema,
      columns: z.array(z.string()),
      others: z.array(z.string()),
      /** The columns that the user has chosen as fields. A field that is flagged as an identifier needs this. */
      confirmed: z.array(z.string()).optional(),
    }),
    z.object({ form: formSchema, notes: z.array(dataNoteSchema), columns: z.array(z.string()) }),
  ),
  /** Measures the model, and returns the next rows that nobody has reviewed, from the row `start` on. */
  formQueue: invoke(z.object({ filler: fillerSchema, dataset: datasetIdSchema, start: count }), formQueueSchema),
  showForm: invoke(z.object({ filler: fillerSchema, ...place }), formToReviewSchema),
  /** Returns when the linear extractor has learned from the latest forms. `formQueue` does not wait for that after its first batch. */
  formsLearned: invoke(z.void(), z.void()),
  /** Stores a half-filled form, which is not a label. Its entries need not be valid. */
  draftForm: invoke(reviewedFormSchema.omit({ by: true }), z.void()),
  /** Returns the least number of forms that must still be filled before a model can be trained and tested. */
  missingForms: invoke(z.object({ dataset: datasetIdSchema }), count),
} as const;
