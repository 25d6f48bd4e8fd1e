// Matrices that are held as int8 rows compute what their float32 values do.

import { afterAll, expect, it } from 'vitest';
import type { Program, WeightSource } from '../../../src-enclave/ml/engine/executor.ts';
import { dequantiseRows, quantiseRows } from '../../../src-enclave/ml/engine/int8-rows.ts';
import { OnnxExecutor } from '../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { layOutParameters, sharedFloats } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { gradients } from '../../../src-enclave/ml/tensor/gradient.ts';
import { Graph } from '../../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../../src-enclave/ml/tensor/operators.ts';
import { largestDifference } from '../../support/golden-models.ts';

const [rows, columns] = [2048, 512];
const table = quantiseRows(
  Float32Array.from({ length: rows * columns }, (_, i) => Math.sin(i * 0.7)),
  rows,
);
const plain: WeightSource = {
  region: () => null,
  int8Rows: () => null,
  read: () => {
    const values = sharedFloats(rows * columns);
    dequantiseRows(table, values);
    return values;
  },
};
const held: WeightSource = {
  ...plain,
  int8Rows: () => table,
  read: (name) => {
    throw new RangeError(`${name} was made float32`);
  },
};

/** One table as words, as a linear both ways and as the head, as in a small language model. */
function tiedProgram(): Program {
  const graph = new Graph();
  const op = operators(graph);
  const layout = layOutParameters([['shift', [1, columns]]]);
  const shift = graph.parameter('shift', [1, columns]);
  const weight = graph.weight('words', [rows, columns]);
  const labels = graph.input('labels', [4], 'int32');
  const x = op.add(op.gather(weight, graph.input('ids', [4], 'int32')), shift);
  const losses = op.linearCrossEntropy(op.mul(op.tanh(x), 0.1), weight, labels);
  const loss = op.reshape(op.reduceSum(losses, 0), []);
  return { graph, outputs: new Map([['loss', loss]]), layout, gradients: gradients(graph, loss, [shift]) };
}

/** The first layer of a small encoder. */
function lookingUp(): Program {
  const graph = new Graph();
  const op = operators(graph);
  const layout = layOutParameters([['shift', [1, columns]]]);
  const shift = graph.parameter('shift', [1, columns]);
  const x = op.add(op.gather(graph.weight('words', [rows, columns]), graph.input('ids', [4], 'int32')), shift);
  const loss = op.reshape(op.reduceSum(op.mul(x, x), 0, 1), []);
  return { graph, outputs: new Map([['x', x]]), layout, gradients: gradients(graph, loss, [shift]) };
}

const executors = [plain, held].map((weights) => new OnnxExecutor(weights, { threads: 1, memory: 'low' }));
afterAll(async () => await Promise.all(executors.map(async (executor) => await executor.dispose())));

it('gives the same loss and gradients, and never makes the matrix float32 outside the engine', async () => {
  const inputs = new Map([
    ['ids', Int32Array.of(3, 2047, 3, 90)],
    ['labels', Int32Array.of(1, 2, 2000, 3)],
  ]);
  const parameters = sharedFloats(columns).fill(0.1);
  const [expected, actual] = await Promise.all(
    executors.map(async (executor) => {
      const compiled = await executor.compile(tiedProgram());
      const { outputs, gradients: slopes } = await compiled.run({ inputs, parameters, dropout: { seed: 0, step: 0 } });
      return Float32Array.of(...(outputs.get('loss') ?? []), ...slopes);
    }),
  );
  if (!expected) throw new Error('no result');
  expect(Math.abs(expected[0] ?? 0)).toBeGreaterThan(1);
  expect(largestDifference(actual, expected)).toBeLessThan(1e-6);
});

it('gives the same bits for row lookups when a small model’s matrices are packed', async () => {
  const inputs = new Map([['ids', Int32Array.of(3, 2047, 3, 90)]]);
  const parameters = sharedFloats(columns).fill(0.1);
  const results = [plain, held].map(async (weights) => {
    const executor = new OnnxExecutor(weights, { threads: 1, memory: 'speed' });
    const compiled = await executor.compile(lookingUp());
    const { outputs, gradients: slopes } = await compiled.run({ inputs, parameters, dropout: { seed: 0, step: 0 } });
    const found = [outputs.get('x')?.slice(), slopes.slice()];
    await executor.dispose();
    return found;
  });
  const [expected, actual] = await Promise.all(results);
  expect(expected?.[0]?.length).toBe(4 * columns);
  expect(actual).toEqual(expected);
});
