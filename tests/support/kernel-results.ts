// Prints a hash of what the WebAssembly executor makes of each operator, of random graphs and of steps of a model: for comparing V8's
// compilers. Arguments: the number of graphs, and the model where it is not the built-in one.

import { createHash } from 'node:crypto';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import type { Program, RunInputs } from '../../src-enclave/ml/engine/executor.ts';
import { WasmExecutor } from '../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { resolveRunOptions, trainSchema } from '../../src-enclave/common/options/run-options.ts';
import { defineModel } from '../../src-enclave/workflows/runs/run-model.ts';
import { batchInputs } from '../../src-enclave/ml/training/batching/collate.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';
import { operatorCases } from './operator-cases.ts';
import { noise, operatorProgram } from './programs.ts';
import { randomGraph, wideSizes } from './random-graphs.ts';

const checkpoint = openCheckpoint(process.argv[3] ?? assetPath('models', 'minilm-med'));
const executor = new WasmExecutor(weightSource(checkpoint.weights), { threads: 1 });

async function print(name: string, { program, inputs }: { program: Program; inputs: RunInputs }): Promise<void> {
  const { outputs, gradients } = await (await executor.compile(program)).run(inputs);
  const hash = createHash('sha256');
  for (const values of [...outputs.values(), gradients]) hash.update(values);
  process.stdout.write(`${name} ${hash.digest('hex')}\n`);
}

const graphs = Array.from({ length: Number(process.argv[2]) }, (_, seed) => randomGraph(seed, 14, wideSizes));
for (const one of [...operatorCases, ...graphs]) await print(one.name, operatorProgram(one));
for (const adapter of ['lora', 'prefix']) {
  const options = resolveRunOptions('train', trainSchema.parse({ adapter }), { cores: 1, storeRoot: '', given: [] });
  const task = checkpoint.config.modelType === 'llama' ? 'generation' : 'pair';
  const definition = defineModel(checkpoint, options, { task, classes: 3 });
  const { head, virtualTokens, layout } = definition;
  const text = {
    ids: [7, 50, 9, 120, 33],
    typeIds: [0, 0, 0, 1, 1],
    target: task === 'pair' ? classTarget(1) : ({ kind: 'completion', start: 2 } as const),
  };
  const { bucket, inputs } = batchInputs([text], { batchSize: 1, virtualTokens, padTokenId: 0, head }, 1);
  const parameters = new Float32Array(layout.length).map((_, i) => (noise(i) - 0.5) / 10);
  await print(adapter, {
    program: definition.program(bucket, 'train'),
    inputs: { inputs, parameters, dropout: { seed: 1, step: 1 } },
  });
}
await executor.dispose();
