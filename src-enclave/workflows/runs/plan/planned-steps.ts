// Computes the number of optimiser steps in a run.

import type { RunPlan } from '../../../common/schemas/results/run-events.ts';
import { meanSteps } from '../../../ml/training/batching/fitting-batch.ts';

/** Returns the hospitals if each trains locally in rounds. Returns null if one optimiser trains on all rows. */
export function trainingHospitals({ federation }: RunPlan): NonNullable<RunPlan['federation']>['hospitals'] | null {
  const isTogether = federation === null || federation.split !== undefined || federation.together === 'steps';
  return isTogether ? null : federation.hospitals;
}

/**
 * Returns the number of optimiser steps in the whole run. If each hospital has its own optimiser, this is the mean over the hospitals,
 * weighted by their rows.
 */
export function stepsOf(plan: RunPlan): number {
  const { data, federation, training } = plan;
  const rounds = federation?.rounds ?? 1;
  const rowsOfEach = trainingHospitals(plan)?.map(({ examples }) => examples) ?? [data.train];
  return rounds * training.epochs * meanSteps(rowsOfEach, training.batchSize);
}
