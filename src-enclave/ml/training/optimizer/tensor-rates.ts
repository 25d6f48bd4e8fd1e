// Assigns each trained tensor its peak learning rate, before the schedule is applied.

import type { ModelDefinition } from '../../model/model-definition.ts';
import { tuningConstants } from '../../../common/options/tuning-policy.ts';

type Rates = { readonly learningRate: number; readonly headLearningRate: number };

export function tensorRates(
  { headParameterNames, sparseParameterNames }: Pick<ModelDefinition, 'headParameterNames' | 'sparseParameterNames'>,
  { learningRate, headLearningRate }: Rates,
): (tensor: string) => number {
  return (name) => {
    if (headParameterNames.has(name)) return headLearningRate;
    return sparseParameterNames.has(name) ? tuningConstants.sparseRateShare * learningRate : learningRate;
  };
}
