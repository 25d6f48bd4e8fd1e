// The limits that a study's terms put on the number of a hospital's responses. The hospital enforces them itself
// (programs/hospital/study-schedule.ts), and recipe/response-limits.ts derives them for a new study.

import { z } from 'zod';

const count = z.int().nonnegative();

export const responseLimitsSchema = z.strictObject({
  /** The maximum number of gradients is the larger of `gradients` and `gradientsPerThousandRows` for the rows of all hospitals. */
  gradients: count,
  gradientsPerThousandRows: count,
  /** The sums over the training rows in the linear stage. */
  linearSums: count,
  /** The sums over the validation rows after one round, for one set of hospitals and rows. */
  validationSums: count,
  /** How often one step, round or model selection may be repeated because the hospitals or their rows have changed. */
  repeats: count,
  /** How often a server that was restarted may go back and continue with other requests than before. */
  rollbacks: count,
});
export type ResponseLimits = z.infer<typeof responseLimitsSchema>;

/** A hospital assumes this many training rows for another hospital whose row count it has not been sent. */
export const assumedRows = 1_000_000;

/** How often a hospital responds to the very same message on one connection. */
export const maxDuplicates = 20;

export const maxGradients = ({ gradients, gradientsPerThousandRows }: ResponseLimits, rows: number): number =>
  Math.max(gradients, gradientsPerThousandRows * Math.ceil(rows / 1000));
