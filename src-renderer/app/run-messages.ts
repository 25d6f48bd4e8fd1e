// Provides the display names of runs, their datasets, hospitals, adapters and states.

import { hasFields, hospitalName, sampleOfFile, type RunPlan, type RunSummary } from '../../src-main/contract/index.ts';
import { useTexts } from '../i18n/use-texts.ts';
import { useApp } from './use-app.ts';

export type RunMessages = {
  /**
   * The name that the user gave the run, or else its dataset and creation time, which distinguishes it from other runs on the same data.
   */
  readonly name: (run: Pick<RunSummary, 'name' | 'dataset' | 'createdAtMs'>) => string;
  /** Like `name`, but without the time after the dataset. It is for places that show only one run. */
  readonly title: (run: Pick<RunSummary, 'name' | 'dataset' | 'createdAtMs'>) => string;
  readonly data: (dataset: string) => string;
  readonly hospital: (id: string) => string;
  /** The adapter, after the method if the run is a simulation, such as "Split (method 2) · LoRA rank 8". */
  readonly adapter: (
    run: Pick<RunSummary, 'adapter' | 'rank' | 'task' | 'kind' | 'method'>,
    plan: RunPlan | null,
  ) => string;
  /** The translated state, such as "Finished" or "Paused". */
  readonly state: (state: RunSummary['state']) => string;
};

export function useRunMessages(): RunMessages {
  const { t, format } = useTexts();
  const registered = useApp((state) => state.registered);
  const data = (dataset: string): string => {
    const sample = sampleOfFile(dataset);
    if (sample !== null) return t(`data.samples.${sample}`);
    // A run refers to a registered dataset in the form `letters version 2`.
    const [name] = dataset.split(' version ');
    return registered?.find(({ card }) => card.dataset === name)?.card.title ?? dataset;
  };
  const adapterName: RunMessages['adapter'] = ({ adapter, rank, task }, plan) => {
    switch (adapter) {
      case 'lora':
        return rank === null ? t('runs.adapter.loraPlain') : t('runs.adapter.lora', { rank: format.count(rank) });
      case 'prefix': {
        const tokens = plan?.recipe.virtualTokens ?? null;
        return tokens === null
          ? t('runs.adapter.prefixPlain')
          : t('runs.adapter.prefix', { tokens: format.count(tokens) });
      }
      case 'prompt':
        return t('runs.adapter.prompt');
      case 'head':
        return t(task !== null && hasFields(task) ? 'forms.linearExtractor' : 'runs.adapter.head');
      case null:
        return '';
    }
  };
  return {
    data,
    name: (run) =>
      run.name ??
      (run.dataset === null
        ? t('runs.name', { time: format.dateTime(run.createdAtMs) })
        : t('runs.nameOfData', { data: data(run.dataset), time: format.dateTime(run.createdAtMs) })),
    title: (run) =>
      run.name ??
      (run.dataset === null ? t('runs.name', { time: format.dateTime(run.createdAtMs) }) : data(run.dataset)),
    hospital: (id) => hospitalName(id, (number) => t('app.hospital', { number: format.count(number) })),
    adapter: (run, plan) =>
      [run.kind === 'simulate' && t(`method.${run.method}`), adapterName(run, plan)].filter(Boolean).join(' · '),
    state: (state) => t(`runs.state.${state}`),
  };
}
