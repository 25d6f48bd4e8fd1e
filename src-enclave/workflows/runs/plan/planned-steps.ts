// Computes the number of optimiser steps in a run.

import type { RunPlan } from '../../../common/schemas/results/run-events.ts';
import { meanSteps } from '../../../ml/training/batching/fitting-batch.ts';
import { decodePlan } from '../../../common/schemas/results/decode-plan.ts';

/** Returns the hospitals if each trains locally in rounds. Returns null if one optimiser trains on all rows. */
export function trainingHospitals(plan: RunPlan): NonNullable<RunPlan['federation']>['hospitals'] | null {
  return decodePlan(plan).mode === 'rounds' ? (plan.federation?.hospitals ?? null) : null;
}

/**
 * Returns the number of optimiser steps in the whole run. If each hospital has its own optimiser, this is the mean over the hospitals,
 * weighted by their rows.
 */
export function stepsOf(plan: RunPlan): number {
  const { data, training } = plan;
  const rowsOfEach = trainingHospitals(plan)?.map(({ examples }) => examples) ?? [data.train];
  return decodePlan(plan).totalEpochs * meanSteps(rowsOfEach, training.batchSize);
}
