// Checks whether a GPU trains the built-in model correctly and faster than the CPU, by running the same training step on both.

import { fasterIntegers } from '../../engine/choose-arithmetic.ts';
import { chooseGpu } from '../../engine/choose-engine.ts';
import type { Executor, WeightSource } from '../../engine/executor.ts';
import type { GpuProvider } from '../../engine/gpu-probe-result.ts';
import { OnnxExecutor } from '../../engine/onnx/onnx-executor.ts';
import { cpuExecutor } from '../../engine/processor-executor.ts';
import { relativeDistance } from '../../engine/relative-distance.ts';
import { openCheckpoint } from '../../model/checkpoint.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import { resolveRunOptions, trainSchema } from '../../protocol/options/run-options.ts';
import { ModelSession } from '../../training/model-session.ts';
import { defineModel, initialParameters } from '../run-model.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { timeStep } from '../../local/time-step.ts';
import { embeddedModels } from '../../model/built-in.ts';

/** The maximum ratio of GPU time to CPU time. Other work on the CPU disturbs the measurement, so a small gain does not count. */
const maxTimeRatio = 0.7;
/** The maximum distance between the GPU's and the CPU's float32 gradients, relative to their norm. */
const tolerance = 0.01;
const [rows, tokens] = [16, 64];

type Step = { readonly seconds: number; readonly gradients: Float32Array };

/** Runs one step to compile the program and get the gradients, then returns the time of the faster of two more steps. */
async function timedStep(open: (weights: WeightSource) => Executor): Promise<Step> {
  const checkpoint = openCheckpoint(embeddedModels()['minilm-med']);
  const executor = open(weightSource(checkpoint.weights));
  try {
    const choices = resolveRunOptions('train', trainSchema.parse({}), { cores: 1, storeRoot: '', given: [] });
    const definition = defineModel(checkpoint, choices, { task: 'pair', classes: 2 });
    const session = new ModelSession(definition, executor);
    const initial = initialParameters(definition, 1, checkpoint);
    const texts = Array.from({ length: rows }, (_, row) => {
      const ids = Array.from({ length: tokens }, (__, position) => 5 + ((row * tokens + position) % 997));
      return { ids, typeIds: ids.map(() => 0), target: classTarget(row % 2) };
    });
    const step = async () => await session.step(texts, rows, rows, initial, { seed: 1, step: 0 });
    const gradients = (await step()).gradients.slice();
    return { seconds: Math.min(...(await timeStep(step, { warmUps: 0, timed: 2 }))), gradients };
  } finally {
    await executor.dispose();
    checkpoint.close();
  }
}

/**
 * Returns the GPU provider, or null if no GPU is both correct and faster than the CPU.
 * @param storeRoot The folder that caches which integer arithmetic is fast on this CPU.
 */
export async function fasterGpu(storeRoot: string, threads: number): Promise<GpuProvider | null> {
  const graphics = await chooseGpu().catch(() => null);
  if (graphics === null) return null;
  const found = await timedStep((weights) => new OnnxExecutor(weights, { threads, provider: graphics })).catch(
    () => null,
  );
  if (found === null) return null;
  const plain = await timedStep((weights) => new OnnxExecutor(weights, { threads }));
  if (!(relativeDistance(found.gradients, plain.gradients) < tolerance) || found.seconds > maxTimeRatio * plain.seconds)
    return null;
  const [best] = await fasterIntegers(storeRoot);
  if (best === undefined) return graphics;
  const integers = await timedStep((weights) => cpuExecutor(best, weights, { threads }));
  return found.seconds > maxTimeRatio * integers.seconds ? null : graphics;
}
