// An adapter in a few words: for the report, the terminal, the terms of a study and the card beside an exported one.

import { assertNever } from '../base/expect.ts';
import type { RunPlan } from '../protocol/results/run-events.ts';
import { en, type ReportWords } from './words/en.ts';

type Words = Pick<ReportWords, 'adapters'>;
type NamedAdapter = Pick<RunPlan['adapter'], 'kind' | 'rank' | 'virtualTokens' | 'dora'>;

export function adapterName({ kind, rank, virtualTokens, dora }: NamedAdapter, { adapters }: Words = en): string {
  switch (kind) {
    case 'lora':
      return adapters.lora(dora ? 'DoRA' : 'LoRA', rank === null ? '–' : String(rank));
    case 'prefix':
      return adapters.prefix(virtualTokens ?? 0);
    case 'prompt':
      return adapters.prompt(virtualTokens ?? 0);
    case 'head':
      return adapters.head;
    default:
      return assertNever(kind);
  }
}

/** The same, with the layers that it acts on. */
export function adapterWithTargets(adapter: RunPlan['adapter']): string {
  return [adapterName(adapter), adapter.targets.join(', ')].filter((part) => part !== '').join(' on ');
}
