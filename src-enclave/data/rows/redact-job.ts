// Redacts the rows of a run on any thread (base/parallel).

import type { Job } from '../../common/base/parallel/job.ts';
import type { Masking } from '../../common/schemas/datasets/masking.ts';
import { specOf, isGenerative, type Task } from '../../common/schemas/tasks/index.ts';

type Texts = { readonly first: string; readonly second: string | null; readonly outcome: string };

/** Class labels are left as they are, and span offsets are adjusted. */
export const redactJob: Job<{ readonly masking: Masking; readonly task: Task }, Texts, Texts> = {
  name: 'redact',
  open: async ({ masking, task }) => {
    // Imported lazily because its word lists take as long to load as all the other code that reads rows.
    const mask = (await import('../identifiers/default-redaction.ts')).editedAs.bind(null, masking);
    return {
      each: ({ first, second, outcome }) => {
        const { text, edits } = mask(first);
        return {
          first: text,
          second: second === null ? null : mask(second).text,
          outcome: isGenerative(task)
            ? mask(outcome).text
            : (specOf(task).target.offsets?.moved(outcome, edits) ?? outcome),
        };
      },
    };
  },
};
