// Gives an adapter a short description for the report, the terminal, study terms and the model card of an export.

import { adapterSentence } from '../common/options/recorded.ts';
import type { RunPlan } from '../common/schemas/results/run-events.ts';
import type { ResultLanguage } from '../common/i18n/result-numbers.ts';
import { renderMessage } from '../common/i18n/sentence.ts';

type NamedAdapter = Pick<RunPlan['adapter'], 'kind' | 'rank' | 'virtualTokens' | 'dora'>;

export const adapterName = (adapter: NamedAdapter, language?: ResultLanguage): string =>
  renderMessage(adapterSentence({ ...adapter, adapter: adapter.kind }), language);

/** Returns the adapter's name together with the layers that it targets. */
export function adapterWithTargets(adapter: RunPlan['adapter']): string {
  return [adapterName(adapter), adapter.targets.join(', ')].filter((part) => part !== '').join(' on ');
}
