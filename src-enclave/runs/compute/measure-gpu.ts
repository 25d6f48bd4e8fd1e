// Whether a GPU trains the built-in model right, and faster than the CPU does: by a step of it on both.

import { expectDefined } from '../../base/expect.ts';
import { fasterIntegers } from '../../engine/choose-arithmetic.ts';
import { chooseGpu } from '../../engine/choose-engine.ts';
import type { Executor, WeightSource } from '../../engine/executor.ts';
import type { GpuProvider } from '../../engine/gpu-probe-result.ts';
import { OnnxExecutor } from '../../engine/onnx/onnx-executor.ts';
import { processorExecutor } from '../../engine/processor-executor.ts';
import { relativeDistance } from '../../engine/relative-distance.ts';
import { openCheckpoint } from '../../model/checkpoint.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import { resolveRunOptions, trainSchema } from '../../protocol/options/run-options.ts';
import { ModelSession } from '../../training/model-session.ts';
import { defineModel, embeddedModels, initialParameters } from '../run-model.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { timeStep } from '../../local/time-step.ts';

/** The processor's other work goes on meanwhile, so a little faster is not faster. */
const largestShare = 0.7;
/** Of gradients in float32, as a share of their length. */
const tolerance = 0.01;
const [rows, tokens] = [16, 64];

type Step = { readonly seconds: number; readonly gradients: Float32Array };

/** The faster of two steps, once its program is there. */
async function timedStep(open: (weights: WeightSource) => Executor): Promise<Step> {
  const checkpoint = openCheckpoint(expectDefined(embeddedModels()['minilm-med'], 'embedded model'));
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

/** Null where there is none, or none that is right and faster. @param storeRoot Where the processor's arithmetic is kept. */
export async function fasterGpu(storeRoot: string, threads: number): Promise<GpuProvider | null> {
  const graphics = await chooseGpu().catch(() => null);
  if (graphics === null) return null;
  const found = await timedStep((weights) => new OnnxExecutor(weights, { threads, provider: graphics })).catch(
    () => null,
  );
  if (found === null) return null;
  const plain = await timedStep((weights) => new OnnxExecutor(weights, { threads }));
  if (!(relativeDistance(found.gradients, plain.gradients) < tolerance) || found.seconds > largestShare * plain.seconds)
    return null;
  const [best] = await fasterIntegers(storeRoot);
  if (best === undefined) return graphics;
  const integers = await timedStep((weights) => processorExecutor(best, weights, { threads }));
  return found.seconds > largestShare * integers.seconds ? null : graphics;
}
