// Words the warnings of runs and studies for the app and the reports. A warning has a code, which has a general text among the catalogue's
// `remarks`, and may have a note with arguments. Its English `message` is written for the terminal.

import type { RunPlan } from '../schemas/results/run-plan.ts';
import { renderNote, type CodedNote } from './note-messages.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { catalogues, messageFor } from './sentence.ts';

type Warning = { readonly code: string; readonly note?: CodedNote | undefined };

/**
 * Returns null for a code that this version does not know.
 * @param plan The run's plan. It supplies the numbers of truncated texts, for a warning without a note.
 */
export function renderWarning(
  { code, note }: Warning,
  language: ResultLanguage,
  plan: RunPlan | null = null,
): string | null {
  const args =
    plan === null
      ? {}
      : {
          count: plan.data.truncated,
          all: plan.data.train + plan.data.validation + plan.data.test,
          maxTokens: plan.recipe.maxTokens,
        };
  const isRefusal = Object.hasOwn(catalogues.en.refusals, code);
  return (
    (note && renderNote(note, language)) ??
    messageFor(`remarks.${code}`, args, language) ??
    (isRefusal ? messageFor('remarks.message-refused', {}, language) : null)
  );
}
