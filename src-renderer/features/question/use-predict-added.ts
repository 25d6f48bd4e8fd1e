// Lets the models in use predict the letters that are new or have changed, for every question that shares those letters.

import type { PredictionState } from '../../../src-main/contract/index.ts';
import { api, listen } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { useApp } from '../../app/use-app.ts';
import { numberInUse } from './question-models.ts';

/** Resolves to false if the job did not start, failed or was stopped. */
async function predict(order: Parameters<typeof api.models.predictRest>[0]): Promise<boolean> {
  let stop = (): void => {};
  const ended = new Promise<PredictionState['state']>((resolve) => {
    stop = listen('models.predictionChanged', ({ state }) => (state === 'working' ? undefined : resolve(state)));
  });
  const isDone = (await succeeds(api.models.predictRest(order))) && (await ended) === 'done';
  stop();
  return isDone;
}

/** Only one model predicts at a time, so the questions take turns. */
export function usePredictAdded(): (dataset: string) => Promise<void> {
  const registered = useApp((state) => state.registered) ?? [];
  const entryOf = (dataset: string) => registered.find(({ card }) => card.dataset === dataset);
  return async (first) => {
    for (const dataset of [first, ...(entryOf(first)?.otherQuestions ?? [])]) {
      const entry = entryOf(dataset);
      if (entry?.modelInUse === undefined || numberInUse(entry) === undefined) continue;
      const { id, from } = entry.modelInUse;
      if (!(await predict({ id, from, dataset }))) return;
    }
  };
}
