// Compares a trained model with its linear stage on the same test rows, and records which of the two was kept.

import { splitParameters } from '../../../ml/engine/parameter-layout.ts';
import { keptFacts, keptModelOf, type FineTuning } from '../../../common/schemas/results/kept-model.ts';
import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import { besideWords } from '../../../ml/training/evaluation/baseline.ts';
import type { Judgement } from '../../../ml/training/evaluation/evaluation.ts';
import type { FrozenModel } from '../../../ml/training/head-first/frozen-model.ts';
import { asLearned, type Learned } from '../../../ml/training/head-first/learned.ts';
import type { CompleteModel } from '../../../ml/training/linear/fit-linear.ts';
import type { ProgressOptions } from '../../../ml/training/linear/site.ts';

/** Puts the published head of a linear stage on the frozen model, so that it is evaluated on the cached vectors. */
export function onFrozenModel(
  frozen: FrozenModel,
  linear: CompleteModel,
  progress: ProgressOptions,
): NonNullable<Learned['linear']> {
  const adapter = new Map([...splitParameters(frozen.session.definition.layout, frozen.initial), ...linear.adapter]);
  return asLearned(frozen, { ...linear, adapter, baseline: null }, progress);
}

/** Returns the keys to add to a model's test metrics. @param linear The linear stage's results, if it is not the model itself. */
export function linearComparison(
  model: Judgement,
  linear: Judgement | undefined,
  fineTuning: FineTuning | undefined,
  rows: Parameters<typeof besideWords>[2],
): Pick<Metrics, 'keptModel' | 'fineTuning' | 'linearStage'> {
  const stage = linear ?? (fineTuning && keptModelOf(fineTuning) === 'linear-stage' ? model : undefined);
  return { ...keptFacts(fineTuning), ...(stage && { linearStage: besideWords(model, stage, rows).baseline }) };
}
