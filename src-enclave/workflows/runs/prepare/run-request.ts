// What every stage of preparing a run starts from.

import type { SimulateOptions, TrainOptions } from '../../../common/options/run-options.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { FederationOptions } from '../../../ml/recipe/facts.ts';
import type { DataControls } from '../run-data.ts';

export type RunRequest = {
  readonly options: SimulateOptions | TrainOptions;
  /** The base model. */
  readonly checkpoint: Checkpoint;
  /** The plan whose recipe a resumed or repeated run keeps. Null if the recipe is still to be chosen. */
  readonly saved: RunPlan | null;
  readonly controls: DataControls;
};

export const foldsOf = (options: RunRequest['options']): number | null =>
  options.command === 'train' ? options.folds : null;

/** Returns null for `train`. Without `--cut`, the lowest one stands in until the task is known. */
export function federationOf(options: RunRequest['options']): FederationOptions | null {
  if (options.command === 'train') return null;
  const { rounds, aggregate: aggregation, together, line, method, cut, states: format, noise } = options;
  const split = method === 'split' ? { cut: cut ?? 1, format, noise } : null;
  return { rounds, aggregation, together, line, split };
}
