// Checks whether a GPU trains the built-in model correctly and faster than the CPU, by running the same training step on both.

import { asError } from '../../../common/base/failure.ts';
import { suitsComputer } from '../../../ml/engine/choose-arithmetic.ts';
import { noWeights, type Executor, type WeightSource } from '../../../ml/engine/executor.ts';
import type { GpuOutcome, GpuProvider } from '../../../ml/engine/gpu-probe-result.ts';
import { OnnxExecutor } from '../../../ml/engine/onnx/onnx-executor.ts';
import { cpuExecutor } from '../../../ml/engine/processor-executor.ts';
import { relativeDistance } from '../../../ml/engine/relative-distance.ts';
import { agreesWithReference } from '../../../ml/engine/self-test.ts';
import { openCheckpoint } from '../../../ml/model/checkpoint.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import { resolveRunOptions, trainSchema } from '../../../common/options/run-options.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { defineModel, initialParameters } from '../run-model.ts';
import { classTarget } from '../../../ml/model/objectives/objective.ts';
import { timeStep } from '../../../federation/local/time-step.ts';
import { embeddedModels } from '../../../ml/model/built-in.ts';
import { integersSchema } from '../../../common/schemas/results/run-plan.ts';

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
 * DirectML's codes for an adapter that does not exist (DXGI_ERROR_NOT_FOUND) or is only software (microsoft/onnxruntime#14273), and
 * WebGPU's message for the same.
 */
const noAdapter = /\b(887A0002|C0262002)\b|No supported adapters/i;
const maxErrorLength = 400;

function outcomeOf(thrown: unknown): GpuOutcome {
  const { cause, message } = asError(thrown);
  if (cause !== undefined) return outcomeOf(cause);
  if (noAdapter.test(message)) return { kind: 'absent' };
  // The runtime starts with the place in its own sources, and ends with the cause.
  const error = message.replaceAll(/\s+/g, ' ').trim();
  return { kind: 'failed', error: error.length > maxErrorLength ? `…${error.slice(-maxErrorLength)}` : error };
}

/**
 * Tests one provider, and times it against the CPU's fastest arithmetic.
 * @param storeRoot The folder that caches the self-tests of integer arithmetic.
 */
export async function measureGpu(provider: GpuProvider, storeRoot: string, threads: number): Promise<GpuOutcome> {
  try {
    if (!(await agreesWithReference(new OnnxExecutor(noWeights, { threads: 1, provider })))) return { kind: 'wrong' };
    const { seconds, gradients } = await timedStep((weights) => new OnnxExecutor(weights, { threads, provider }));
    const plain = await timedStep((weights) => new OnnxExecutor(weights, { threads }));
    if (!(relativeDistance(gradients, plain.gradients) < tolerance)) return { kind: 'wrong' };
    let cpuSeconds = plain.seconds;
    for (const integers of integersSchema.options) {
      if (seconds >= cpuSeconds || !(await suitsComputer(integers, storeRoot))) continue;
      const step = await timedStep((weights) => cpuExecutor(integers, weights, { threads }));
      cpuSeconds = Math.min(cpuSeconds, step.seconds);
    }
    return { kind: 'correct', seconds, cpuSeconds };
  } catch (error) {
    return outcomeOf(error);
  }
}
