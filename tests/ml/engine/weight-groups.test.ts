// Matrices held in groups of small integers: how near they are, and that the engine computes with what they say.

import { afterAll, describe, expect, it } from 'vitest';
import { noWeights, type Program, type WeightSource } from '../../../src-enclave/ml/engine/executor.ts';
import {
  dequantiseGroups,
  emptyGroups,
  quantiseGroups,
  type WeightGroups,
} from '../../../src-enclave/ml/engine/weight-groups.ts';
import { OnnxExecutor } from '../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { layOutParameters, sharedFloats } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { groupingOf } from '../../../src-enclave/ml/model/weights/gguf-blocks.ts';
import { gradients } from '../../../src-enclave/ml/tensor/gradient.ts';
import { Graph } from '../../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../../src-enclave/ml/tensor/operators.ts';
import { largestDifference } from '../../support/golden-models.ts';

const [rows, columns, groupLength] = [1024, 768, 32];
const matrix = Float32Array.from({ length: rows * columns }, (_, i) => Math.sin(i * 0.7) * (1 + (i % 5)));

function floatsOf(groups: WeightGroups): Float32Array {
  const values = sharedFloats(rows * columns);
  dequantiseGroups(groups, values);
  return values;
}

function eightBits(): WeightGroups {
  const groups = emptyGroups(groupingOf('Q8_0'), rows * columns);
  for (let i = 0; i < groups.steps.length; i++) groups.steps[i] = (i * 37) % 255;
  for (let i = 0; i < groups.scales.length; i++) groups.scales[i] = 0.001 * (1 + (i % 7));
  return groups;
}

describe('groups of 4 bits', () => {
  const groups = quantiseGroups(matrix, rows);

  it('are within one quantisation step, and exact at the largest magnitude of a group', () => {
    const found = floatsOf(groups);
    const isNear = found.every(
      (value, i) =>
        Math.abs(value - (matrix[i] ?? 0)) <= 1.001 * Math.abs(groups.scales[Math.floor(i / groupLength)] ?? 0),
    );
    expect(isNear).toBe(true);
    const first = [...matrix.subarray(0, groupLength)];
    const extreme = first.findIndex((value) => Math.abs(value) === Math.max(...first.map(Math.abs)));
    expect(found[extreme]).toBeCloseTo(first[extreme] ?? 0, 6);
  });

  it('are unchanged by dequantising and quantising again', () => {
    expect(quantiseGroups(floatsOf(groups), rows)).toEqual(groups);
  });

  it('refuse non-finite values', () => {
    expect(() => quantiseGroups(new Float32Array(64).fill(Number.NaN), 2)).toThrow(/not finite/);
  });
});

/** A linear there and back, the matrix by itself, as DoRA looks at it, and rows of it. */
function program(): Program {
  const graph = new Graph();
  const op = operators(graph);
  const layout = layOutParameters([['shift', [1, columns]]]);
  const shift = graph.parameter('shift', [1, columns]);
  const weight = graph.weight('linear', [rows, columns]);
  const looked = op.gather(weight, graph.constant('ids', [3], Int32Array.of(1023, 0, 513)));
  const x = op.mul(op.add(op.add(graph.input('x', [3, columns]), looked), shift), 0.01);
  const made = op.tanh(op.add(op.frozenLinear(x, weight), op.reduceSum(op.mul(weight, 0.001), 0, 1)));
  const loss = op.reshape(op.reduceSum(op.mul(made, made), 0, 1), []);
  return { graph, outputs: new Map([['loss', loss]]), layout, gradients: gradients(graph, loss, [shift]) };
}

const executors: OnnxExecutor[] = [];
afterAll(async () => await Promise.all(executors.map(async (executor) => await executor.dispose())));

it.each([
  ['4 bits', quantiseGroups(matrix, rows)],
  ['8 bits', eightBits()],
])('the engine computes directly with groups of %s', async (_, groups) => {
  const plain: WeightSource = { ...noWeights, read: () => floatsOf(groups) };
  const inputs = new Map([['x', Float32Array.from({ length: 3 * columns }, (__, i) => Math.cos(i))]]);
  const [expected, actual] = await Promise.all(
    [plain, { ...noWeights, groups: () => groups }].map(async (weights) => {
      const executor = new OnnxExecutor(weights, { threads: 1, memory: 'low' });
      executors.push(executor);
      const compiled = await executor.compile(program());
      const parameters = sharedFloats(columns).fill(0.1);
      const { outputs, gradients: slopes } = await compiled.run({ inputs, parameters, dropout: { seed: 0, step: 0 } });
      return Float32Array.of(...(outputs.get('loss') ?? []), ...slopes);
    }),
  );
  if (!expected) throw new Error('no result');
  expect(expected.some((value) => Math.abs(value) > 0.1)).toBe(true);
  expect(largestDifference(actual, expected) / Math.max(...expected.map(Math.abs))).toBeLessThan(1e-5);
});
