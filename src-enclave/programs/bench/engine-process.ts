// Cloister's side of the benchmark. It runs in a separate process so that its memory use can be measured, and serves the requests load,
// step, info and gemm as the PyTorch peer does. A step is a complete training step: loss, gradients and AdamW.

import { readFileSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import { expectDefined } from '../../common/base/expect.ts';
import { createRandom } from '../../common/base/random.ts';
import { gpuProviderSchema } from '../../ml/engine/gpu-probe-result.ts';
import { noWeights } from '../../ml/engine/executor.ts';
import { OnnxExecutor } from '../../ml/engine/onnx/onnx-executor.ts';
import { layOutParameters, sharedFloats } from '../../ml/engine/parameter-layout.ts';
import { cpuExecutor } from '../../ml/engine/processor-executor.ts';
import { openCheckpoint } from '../../ml/model/checkpoint.ts';
import { isEncoder } from '../../ml/model/config.ts';
import { ModelDefinition } from '../../ml/model/model-definition.ts';
import { weightSource } from '../../ml/model/weights/weight-source.ts';
import { initialValues } from '../../ml/model/adapters/adapter.ts';
import { arithmeticSchema } from '../../common/schemas/results/run-plan.ts';
import { Graph } from '../../ml/tensor/graph.ts';
import { operators } from '../../ml/tensor/operators.ts';
import { initAdamW, updateAdamW } from '../../ml/training/optimizer/adamw.ts';
import { adapterConfig, benchCases, caseInputs, productOperations } from './bench-cases.ts';
import { isOnCpu } from './bench-report.ts';
import { letterReader } from './reading-case.ts';

/** The executor's memory setting. If it is absent, the default for training applies. */
const memory = z.enum(['speed', 'medium', 'low']).optional();
const request = z.discriminatedUnion('op', [
  z.object({
    op: z.literal('load'),
    model: z.string(),
    threads: z.int(),
    memory,
    case: z.string(),
    way: z.union([arithmeticSchema, gpuProviderSchema]),
  }),
  z.object({ op: z.literal('step'), letters: z.array(z.string()).default([]) }),
  z.object({ op: z.literal('info') }),
  z.object({ op: z.literal('gemm'), threads: z.int() }),
]);
type Request = z.infer<typeof request>;

function memoryBytes(field: 'VmRSS' | 'VmHWM'): number {
  try {
    const line = readFileSync('/proc/self/status', 'utf8')
      .split('\n')
      .find((text) => text.startsWith(`${field}:`));
    return Number(line?.match(/\d+/)?.[0]) * 1024;
  } catch {
    return field === 'VmRSS' ? process.memoryUsage.rss() : process.resourceUsage().maxRSS * 1024;
  }
}

function resetPeakMemory(): void {
  try {
    writeFileSync('/proc/self/clear_refs', '5');
  } catch {
    // This is not Linux, or the write is not allowed. The peak then includes loading the model.
  }
}

/** Runs one step of the loaded case and returns its loss. Null until a case is loaded. */
let step: ((letters: readonly string[]) => Promise<number>) | null = null;

async function load({
  model,
  threads,
  memory: setting,
  case: name,
  way,
}: Extract<Request, { op: 'load' }>): Promise<object> {
  const benchCase = expectDefined(
    benchCases.find((candidate) => candidate.name === name),
    'case',
  );
  const checkpoint = openCheckpoint(model);
  const weights = weightSource(checkpoint.weights);
  // The other processes take their turns between our steps, so idle sessions must be kept for longer than usual.
  const options = { threads, ...(setting && { memory: setting }), sleepAfterMs: 60_000 };
  const executor = isOnCpu(way)
    ? cpuExecutor(way, weights, options)
    : new OnnxExecutor(weights, { ...options, provider: way });
  if (benchCase.isReading) {
    step = letterReader(checkpoint, executor);
    resetPeakMemory();
    return { operations: 0, trainable: 0 };
  }
  const { config } = checkpoint;
  const definition = new ModelDefinition(
    isEncoder(config) ? { ...config, hiddenDropout: 0 } : config,
    adapterConfig(benchCase.shape),
    benchCase.model === 'language'
      ? { kind: 'languageModel' }
      : { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 },
  );
  const { bucket, inputs } = caseInputs(benchCase, checkpoint.config.vocabSize, definition.virtualTokens);
  const program = definition.program(bucket, 'train');
  const compiled = await executor.compile(program);
  const { length } = definition.layout;
  const parameters = sharedFloats(length);
  for (const [index, parameter] of definition.parameters.entries()) {
    const { offset } = expectDefined(definition.layout.entries[index], 'layout entry');
    parameters.set(initialValues(parameter, createRandom(0, parameter.name)), offset);
  }
  const state = initAdamW(length);
  step = async () => {
    const { outputs, gradients } = await compiled.run({ inputs, parameters, dropout: { seed: 0, step: state.step } });
    updateAdamW(state, parameters, gradients, {
      segments: [{ start: 0, end: length, learningRate: 1e-3 }],
    });
    return expectDefined(outputs.get('loss')?.[0], 'loss');
  };
  resetPeakMemory();
  return { operations: productOperations(program), trainable: length };
}

/** Measures GFLOPS as the best of five runs of four chained 1024 × 1024 matrix products in ONNX Runtime. */
async function gemm(threads: number): Promise<object> {
  const [size, products] = [1024, 4];
  const graph = new Graph();
  const op = operators(graph);
  const weight = graph.input('w', [size, size]);
  let x = graph.input('x', [size, size]);
  for (let i = 0; i < products; i++) x = op.matmul(x, weight);
  const executor = new OnnxExecutor(noWeights, { threads });
  const outputs = new Map([['sum', op.reduceSum(x, 0, 1)]]);
  const compiled = await executor.compile({ graph, outputs, layout: layOutParameters([]), gradients: [] });
  const values = Float32Array.from({ length: size * size }, (_, i) => Math.sin(i) / 8);
  const inputs = new Map([
    ['x', values],
    ['w', values],
  ]);
  let best = Infinity;
  for (let i = 0; i < 8; i++) {
    const start = performance.now();
    await compiled.run({ inputs, parameters: sharedFloats(0), dropout: { seed: 0, step: 0 } });
    if (i >= 3) best = Math.min(best, performance.now() - start);
  }
  await executor.dispose();
  return { gflops: (products * 2 * size ** 3) / best / 1e6 };
}

async function answer(asked: Request): Promise<object> {
  switch (asked.op) {
    case 'load':
      return await load(asked);
    case 'step': {
      const start = performance.now();
      const loss = await expectDefined(step, 'a loaded case')(asked.letters);
      return { seconds: (performance.now() - start) / 1000, loss };
    }
    case 'info':
      return { rssBytes: memoryBytes('VmRSS'), peakRssBytes: memoryBytes('VmHWM') };
    case 'gemm':
      return await gemm(asked.threads);
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  let reply: object;
  try {
    reply = { ok: true, ...(await answer(request.parse(JSON.parse(line)))) };
  } catch (error) {
    reply = { ok: false, error: error instanceof Error ? error.message : String(error) };
  }
  process.stdout.write(`${JSON.stringify(reply)}\n`);
}
process.exit(0);
