// The calls with which a data steward completes an import whose sign-off was postponed.

import { z } from 'zod';
import { invoke } from './contract.ts';
import { datasetCardSchema, datasetIdSchema, signatureSchema } from '../schemas/datasets/dataset.ts';
import { samplePageSchema, sampleRequestSchema } from '../schemas/datasets/import-view.ts';
import { readSampleSchema } from '../schemas/datasets/text-sample.ts';

const signOffSchema = z.strictObject({
  dataset: datasetIdSchema,
  name: signatureSchema.shape.name,
  /** The steward's declaration that they know of no other information in the rows that could identify a person. */
  noOtherIdentifiers: z.literal(true),
  /** How many texts of `storedSample` the steward read, and the missed identifiers that they marked. */
  sample: readSampleSchema.omit({ of: true }),
});
export type SignOff = z.infer<typeof signOffSchema>;

export const signOffCalls = {
  /** Returns a random sample of an unsigned dataset's redacted texts, and logs the access. */
  storedSample: invoke(z.strictObject({ dataset: datasetIdSchema, ...sampleRequestSchema.shape }), samplePageSchema),
  /** Signs the dataset and returns its newest card. Redacting missed identifiers creates a new version, which keeps all labels. */
  signOff: invoke(signOffSchema, datasetCardSchema),
} as const;
