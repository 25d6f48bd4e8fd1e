// Redacts the rows of a run on any thread (base/parallel).

import type { Job } from '../../common/base/parallel/job.ts';
import type { Masking } from '../../common/schemas/datasets/masking.ts';
import { specOf, isGenerative, type Task } from '../../common/schemas/tasks/index.ts';
import type { OwnIdentifier } from '../readers/own-identifiers.ts';

type Texts = { readonly first: string; readonly second: string | null; readonly outcome: string };

/** Class labels are left as they are, and span offsets are adjusted. */
export const redactJob: Job<
  { readonly masking: Masking; readonly task: Task },
  Texts & { readonly own?: readonly OwnIdentifier[] },
  Texts
> = {
  name: 'redact',
  open: async ({ masking, task }) => {
    // Imported lazily because its word lists take as long to load as all the other code that reads rows.
    const mask = (await import('../identifiers/default-redaction.ts')).editedAs.bind(null, masking);
    return {
      each: ({ first, second, outcome, own }) => {
        const { text, edits } = mask(first, own);
        return {
          first: text,
          second: second === null ? null : mask(second, own).text,
          outcome: isGenerative(task)
            ? mask(outcome, own).text
            : (specOf(task).target.offsets?.moved(outcome, edits) ?? outcome),
        };
      },
    };
  },
};
