// Schemas for adding the rows of another file to a dataset (docs/guides/adding-letters.md). They hold counts, column names and labels, but no text.

import { z } from 'zod';
import { dataNoteSchema } from './notes.ts';

const count = z.int().nonnegative();

/** What adding a file does. Each row of the file is new, changed, unchanged or left out. */
export const additionSummarySchema = z.object({
  fileName: z.string(),
  /** The record ID's column, or null if rows are recognised by their text. */
  matchedBy: z.string().nullable(),
  added: count,
  changed: count,
  unchanged: count,
  /** Of the changed rows, those whose text is replaced. */
  changedTexts: count,
  /** The rows in which a person's value stays although the file has another. */
  keptValues: count,
  /** The rows whose label cells are all empty. */
  withoutValue: count.optional(),
  /** The new rows whose patient ID is empty. */
  withoutPatient: count.optional(),
  /** The new rows that share a short text with a withdrawn patient. */
  likeWithdrawn: count.optional(),
  /** The labels that the dataset does not have yet. */
  newLabels: z.array(z.string()).optional(),
  leftOut: z.object({
    withdrawn: count,
    repeated: count,
    identifiers: count,
    unreadable: count,
    withoutText: count,
    outsideLimits: count,
  }),
  /** The file's columns that the dataset's first file did not have. They are not read. */
  newColumns: z.array(z.string()),
  /** The dataset's label columns, if the file has none of them. */
  absentColumns: z.array(z.string()),
  /** True if most of the known IDs come with another text, as they do if each export numbers its rows from 1. */
  needsConfirmation: z.boolean(),
  /** True if a steward redacted further identifiers by hand in the first file, which is not repeated for the new rows. */
  lacksManualRedaction: z.boolean(),
  notes: z.array(dataNoteSchema),
});
export type AdditionSummary = z.infer<typeof additionSummarySchema>;
