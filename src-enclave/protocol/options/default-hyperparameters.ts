// The default batch sizes, epochs and learning rates for large datasets. A recipe adapts those that the user did not set to the actual
// number of rows.

import type { AdapterKind, Task } from '../results/run-events.ts';
import { specOf } from '../tasks/index.ts';
import { isClinicalClassifier } from './built-in-models.ts';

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

/**
 * The factors for the clinical encoder's learning rates after the linear stage. The head is already fitted and needs little change, and
 * its gradients are useful from the first step, so the adapter can take larger steps.
 */
const tuningFactors = { lora: 2, prefix: 10, prompt: 1, head: 0.2 };

type Rates = { readonly learningRate: number; readonly headLearningRate: number };

/** Adapts default learning rates to fine-tuning that starts from the linear stage. */
export function withTuningRates<Numbers extends Rates>(
  numbers: Numbers,
  { model, adapter, task }: { readonly model: string; readonly adapter: AdapterKind; readonly task: Task },
): Numbers {
  if (adapter === 'head' || !isClinicalClassifier(model, task)) return numbers;
  return {
    ...numbers,
    learningRate: numbers.learningRate * tuningFactors[adapter],
    headLearningRate: numbers.headLearningRate * tuningFactors.head,
  };
}

function adapterRate(adapter: AdapterKind, task: Task): number {
  if (adapter === 'prefix' || adapter === 'prompt') return 1e-2;
  return specOf(task).defaults.learningRate;
}
