// The schema of what the leakage check (data/rows/leakage) found in a test set. It holds counts and a column's name, never an ID or a text.

import { z } from 'zod';

const count = z.int().nonnegative();

export const leakageSchema = z.object({
  /** The number of test rows that share a patient or a text with the training set. A row that shares both counts once. */
  rows: count,
  samePatient: count,
  duplicates: count,
  nearDuplicates: count,
  /** The column that was taken as the patient ID, if the user named none. */
  patientColumn: z.string().optional(),
  /** The result on the other test rows. Null if there are none, or if they lack the positives that the measure needs. */
  without: z
    .object({
      examples: count,
      measure: z.enum(['accuracy', 'f1', 'macroF1', 'microF1', 'wholeForms', 'perplexity']),
      score: z.number(),
    })
    .nullable(),
  /** True if these figures rest on one to four rows or positives, and so must not be published (docs/data-protection.md#small-counts). */
  hasSmallCount: z.boolean(),
});
export type Leakage = z.infer<typeof leakageSchema>;

/** True if so many test rows are affected that the user is warned before training. Results mention any number. */
export const isNoticeable = (rows: number, testRows: number): boolean => rows > 0.02 * testRows;
