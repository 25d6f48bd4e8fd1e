// The next step after a run whose model cannot be trained. It takes the place of "Resume", which would fail again.

import { unfitModelOf, type RunSummary } from '../../../src-main/contract/index.ts';
import type { ErrorAction } from '../../components/error-actions.tsx';
import { go, type Place } from '../../app/places.ts';
import type { Translate } from '../../i18n/use-texts.ts';

function setupOf({ trial, dataset: used }: RunSummary): Place {
  const [dataset] = (trial === null ? used : trial.dataset)?.split('@') ?? [];
  return { kind: trial === null ? 'new-simulation' : 'trial', ...(dataset !== undefined && { dataset }) };
}

/** Returns null if the run failed for another reason. */
export function anotherModel(t: Translate, run: RunSummary): ErrorAction | null {
  if (unfitModelOf(run.failure) === null) return null;
  const title = t('generate.unfit.choose');
  const button = { label: title, onPress: () => go(setupOf(run)), isPrimary: true };
  return { id: 'model', who: t('app.failure.anyone'), title, text: t('generate.unfit.text'), button };
}
