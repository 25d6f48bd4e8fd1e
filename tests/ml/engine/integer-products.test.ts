// Frozen matrices multiplied in integers: the sums that rounding by hand gives, the same bits on any number of threads, and gradients
// that go the way of those of float32.

import { afterAll, describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { RunOutputs, WeightSource } from '../../../src-enclave/ml/engine/executor.ts';
import { dequantiseRows, quantiseRows } from '../../../src-enclave/ml/engine/int8-rows.ts';
import { findMaxQuantisedValue } from '../../../src-enclave/ml/engine/onnx/largest-step.ts';
import type { MemorySetting } from '../../../src-enclave/ml/engine/onnx/messages.ts';
import { OnnxExecutor } from '../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { ReferenceExecutor } from '../../../src-enclave/ml/engine/reference/reference-executor.ts';
import { layOutParameters, sharedFloats } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { gradients } from '../../../src-enclave/ml/tensor/gradient.ts';
import { Graph } from '../../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../../src-enclave/ml/tensor/operators.ts';
import { noise } from '../../support/programs.ts';

const [rows, width, inner] = [48, 40, 72];
const numbers = (length: number, from: number): Float32Array =>
  Float32Array.from({ length }, (_, i) => noise(from + i) - 0.5);
const matrix = quantiseRows(numbers(inner * width, 9), inner);
const back = quantiseRows(numbers(inner * width, 77), width);
const stored: WeightSource = {
  region: () => null,
  int8Rows: (name) => (name === 'back' ? back : matrix),
  read: (name) => {
    const values = sharedFloats(inner * width);
    dequantiseRows(name === 'back' ? back : matrix, values);
    return values;
  },
};
/** One row has far larger numbers than the others, and one has none. */
const x = numbers(rows * width, 1000).map((value, i) => (i < width ? 1e4 * value : i < 2 * width ? 0 : value));
const bias = numbers(inner, 5);

const executors: OnnxExecutor[] = [];
afterAll(async () => {
  for (const executor of executors) await executor.dispose();
});

async function linear(
  arithmetic: 'float32' | 'int8',
  { threads = 1, memory = 'speed' }: { threads?: number; memory?: MemorySetting } = {},
): Promise<RunOutputs> {
  const graph = new Graph();
  const op = operators(graph);
  const layout = layOutParameters([
    ['x', [rows, width]],
    ['bias', [inner]],
  ]);
  const [given, added] = [graph.parameter('x', [rows, width]), graph.parameter('bias', [inner])];
  const y = op.frozenLinear(given, graph.weight('w', [inner, width]), added);
  const loss = op.reshape(op.reduceSum(op.mul(y, y), 0, 1), []);
  const executor = new OnnxExecutor(stored, { threads, memory, arithmetic });
  executors.push(executor);
  const program = { graph, outputs: new Map([['y', y]]), layout, gradients: gradients(graph, loss, [given, added]) };
  const compiled = await executor.compile(program);
  const parameters = Float32Array.from([...x, ...bias]);
  const result = await compiled.run({ inputs: new Map(), parameters, dropout: { seed: 0, step: 0 } });
  return { outputs: result.outputs, gradients: result.gradients.slice() };
}

/** Two frozen layers with a curve between them. */
async function throughCurve(arithmetic: 'float32' | 'int8', kind: 'none' | 'tanh'): Promise<RunOutputs> {
  const graph = new Graph();
  const op = operators(graph);
  const layout = layOutParameters([['x', [rows, width]]]);
  const given = graph.parameter('x', [rows, width]);
  const hidden = op.frozenLinear(given, graph.weight('w', [inner, width]), graph.constant('bias', [inner], bias));
  const y = op.frozenLinear(op.gelu(hidden, kind), graph.weight('back', [width, inner]));
  const loss = op.reshape(op.reduceSum(op.mul(y, y), 0, 1), []);
  const executor = new OnnxExecutor(stored, { threads: 1, arithmetic });
  executors.push(executor);
  const compiled = await executor.compile({
    graph,
    outputs: new Map(),
    layout,
    gradients: gradients(graph, loss, [given]),
  });
  const parameters = numbers(rows * width, 3000);
  return await compiled.run({ inputs: new Map(), parameters, dropout: { seed: 0, step: 0 } });
}

const distance = (found: Float32Array, wanted: Float32Array): number =>
  Math.hypot(...found.map((value, index) => value - (wanted[index] ?? Number.NaN))) / Math.hypot(...wanted);

describe('a frozen layer in integers', () => {
  it('equals the product computed from quantised input rows', async () => {
    const steps = await findMaxQuantisedValue();
    const { outputs } = await linear('int8');
    const y = expectDefined(outputs.get('y'), 'y');
    const largestOf = (row: number): number => Math.max(...x.subarray(row * width, (row + 1) * width).map(Math.abs));
    for (let row = 0; row < rows; row++) {
      const scale = largestOf(row) / steps;
      for (let column = 0; column < inner; column++) {
        let sum = 0;
        for (let i = 0; i < width; i++)
          sum +=
            (scale === 0 ? 0 : Math.round((x[row * width + i] ?? 0) / scale)) *
            (matrix.values[column * width + i] ?? 0);
        const wanted = sum * scale * (matrix.scales[column] ?? 0) + (bias[column] ?? 0);
        // A number halfway between two steps may go either way.
        const step = scale * 127 * (matrix.scales[column] ?? 0);
        expect(Math.abs((y[row * inner + column] ?? Number.NaN) - wanted)).toBeLessThan(1.01 * step + 1e-6);
      }
    }
  });

  it.each(['speed', 'low'] as const)('gives the same bits on one thread and on two, with %s', async (memory) => {
    const [one, two] = [await linear('int8', { memory }), await linear('int8', { memory, threads: 2 })];
    expect(one.outputs).toEqual(two.outputs);
    expect(one.gradients).toEqual(two.gradients);
  });

  it('gives the same bits where matrices are fed and where the runtime has packed them', async () => {
    const [packed, fed] = [await linear('int8', { memory: 'speed' }), await linear('int8', { memory: 'low' })];
    expect(packed.outputs).toEqual(fed.outputs);
    expect(packed.gradients).toEqual(fed.gradients);
  });

  it('has a small relative error against float32 in every row', async () => {
    const [plain, integers] = [await linear('float32'), await linear('int8')];
    for (const [found, wanted, length] of [
      [integers.outputs.get('y'), plain.outputs.get('y'), inner],
      [integers.gradients, plain.gradients, width],
    ] as const)
      for (let row = 0; row < rows; row++) {
        const [a, b] = [found, wanted].map((all) => (all ?? []).slice(row * length, (row + 1) * length));
        const far = Math.hypot(...expectDefined(a, 'row').map((value, i) => value - (b?.[i] ?? Number.NaN)));
        // Rounding to 1/63 of the largest, twice: 1 % of the usual number each time.
        expect(far / Math.hypot(...expectDefined(b, 'row'))).toBeLessThan(0.04);
      }
  });

  it.each(['none', 'tanh'] as const)('gives gradients close to float32 through GELU (%s)', async (kind) => {
    const [plain, integers] = [await throughCurve('float32', kind), await throughCurve('int8', kind)];
    expect(distance(integers.gradients, plain.gradients)).toBeLessThan(0.03);
  });
});

it.each(['none', 'tanh'] as const)(
  'the derivative of GELU (approximation %s) is accurate to a thousandth',
  async (approximation) => {
    const places = Float32Array.from({ length: 4000 }, (_, i) => (i - 2000) / 100);
    const graph = new Graph();
    const op = operators(graph);
    const layout = layOutParameters([['x', [50, 80]]]);
    const given = graph.parameter('x', [50, 80]);
    const y = op.gelu(given, approximation);
    const loss = op.reshape(op.reduceSum(y, 0, 1), []);
    const program = { graph, outputs: new Map([['loss', loss]]), layout, gradients: gradients(graph, loss, [given]) };
    const executor = new OnnxExecutor(stored, { threads: 1, arithmetic: 'int8' });
    executors.push(executor);
    const run = { inputs: new Map(), parameters: places, dropout: { seed: 0, step: 0 } };
    const slopes = (await (await executor.compile(program)).run(run)).gradients;
    const exact = (await (await new ReferenceExecutor(stored).compile(program)).run(run)).gradients;
    const furthest = slopes.reduce((most, slope, i) => Math.max(most, Math.abs(slope - (exact[i] ?? Number.NaN))), 0);
    expect(furthest).toBeLessThan(1e-3);
  },
);
