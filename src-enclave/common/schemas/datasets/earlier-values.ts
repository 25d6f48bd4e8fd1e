// The report on the labels and forms that people entered in a dataset's earlier imports. It holds counts, never values.

import { z } from 'zod';

const count = z.int().nonnegative();

/** The reasons why a value stays in its earlier version. Their messages are in common/i18n/en/import-problems.ts. */
const leftReasonSchema = z.enum(['unmatched', 'ambiguous', 'redefined', 'conflict', 'identifier', 'damaged']);
export type LeftReason = z.infer<typeof leftReasonSchema>;

export const earlierValuesSchema = z.object({
  /** The number of rows of the newest version that get a value, or would get one. */
  copied: count,
  /** The number of those rows that were in another set (training, validation or test) before. */
  moved: count,
  left: z.array(z.object({ version: z.int().positive(), reason: leftReasonSchema, rows: count })),
});
export type EarlierValues = z.infer<typeof earlierValuesSchema>;
