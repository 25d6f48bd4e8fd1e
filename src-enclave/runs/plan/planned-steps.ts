// How many steps a run takes.

import type { RunPlan } from '../../protocol/results/run-events.ts';
import { meanSteps } from '../../training/batching/fitting-batch.ts';

/** Those that train by themselves; null where all rows are trained on together. */
export function trainingHospitals({ federation }: RunPlan): NonNullable<RunPlan['federation']>['hospitals'] | null {
  const isTogether = federation === null || federation.split !== undefined || federation.together === 'steps';
  return isTogether ? null : federation.hospitals;
}

/** Steps of the whole run that an average row has a part in, at its own hospital or where all rows are trained on together. */
export function stepsOf(plan: RunPlan): number {
  const { data, federation, training } = plan;
  const rounds = federation?.rounds ?? 1;
  const rowsOfEach = trainingHospitals(plan)?.map(({ examples }) => examples) ?? [data.train];
  return rounds * training.epochs * meanSteps(rowsOfEach, training.batchSize);
}
