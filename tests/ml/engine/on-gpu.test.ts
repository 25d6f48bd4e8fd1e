// Golden cases and steps on a graphics processor, where the environment names a driver: CI has one in software.

import { spawnSync } from 'node:child_process';
import { expect, it, onTestFinished } from 'vitest';
import { OnnxExecutor } from '../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { emitOnnx } from '../../../src-enclave/ml/engine/onnx/emit.ts';
import { writeOnnxModel } from '../../../src-enclave/ml/engine/onnx/model-writer.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { layOutParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { relativeDistance } from '../../../src-enclave/ml/engine/relative-distance.ts';
import { noWeights } from '../../../src-enclave/ml/engine/executor.ts';
import { quantiseGroups } from '../../../src-enclave/ml/engine/weight-groups.ts';
import { Graph } from '../../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../../src-enclave/ml/tensor/operators.ts';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../../src-enclave/ml/model/weights/weight-source.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import {
  bareLanguageModel,
  defaultPositions,
  floats,
  goldenIo,
  goldenModels,
  goldenTexts,
  largestDifference,
  openGolden,
  runOnce,
} from '../../support/golden-models.ts';
import { languageModel, lora, meanHead, someParameters, tinyTexts } from '../training/tiny-models.ts';

const isThere = process.env['VK_DRIVER_FILES'] !== undefined;

it.skipIf(!isThere).each([
  ['bert', meanHead()],
  ['llama_tied', languageModel],
] as const)('a step of %s gives the loss and gradients of the CPU', { timeout: 600_000 }, async (model, head) => {
  const checkpoint = openGolden(model);
  const definition = new ModelDefinition(checkpoint.config, lora, head);
  const steps = [];
  for (const provider of ['cpu', 'webgpu'] as const) {
    const executor = new OnnxExecutor(weightSource(checkpoint.weights), { threads: 1, provider });
    onTestFinished(async () => await executor.dispose());
    const session = new ModelSession(definition, executor);
    const dropout = { seed: 1, step: 2 };
    const { loss, gradients } = await session.step(tinyTexts(head, 4), 4, 4, someParameters(definition), dropout);
    steps.push({ loss, gradients: gradients.slice() });
  }
  const [wanted, found] = steps;
  expect(found?.loss).toBeCloseTo(wanted?.loss ?? Number.NaN, 4);
  const far = (wanted?.gradients ?? []).map((value, index) =>
    Math.abs(value - (found?.gradients[index] ?? Number.NaN)),
  );
  expect(Math.max(...far)).toBeLessThan(1e-4);
});

/** Returns the tensors that a training step copies from WebGPU for operators on the CPU. Only ONNX Runtime's native log lists them. */
function copiedToCpu(definition: ModelDefinition, isQuantised: boolean): readonly string[] {
  const program = definition.program({ batch: 2, tokens: 16, labelled: 2 }, 'train');
  const options = { hasFixedSizes: false, largestStep: null, provider: 'webgpu' } as const;
  const placement = (name: string) => (isQuantised && name.endsWith('_proj.weight') ? 'int8 groups' : null);
  const script = `require('onnxruntime-node').InferenceSession.create(require('node:fs').readFileSync(0), {
    executionProviders: ['webgpu', 'cpu'], graphOptimizationLevel: 'disabled', logSeverityLevel: 0 })`;
  const input = writeOnnxModel(emitOnnx(program, placement, options).model);
  const env = { ...process.env, ORT_DISABLE_TELEMETRY: '1' };
  const { stderr } = spawnSync(process.execPath, ['--eval', script], { input, env, encoding: 'utf8', maxBuffer: 1e8 });
  expect(stderr).toContain('placed on [WebGpuExecutionProvider]');
  return stderr.match(/(?<=Add MemcpyToHost before )\w+/g) ?? [];
}

it.skipIf(!isThere).each([
  ['bert', meanHead(), false],
  ['smollm3', languageModel, false],
  ['phi3', languageModel, true],
] as const)('a step of %s copies only one list of indices to the CPU', (model, head, isQuantised) => {
  const checkpoint = openGolden(model);
  onTestFinished(() => checkpoint.close());
  const definition = new ModelDefinition(checkpoint.config, { ...lora, dropout: 0.1 }, head);
  expect(copiedToCpu(definition, isQuantised)).toEqual([expect.stringMatching(/_int64$/)]);
});

const ofEachFamily = new Map(goldenModels().map(({ modelType, name }) => [modelType, name]));

it.skipIf(!isThere).each([...ofEachFamily])('%s gives the logits of transformers', async (_, name) => {
  const [checkpoint, io] = [openGolden(name), goldenIo(name)];
  const executor = new OnnxExecutor(weightSource(checkpoint.weights), { threads: 1, provider: 'webgpu' });
  onTestFinished(async () => await executor.dispose());
  const texts = goldenTexts(io);
  const inputs = { ids: texts.ids, mask: texts.mask, typeIds: texts.typeIds, positions: defaultPositions(texts) };
  const { outputs } = await runOnce(executor, bareLanguageModel(checkpoint.config).inspection(texts), inputs);
  expect(largestDifference(outputs.get('logits'), floats(io, 'logits'), texts.mask)).toBeLessThan(1e-4);
});

it.skipIf(!isThere)('a matrix in 4 bits gives on the GPU what it gives on the CPU', async () => {
  const groups = quantiseGroups(
    new Float32Array(1024 * 768).map((_, i) => Math.sin(0.7 * i)),
    1024,
  );
  const graph = new Graph();
  const [op, matrix] = [operators(graph), graph.weight('matrix', [1024, 768])];
  const y = op.frozenLinear(op.gather(matrix, graph.input('ids', [2], 'int32')), matrix);
  const program = { graph, outputs: new Map([['y', y]]), layout: layOutParameters([]), gradients: [] };
  const resultOn = async (provider: 'cpu' | 'webgpu'): Promise<Float32Array> => {
    const executor = new OnnxExecutor({ ...noWeights, groups: () => groups }, { threads: 1, memory: 'low', provider });
    onTestFinished(async () => await executor.dispose());
    const { outputs } = await runOnce(executor, program, { ids: Int32Array.of(3, 1000) });
    return expectDefined(outputs.get('y'), 'y');
  };
  expect(relativeDistance(await resultOn('webgpu'), await resultOn('cpu'))).toBeLessThan(1e-5);
});
