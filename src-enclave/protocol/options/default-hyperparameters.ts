// The default batch sizes, epochs and learning rates for large datasets. A recipe adapts those that the user did not set to the actual
// number of rows.

import type { AdapterKind, Task } from '../results/run-events.ts';
import { specOf } from '../tasks/index.ts';

/** Returns the default batch size for a large dataset. The default learning rates assume this batch size. */
export function defaultBatchSize(task: Task): number {
  return specOf(task).defaults.batch;
}

/** Returns the hyperparameters that `train` starts from if the user sets none. */
export function defaultHyperparameters({ adapter, task }: { readonly adapter: AdapterKind; readonly task: Task }) {
  const isHead = adapter === 'head';
  const headLearningRate = isHead ? 2e-2 : 5e-3;
  const learningRate = isHead ? headLearningRate : adapterRate(adapter, task);
  return { batch: defaultBatchSize(task), epochs: isHead ? 5 : 3, learningRate, headLearningRate };
}

function adapterRate(adapter: AdapterKind, task: Task): number {
  if (adapter === 'prefix' || adapter === 'prompt') return 1e-2;
  return specOf(task).defaults.learningRate;
}
