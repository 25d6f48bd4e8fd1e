// Decides how a model generates its responses. The options of its run or the terms of its study decide, never the training rows, so every
// copy of the model decodes alike and differential privacy is not affected.

import { failureFor } from '../i18n/failure-messages.ts';
import type { Decoding } from '../schemas/results/generation-metrics.ts';
import { responds, type Task } from '../schemas/tasks/index.ts';
import type { Reading } from './reading.ts';

type Model = Pick<Reading, 'form'> & {
  readonly task: Task;
  readonly decoding?: Decoding | undefined;
  readonly split?: { readonly keepsModel?: true | undefined } | undefined;
};

/** A server that keeps the model does not get the prompt's tokens, which summary decoding needs. */
export const canChooseDecoding = ({ task, form, split }: Model): boolean =>
  responds(task) && form === undefined && !split?.keepsModel;

/**
 * Returns the decoding of a saved model. The user's choice takes precedence over the one from training.
 * @throws Failure option-invalid if the model cannot decode as the user asked.
 */
export function chosenDecoding(asked: Decoding | null | undefined, model: Model): Decoding {
  if (canChooseDecoding(model)) return asked ?? model.decoding ?? 'plain';
  if (asked === 'summary' || asked === 'drafts') throw failureFor('option-invalid', 'decodingUnused');
  return 'plain';
}

/** Returns the decoding of a model that is trained with these settings. @throws As `chosenDecoding` does. */
export const trainedDecoding = (settings: Model): Decoding =>
  chosenDecoding(settings.decoding, { ...settings, decoding: 'drafts' });
