// Gives an adapter a short description for the report, the terminal, study terms and the model card of an export.

import { adapterSentence, type NamedAdapter } from '../common/options/recorded.ts';
import type { RunPlan } from '../common/schemas/results/run-plan.ts';
import type { ResultLanguage } from '../common/i18n/result-numbers.ts';
import { renderMessage } from '../common/i18n/sentence.ts';

export const adapterName = (recipe: NamedAdapter, language?: ResultLanguage): string =>
  renderMessage(adapterSentence(recipe), language);

/** Returns the adapter's name together with the layers that it targets. */
export function adapterWithTargets({ recipe, adapter }: RunPlan): string {
  return [adapterName(recipe), adapter.modules.join(', ')].filter((part) => part !== '').join(' on ');
}
