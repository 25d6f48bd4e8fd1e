// Batches, passes and learning rates for plenty of rows. A recipe fits those that nobody chose to the rows that there are.

import type { AdapterKind, Task } from '../results/run-events.ts';
import { specOf } from '../tasks/index.ts';

/** Rows in a step where there are plenty; the default rates are for batches of this size. */
export function usualBatch(task: Task): number {
  return specOf(task).defaults.batch;
}

/** What `train` begins from where nobody chose. */
export function usualNumbers({ adapter, task }: { readonly adapter: AdapterKind; readonly task: Task }) {
  const isHead = adapter === 'head';
  const headLearningRate = isHead ? 2e-2 : 5e-3;
  const learningRate = isHead ? headLearningRate : adapterRate(adapter, task);
  return { batch: usualBatch(task), epochs: isHead ? 5 : 3, learningRate, headLearningRate };
}

function adapterRate(adapter: AdapterKind, task: Task): number {
  if (adapter === 'prefix' || adapter === 'prompt') return 1e-2;
  return specOf(task).defaults.learningRate;
}
