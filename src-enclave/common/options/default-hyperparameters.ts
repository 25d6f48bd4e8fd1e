// The default batch sizes, epochs and learning rates for large datasets. A recipe adapts those that the user did not set to the actual
// number of rows.

import type { AdapterKind, Task } from '../schemas/results/run-events.ts';
import { specOf } from '../schemas/tasks/index.ts';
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

/** After the linear stage, the head gives useful gradients from the first step, so the clinical encoder's adapter can take larger steps. */
const tuningFactors = { lora: 2, prefix: 6, prompt: 1, head: 1 };

type Tuned = { readonly model: string; readonly adapter: AdapterKind; readonly task: Task };

export const tuningFactor = ({ model, adapter, task }: Tuned): number =>
  isClinicalClassifier(model, task) ? tuningFactors[adapter] : 1;

/** Adapts the default learning rate to fine-tuning that starts from the linear stage. */
export function withTuningRate<Numbers extends { readonly learningRate: number }>(
  numbers: Numbers,
  tuned: Tuned,
): Numbers {
  return { ...numbers, learningRate: numbers.learningRate * tuningFactor(tuned) };
}

/** Undoes `withTuningRate` if fine-tuning starts from a random head, where large steps can keep it from learning at all. */
export function withStartRate<Numbers extends { readonly learningRate: number }>(
  numbers: Numbers,
  tuned: Tuned,
  hasRandomHead = false,
): Numbers {
  return hasRandomHead ? { ...numbers, learningRate: numbers.learningRate / tuningFactor(tuned) } : numbers;
}

function adapterRate(adapter: AdapterKind, task: Task): number {
  if (adapter === 'prefix' || adapter === 'prompt') return 1e-2;
  return specOf(task).defaults.learningRate;
}
