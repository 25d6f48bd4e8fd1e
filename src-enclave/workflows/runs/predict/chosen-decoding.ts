// Decides how a saved model generates its responses.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Reading } from '../../../common/options/reading.ts';
import type { Decoding } from '../../../common/schemas/results/generation-metrics.ts';
import type { TextProfile } from '../../../common/schemas/results/predictions.ts';
import { responds, type Task } from '../../../common/schemas/tasks/index.ts';
import { adapterFolder } from '../../../ml/model/adapters/adapter-folder.ts';
import { readOptionalProfile } from './text-profile.ts';

/** Reads the text profile of an adapter that responds. Other models do not need theirs in order to be evaluated or exported. */
export async function readResponseProfile(
  adapter: string | null,
  task: Task | undefined,
): ReturnType<typeof readOptionalProfile> {
  const isNeeded = adapter !== null && task !== undefined && responds(task);
  return await readOptionalProfile(isNeeded ? adapterFolder(adapter) : null);
}

/** The user's choice takes precedence over the one from training. @throws Failure option-invalid if the model writes no responses. */
export function chosenDecoding(
  asked: Decoding | null | undefined,
  { task, form }: Pick<Reading, 'form'> & { readonly task: Task },
  profile: TextProfile | null,
): Decoding {
  if (asked === 'summary' && (!responds(task) || form)) throw failureFor('option-invalid', 'decodingUnused');
  return asked ?? profile?.decoding ?? 'plain';
}
