// An adapter in a few words: for the report, the terminal, the terms of a study and the card beside an exported one.

import { adapterSentence } from '../protocol/options/recorded.ts';
import type { RunPlan } from '../protocol/results/run-events.ts';
import type { ResultLanguage } from '../protocol/words/result-numbers.ts';
import { inWords } from '../protocol/words/sentence.ts';

type NamedAdapter = Pick<RunPlan['adapter'], 'kind' | 'rank' | 'virtualTokens' | 'dora'>;

export const adapterName = (adapter: NamedAdapter, language?: ResultLanguage): string =>
  inWords(adapterSentence({ ...adapter, adapter: adapter.kind }), language);

/** The same, with the layers that it acts on. */
export function adapterWithTargets(adapter: RunPlan['adapter']): string {
  return [adapterName(adapter), adapter.targets.join(', ')].filter((part) => part !== '').join(' on ');
}
