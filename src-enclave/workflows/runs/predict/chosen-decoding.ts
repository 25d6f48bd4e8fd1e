// Decides how a saved model generates its responses.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Reading } from '../../../common/options/reading.ts';
import type { Decoding } from '../../../common/schemas/results/generation-metrics.ts';
import { responds, type Task } from '../../../common/schemas/tasks/index.ts';

/** The user's choice takes precedence over the one from training. @throws Failure option-invalid if the model writes no responses. */
export function chosenDecoding(
  asked: Decoding | null | undefined,
  { task, form, decoding }: Pick<Reading, 'form'> & { readonly task: Task; readonly decoding?: Decoding | undefined },
): Decoding {
  if (asked === 'summary' && (!responds(task) || form)) throw failureFor('option-invalid', 'decodingUnused');
  return asked ?? decoding ?? 'plain';
}
