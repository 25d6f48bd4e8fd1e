// Keeps the fields of the new-study form that depend on other fields at their defaults, until the user chooses them. A server that is not
// attested brings differential privacy, and differential privacy brings a classification head, as on the command line.

import { studyDefaults } from '../../options/study-defaults.ts';
import type { StudyForm } from './study-form.ts';
import { labelsWholeTexts } from '../tasks/index.ts';

type Change = Partial<StudyForm>;

function epsilonAfter(form: StudyForm, change: Change): Change {
  const { serving = form.serving } = change;
  if ('epsilon' in change) return { isEpsilonDefault: false };
  if (serving === form.serving) return {};
  if (form.isEpsilonDefault) return { epsilon: null, isEpsilonDefault: false };
  return serving === 'unattested' && form.epsilon === null
    ? { epsilon: studyDefaults.epsilon, isEpsilonDefault: true }
    : {};
}

/**
 * Returns the user's change together with the changes that follow from it.
 * @param isEncoder Tells whether a model's frozen output suits a head alone, which that of a generative model does not.
 */
export function withFormDefaults(form: StudyForm, change: Change, isEncoder: (model: string) => boolean): Change {
  const changed = { ...change, ...epsilonAfter(form, change) };
  if ('adapter' in change) return { ...changed, isAdapterDefault: false };
  if (!form.isAdapterDefault) return changed;
  const prefersHead = ({ epsilon, task, model, method }: StudyForm): boolean =>
    epsilon !== null && labelsWholeTexts(task) && isEncoder(model) && method.kind !== 'split';
  const isHead = prefersHead({ ...form, ...changed });
  return isHead === prefersHead(form) ? changed : { ...changed, adapter: isHead ? 'head' : 'lora' };
}
