// Which learning rate each trained tensor has, before the schedule.

import type { ModelDefinition } from '../../model/model-definition.ts';

/** Rows of the base move slower than an adapter beside them: their rate is this share of the adapter's. */
const sparseRateShare = 0.1;

type Rates = { readonly learningRate: number; readonly headLearningRate: number };

export function tensorRates(
  { headParameterNames, sparseParameterNames }: Pick<ModelDefinition, 'headParameterNames' | 'sparseParameterNames'>,
  { learningRate, headLearningRate }: Rates,
): (tensor: string) => number {
  return (name) => {
    if (headParameterNames.has(name)) return headLearningRate;
    return sparseParameterNames.has(name) ? sparseRateShare * learningRate : learningRate;
  };
}
