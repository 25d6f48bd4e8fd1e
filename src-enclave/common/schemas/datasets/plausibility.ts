// The results of the plausibility check (data/rows/plausibility.ts) as the terminal and the app use them. Its findings are notes about the data.
// A finding with strong evidence is a "doubt": it stops training until the user confirms that the data was read correctly.

import { z } from 'zod';
import type { ImportFacts } from './import-facts.ts';
import type { DataNote } from '../../i18n/note-messages.ts';
import { fileQuestionSchema } from './file-questions.ts';
import { dataNoteSchema } from './notes.ts';

/** These notes are always doubts. The missing part of an export may hold refusals, and a text that is its label scores perfectly. */
const doubtCodes = new Set(['cut-short', 'more-pages', 'retraction-without-id', 'text-is-answer']);

export const isDoubt = ({ code, args }: DataNote): boolean => args['evidence'] === 'strong' || doubtCodes.has(code);

type ImportState = {
  readonly answers: { readonly identifiers?: { readonly confirmedReading?: boolean | string | undefined } | undefined };
  readonly facts: Pick<ImportFacts, 'reading' | 'sample'>;
};

/** Returns the doubts about an import's rows, unless the user has confirmed this reading of them. */
export function openDoubts({ answers, facts }: ImportState): readonly DataNote[] {
  const confirmed = answers.identifiers?.confirmedReading ?? false;
  return confirmed === true || confirmed === facts.sample?.of ? [] : (facts.reading?.notes.filter(isDoubt) ?? []);
}

const count = z.int().nonnegative();

/** The labels as they were understood. It holds no text of a row. */
const labelSummarySchema = z.object({
  /** The most frequent labels. `rows` is null if the count is suppressed for being too small. */
  labels: z.array(z.object({ label: z.string(), rows: count.nullable() })),
  /** The number of labels that are not listed. */
  others: count,
  /** The labels of the first rows, which the user can compare with the file. `row` counts from 1 below the header. */
  examples: z.array(z.object({ row: count, labels: z.array(z.string()) })),
});
export type LabelSummary = z.infer<typeof labelSummarySchema>;

/** The result of checking the first `rows` usable rows of a file. While a `question` is open, no row has been checked. */
export const checkedReadingSchema = labelSummarySchema.extend({
  rows: count,
  notes: z.array(dataNoteSchema),
  question: fileQuestionSchema.optional(),
});
export type CheckedReading = z.infer<typeof checkedReadingSchema>;
