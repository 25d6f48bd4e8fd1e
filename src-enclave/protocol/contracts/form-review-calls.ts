// The calls for reviewing the forms that a model fills from a dataset's letters, which the app contract and the enclave contract share.
// Only `showForm` returns redacted text, and the audit log counts it before it is sent. See docs/reviewing-forms.md.

import { z } from 'zod';
import { datasetIdSchema } from '../datasets/dataset.ts';
import { labellerSchema } from '../datasets/labelling.ts';
import { filledValueSchema } from '../results/filled-form.ts';
import { triedModelSchema } from '../results/tried-models.ts';
import { modelNameSchema } from './app-records.ts';
import { invoke } from './contract.ts';

const count = z.int().nonnegative();
/** A row is identified by its position in one version of a dataset. */
const place = { dataset: datasetIdSchema, version: z.int().positive(), row: count };

/** The model that fills the forms: a trained one, or a published generative model that reads only the fields' descriptions. */
const fillerSchema = z.union([triedModelSchema, z.strictObject({ model: modelNameSchema })]);
export type FormFiller = z.infer<typeof fillerSchema>;

const formQueueSchema = z.object({
  version: place.version,
  /** The rows of this batch, starting with the one that has the least certain value. */
  rows: z.array(count),
  /** The row at which the next batch starts. Null if this is the last one. */
  next: count.nullable(),
  /** The name of the last reviewer, or else of the person who imported the dataset. */
  by: z.string(),
});
export type FormQueue = z.infer<typeof formQueueSchema>;

const formToReviewSchema = z.object({
  text: z.string(),
  /** The model's values, least certain first. */
  values: z.array(
    filledValueSchema.extend({
      /** True if the imported table states another value. That value is not sent, because it has not been redacted. */
      differs: z.boolean(),
      /** The reviewer's value, if the form has already been saved. */
      saved: filledValueSchema.shape.value.optional(),
    }),
  ),
});
export type FormToReview = z.infer<typeof formToReviewSchema>;

const reviewedFormSchema = z.strictObject({
  ...place,
  by: labellerSchema,
  /** An empty entry means "not stated". Fields that are not listed keep their values. */
  entries: z.array(z.strictObject({ name: z.string().max(400), entry: z.string().max(400) })).max(200),
});
export type ReviewedForm = z.infer<typeof reviewedFormSchema>;

export const formReviewCalls = {
  /** Fills the forms of the next rows that nobody has reviewed, from the row `start` on. */
  formQueue: invoke(z.object({ filler: fillerSchema, dataset: datasetIdSchema, start: count }), formQueueSchema),
  showForm: invoke(z.object({ filler: fillerSchema, ...place }), formToReviewSchema),
  /** The form is on disk when this call returns. `labelling.keep` adds it to the dataset's next version. */
  saveForm: invoke(reviewedFormSchema, z.void()),
} as const;
