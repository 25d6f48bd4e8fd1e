// Finds the generative models on this computer, and estimates the time and memory that fine-tuning one of them takes.

import { availableParallelism } from 'node:os';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { bufferBytes } from '../../../common/base/memory.ts';
import { sumOf } from '../../../common/base/sums.ts';
import { isEncoder, type ModelConfig } from '../../../ml/model/config.ts';
import { createModelStore } from '../../../ml/model/store/model-store.ts';
import type { TuningEstimate, TuningRequest } from '../../../common/ipc/generation-calls.ts';
import { defaultHyperparameters } from '../../../common/options/default-hyperparameters.ts';
import { trainSchema } from '../../../common/options/run-options.ts';
import { measurePace, sequenceProducts, usualComputer } from '../../../workflows/runs/compute/measure-pace.ts';
import { heldWeightBytes, trainingComputing } from '../../../workflows/runs/compute/model-computing.ts';
import { responseCost, stepCost } from '../../../workflows/runs/plan/expected-work.ts';
import { askedText } from '../../../workflows/runs/predict/encode-prompt.ts';
import { openNamedModel } from '../../../workflows/runs/run-model.ts';
import { programBytes, stepBytes, stepMemoryBudget, tokensWithin } from '../../../ml/training/batching/step-memory.ts';
import { trainingRecipe } from '../../../ml/training/scale-to-dataset.ts';

async function isGenerative(storeRoot: string, name: string): Promise<boolean> {
  const checkpoint = await openNamedModel(storeRoot, name);
  checkpoint.close();
  return !isEncoder(checkpoint.config);
}

/** Lists the smallest model first. A damaged model is left out, so that it does not hide the others. */
export async function generativeModels(storeRoot: string): Promise<string[]> {
  const stored = (await createModelStore(storeRoot).list()).toSorted((a, b) => a.parameters - b.parameters);
  const names: string[] = [];
  for (const { name } of stored) if (await isGenerative(storeRoot, name).catch(() => false)) names.push(name);
  return names;
}

/** @throws Failure model-missing or model-unsupported unless `name` is an added generative model. Paths are not accepted. */
export async function expectGenerative(storeRoot: string, name = ''): Promise<void> {
  const isAdded = (await createModelStore(storeRoot).list()).some((model) => model.name === name);
  if (!isAdded) throw failureFor('model-missing', 'generativeModelNeeded');
  if (!(await isGenerative(storeRoot, name))) throw failureFor('model-unsupported', 'encoderCannotGenerate');
}

const loadingSeconds = 10;

type Resources = {
  readonly config: ModelConfig;
  readonly heldBytes: number;
  /** The computer's speed, as returned by `measurePace`. */
  readonly pace: number;
  readonly availableBytes: number;
};

/** `memoryBytes` exceeds `availableBytes` only if not even one row at a time fits. */
export function tuningEstimate({ task, rows, tokens }: TuningRequest, resources: Resources): TuningEstimate {
  const { config, heldBytes, pace, availableBytes } = resources;
  const usual = defaultHyperparameters({ adapter: 'lora', task });
  const recipe = trainingRecipe(usual, { rows: rows.train, task, open: ['batch', 'epochs', 'learningRate'] });
  const budget = stepMemoryBudget(config, availableBytes);
  const maxTokens = Math.min(config.maxPositions, tokensWithin(config, budget));
  const lengths = tokens.map((length) => Math.min(length, maxTokens));
  const products = lengths.map((length) => sequenceProducts(config, length, true));
  const rowSeconds = (pace * sumOf(products)) / products.length;
  // The trained model and the base model both respond.
  const responses = 2 * Math.min(rows.test, trainSchema.parse({}).answers);
  const rowBytes = stepBytes(config, Math.max(...lengths));
  const leastBytes = programBytes + heldBytes + rowBytes;
  const peakBytes = programBytes + heldBytes + Math.min(budget, usual.batch * rowBytes);
  return {
    epochs: recipe.epochs,
    learningRate: Number(recipe.learningRate.toPrecision(1)),
    epochSeconds: rowSeconds * (stepCost * rows.train + rows.validation),
    otherSeconds: loadingSeconds + rowSeconds * (rows.test + responseCost * responses),
    memoryBytes: Math.max(leastBytes, Math.min(peakBytes, availableBytes)),
    availableBytes,
    maxTokens,
  };
}

/** @throws Failure model-missing, model-unsupported, engine-failed. */
export async function estimateTuning(storeRoot: string, request: TuningRequest): Promise<TuningEstimate> {
  await expectGenerative(storeRoot, request.model);
  const computer = usualComputer(storeRoot, availableParallelism());
  const checkpoint = await openNamedModel(storeRoot, request.model);
  try {
    const computing = await trainingComputing(checkpoint, computer);
    // The chat template adds tokens to every row, often a whole system prompt.
    const template = askedText('?', checkpoint, { task: request.task }).ids.length;
    const templated = { ...request, tokens: request.tokens.map((length) => length + template) };
    return tuningEstimate(templated, {
      config: checkpoint.config,
      heldBytes: heldWeightBytes(checkpoint, computing),
      pace: await measurePace({ ...computer, ...computing }),
      availableBytes: bufferBytes(),
    });
  } finally {
    checkpoint.close();
  }
}
