// Computes the number of optimiser steps in a run.

import { modeOf, batchOf, type RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { meanSteps } from '../../../ml/training/batching/fitting-batch.ts';
import { passesOf } from '../../../common/schemas/recipe.ts';

/** Returns the hospitals if each trains locally in rounds. Returns null if one optimiser trains on all rows. */
export function trainingHospitals(plan: RunPlan): NonNullable<RunPlan['federation']>['hospitals'] | null {
  return modeOf(plan) === 'rounds' ? (plan.federation?.hospitals ?? null) : null;
}

/**
 * Returns the number of optimiser steps in the whole run. If each hospital has its own optimiser, this is the mean over the hospitals,
 * weighted by their rows.
 */
export function stepsOf(plan: RunPlan): number {
  const { data } = plan;
  const rowsOfEach = trainingHospitals(plan)?.map(({ examples }) => examples) ?? [data.train];
  return passesOf(plan.recipe) * meanSteps(rowsOfEach, batchOf(plan));
}
