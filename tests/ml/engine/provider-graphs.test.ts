// Each GPU provider gets its own variant of some operators. They must compute the same values, which the CPU can check without a GPU.

import { expect, it } from 'vitest';
import { emitOnnx } from '../../../src-enclave/ml/engine/onnx/emit.ts';
import type { Provider } from '../../../src-enclave/ml/engine/onnx/messages.ts';
import { writeOnnxModel } from '../../../src-enclave/ml/engine/onnx/model-writer.ts';
import { elementCount } from '../../../src-enclave/common/base/named-tensors.ts';
import { layOutParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { relativeDistance } from '../../../src-enclave/ml/engine/relative-distance.ts';
import { Graph } from '../../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../../src-enclave/ml/tensor/operators.ts';

process.env['ORT_DISABLE_TELEMETRY'] = '1';
const { InferenceSession, Tensor } = await import('onnxruntime-node');

const graph = new Graph();
const [op, matrix] = [operators(graph), graph.weight('matrix', [64, 64])];
const rows = op.frozenLinear(op.gather(matrix, graph.input('ids', [8], 'int32')), matrix);
const heads = op.reshape(op.mul(rows, graph.dropoutMask('rows', 0.3, rows.shape)), [2, 4, 64]);
const y = op.matmul(heads, heads, { transposeB: true, alpha: 0.5 });
const program = { graph, outputs: new Map([['y', y]]), layout: layOutParameters([]), gradients: [] };

async function emittedFor(provider: Provider) {
  const { model, leaves } = emitOnnx(program, () => 'int8 groups', {
    hasFixedSizes: true,
    largestStep: null,
    provider,
  });
  const feeds = model.inputs.map(({ name, type }, at) => {
    const shape = leaves[at]?.shape ?? [];
    const values = Array.from(
      { length: elementCount(shape) },
      (_, index) => (7 * index) % (type === 'uint8' ? 256 : 61),
    );
    return [name, new Tensor(type, values, shape)] as const;
  });
  const session = await InferenceSession.create(writeOnnxModel(model), { intraOpNumThreads: 1 });
  const values = (await session.run(Object.fromEntries(feeds)))['out_0']?.data;
  await session.release();
  if (!(values instanceof Float32Array)) throw new TypeError('The model has no float32 output.');
  return { nodes: JSON.stringify(model.nodes), values };
}

it.each([
  ['cuda', 'block_size'],
  ['webgpu', 'FusedMatMul'],
] as const)('%s gets the same result without %s, which it lacks', async (provider, lacking) => {
  const [plain, own] = [await emittedFor('cpu'), await emittedFor(provider)];
  expect([plain.nodes.includes(lacking), own.nodes.includes(lacking)]).toEqual([true, false]);
  expect(relativeDistance(own.values, plain.values)).toBeLessThan(1e-6);
});
