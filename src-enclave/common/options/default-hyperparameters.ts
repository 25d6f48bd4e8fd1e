// The default batch sizes, epochs and learning rates for large datasets. A recipe adapts those that the user did not set to the actual
// number of rows.

import type { AdapterKind, Task } from '../schemas/results/run-events.ts';
import { specOf, supports } from '../schemas/tasks/index.ts';
import { isClinicalClassifier } from './built-in-models.ts';
import { adapterOptions } from './table.ts';
import { currentTuningPolicy, taskDefaults, type RecordedPolicy, tuningConstants } from './tuning-policy.ts';

/** Returns the default batch size for a large dataset. The default learning rates assume this batch size. */
export function defaultBatchSize(task: Task): number {
  return specOf(task).defaults.batch;
}

const promptRate = 1e-2;

/** Returns the hyperparameters that `train` starts from if the user sets none. */
export function defaultHyperparameters(
  { adapter, task }: { readonly adapter: AdapterKind; readonly task: Task },
  { tuningPolicy }: RecordedPolicy = { tuningPolicy: currentTuningPolicy },
) {
  const { batch, epochs = 3, prefixRate = promptRate, learningRate: lora } = taskDefaults({ task, tuningPolicy });
  const isHead = adapter === 'head';
  const headLearningRate = isHead ? 2e-2 : 5e-3;
  const rates = { head: headLearningRate, lora, prefix: prefixRate, prompt: promptRate };
  return { batch, epochs: isHead ? 5 : epochs, learningRate: rates[adapter], headLearningRate };
}

export function defaultVirtualTokens(task: Task, adapter: AdapterKind): number {
  const ofTask = adapter === 'prefix' ? specOf(task).defaults.prefixTokens : undefined;
  return ofTask ?? adapterOptions.virtualTokens.default;
}

/**
 * Returns the number of layers that the hospitals compute in split training. Entity and generative models lose accuracy with every frozen
 * layer, whereas a classifier does as well with half of them, in less time (docs/accuracy.md).
 */
export function defaultCut(task: Task, layers: number): number {
  return Math.max(1, Math.floor(layers / (supports(task, 'head-first') ? 2 : 8)));
}

type Targets = 'all' | readonly string[];

/**
 * Returns LoRA's default layers. As in the SPF paper, it goes on the attention output projection when attention heads are trained directly,
 * unless the task needs all layers. A split generative model makes up for its frozen layers by adapting the others fully.
 */
export function defaultTargets(
  task: Task,
  hasSpf: boolean,
  otherwise: Targets = adapterOptions.targets.default,
  isSplit = false,
): Targets {
  const { targets, targetsIfCheap = otherwise } = specOf(task).defaults;
  if (targets !== undefined) return targets;
  if (hasSpf) return ['o'];
  return isSplit ? targetsIfCheap : otherwise;
}

/** A user who gives one of these options has chosen an adapter. */
const adapterChoices: ReadonlySet<string> = new Set(
  'adapter rank alpha dropout targets rslora dora biases spf learningRate'.split(' '),
);

/** Returns true if the user has left the adapter at its default. @param options `given` names the options that the user gave. */
export const isAdapterOpen = (options: { readonly adapter: AdapterKind; readonly given: readonly string[] }): boolean =>
  options.adapter === 'lora' && !options.given.some((name) => adapterChoices.has(name));

type Tuned = { readonly model: string; readonly adapter: AdapterKind; readonly task: Task };

export const tuningFactor = ({ model, adapter, task }: Tuned): number =>
  isClinicalClassifier(model, task) ? tuningConstants.rateFactors[adapter] : 1;

/** Adapts the default learning rate to fine-tuning that starts from the linear stage. */
export function withTuningRate<Numbers extends { readonly learningRate: number }>(
  numbers: Numbers,
  tuned: Tuned,
): Numbers {
  return { ...numbers, learningRate: numbers.learningRate * tuningFactor(tuned) };
}
