// Frozen matrices in 16 bits beside the float64 reference, at the sizes and numbers where blocks, panels and sums end.

import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../../src-enclave/common/base/expect.ts';
import { createExecutor } from '../../../../src-enclave/ml/engine/choose-engine.ts';
import { noWeights, type Executor, type WeightSource } from '../../../../src-enclave/ml/engine/executor.ts';
import { layOutParameters } from '../../../../src-enclave/ml/engine/parameter-layout.ts';
import { ReferenceExecutor } from '../../../../src-enclave/ml/engine/reference/reference-executor.ts';
import { relativeDistance } from '../../../../src-enclave/ml/engine/relative-distance.ts';
import { WasmExecutor } from '../../../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import { dequantiseGroups, emptyGroups, type WeightGroups } from '../../../../src-enclave/ml/engine/weight-groups.ts';
import { groupingOf, type BlockFormat } from '../../../../src-enclave/ml/model/weights/gguf-blocks.ts';
import { Graph, type Tensor } from '../../../../src-enclave/ml/tensor/graph.ts';
import { operators, type Operators } from '../../../../src-enclave/ml/tensor/operators.ts';
import { noise } from '../../../support/programs.ts';

/** A block of 768 numbers and the length 32,700 is rounded by √(768 / 12) / 32,700 = 2.4 · 10⁻⁴; the matrix by as much, or a few times. */
const tolerance = 1e-3;

const numbers = (length: number, from = 0): Float32Array =>
  new Float32Array(length).map((_, i) => noise(from + i) - 0.5);
const holding = (matrix: Float32Array): WeightSource => ({ ...noWeights, read: () => matrix });

/** Any steps and scales, in a matrix for each name. */
function inGroups(format: BlockFormat, values: number): WeightSource {
  const grouping = groupingOf(format);
  const groups = (name: string): WeightGroups => {
    const made = emptyGroups(grouping, values);
    const { least, most, hasMinimums } = grouping;
    for (let i = 0; i < values; i++) made.steps[i] = least + Math.floor(noise(i + name.length) * (most - least + 1));
    made.scales.set(numbers(made.scales.length, 3));
    if (hasMinimums) made.minimums.set(made.scales.map((scale, i) => scale * most * noise(i + 5)));
    return made;
  };
  const read = (name: string): Float32Array => {
    const floats = new Float32Array(values);
    dequantiseGroups(groups(name), floats);
    return floats;
  };
  return { ...noWeights, groups, read };
}

function opened(weights: WeightSource, threads = 1, bankBytes?: number): Executor {
  const executor = new WasmExecutor(weights, { threads, bankBytes });
  onTestFinished(async () => await executor.dispose());
  return executor;
}

async function computed(
  executor: Executor,
  x: Float32Array | Int32Array,
  build: (op: Operators, graph: Graph) => Tensor,
): Promise<Float32Array> {
  const graph = new Graph();
  const outputs = new Map([['y', build(operators(graph), graph)]]);
  const compiled = await executor.compile({ graph, outputs, layout: layOutParameters([]), gradients: [] });
  const given = { inputs: new Map([['x', x]]), parameters: new Float32Array(), dropout: { seed: 1, step: 2 } };
  return expectDefined((await compiled.run(given)).outputs.get('y'), 'y');
}

async function linear(executor: Executor, x: Float32Array, shape: readonly [number, number], transposed = false) {
  const depth = shape[transposed ? 0 : 1];
  return await computed(executor, x, (_, graph) =>
    graph.apply(
      { kind: 'frozenLinear', transposed },
      graph.input('x', [x.length / depth, depth]),
      graph.weight('w', shape),
    ),
  );
}

it.each([
  [1, 2, 3],
  [7, 41, 17],
  [9, 1, 24],
  [13, 769, 45],
  [5, 200, 1601],
  [1100, 24, 32],
])('multiplies %i rows by a matrix of %i × %i, forward and backward', async (rows, outputs, inputs) => {
  const weights = holding(numbers(outputs * inputs));
  const [executor, reference] = [opened(weights, 2), new ReferenceExecutor(weights)];
  for (const transposed of [false, true]) {
    const given = [numbers(rows * (transposed ? outputs : inputs), 7), [outputs, inputs], transposed] as const;
    expect(relativeDistance(await linear(executor, ...given), await linear(reference, ...given))).toBeLessThan(
      tolerance,
    );
  }
});

it.each(['Q2_K', 'Q4_0', 'Q5_1', 'Q6_K', 'Q8_0'] as const)(
  'multiplies a matrix in %s with few and many rows, forward and backward',
  async (format) => {
    const shape = [37, 800] as const;
    const weights = inGroups(format, shape[0] * shape[1]);
    const [executor, reference] = [opened(weights), new ReferenceExecutor(weights)];
    for (const [rows, transposed] of [
      [3, false],
      [17, false],
      [2, true],
    ] as const) {
      const given = [numbers(rows * shape[transposed ? 0 : 1], 7), shape, transposed] as const;
      expect(relativeDistance(await linear(executor, ...given), await linear(reference, ...given))).toBeLessThan(
        tolerance,
      );
    }
  },
);

it('holds matrices in as many memories as they need, and looks up their rows', async () => {
  const shape = [1000, 768] as const;
  const weights = inGroups('Q4_K', shape[0] * shape[1]);
  const ofBoth = async (executor: Executor): Promise<Float32Array> =>
    await computed(executor, Int32Array.of(999, 0, 17), (op, graph) => {
      const [first, second] = [graph.weight('w', shape), graph.weight('other', shape)];
      const rows = op.gather(second, graph.input('x', [3], 'int32'));
      return op.frozenLinear(op.frozenLinearTransposed(op.frozenLinear(rows, first), second), second);
    });
  const inTwo = await ofBoth(opened(weights, 3, 500_000));
  expect(inTwo).toEqual(await ofBoth(opened(weights)));
  expect(relativeDistance(inTwo, await ofBoth(new ReferenceExecutor(weights)))).toBeLessThan(2 * tolerance);
});

it('no sum overflows when every quantised value of a group has the largest magnitude', async () => {
  const groups = emptyGroups(groupingOf('Q8_0'), 768 * 768);
  groups.steps.fill(-128);
  groups.scales.fill(1 / 128);
  const executor = opened({ ...noWeights, groups: () => structuredClone(groups) });
  for (const [rows, transposed] of [
    [1, false],
    [17, false],
    [1, true],
  ] as const) {
    const [sum = 0] = await linear(executor, new Float32Array(rows * 768).fill(1), [768, 768], transposed);
    expect(sum / 768).toBeCloseTo(-1, 2);
  }
});

it('no sum overflows where every term is as large as it can be', async () => {
  const [outputs, inputs] = [1536, 32];
  const executor = opened(holding(new Float32Array(outputs * inputs).map((_, i) => Number(i % inputs === 0))));
  const [back = 0] = await linear(executor, new Float32Array(outputs).fill(-1), [outputs, inputs], true);
  expect(back / outputs).toBeCloseTo(-1, 3);
  const [forth] = await linear(executor, new Float32Array(inputs).fill(5, 0, 1), [outputs, inputs]);
  expect(forth).toBeCloseTo(5, 2);
});

it('quantises each row with its own scale, and propagates non-finite values', async () => {
  const [size, factors] = [40, [1e12, 1e-12, 0, Number.NaN, Infinity, 1]];
  const weights = holding(numbers(size * size));
  const x = numbers(factors.length * size).map((value, i) => value * (factors[Math.floor(i / size)] ?? 1));
  const found = await linear(opened(weights), x, [size, size]);
  const wanted = await linear(new ReferenceExecutor(weights), x, [size, size]);
  const row = (all: Float32Array, index: number): Float32Array => all.slice(index * size, (index + 1) * size);
  for (const index of [0, 1, 5])
    expect(relativeDistance(row(found, index), row(wanted, index))).toBeLessThan(tolerance);
  expect(row(found, 2)).toEqual(new Float32Array(size));
  expect([...row(found, 3), ...row(found, 4)].filter(Number.isFinite)).toEqual([]);
});

it('does not round away the many small probabilities of a vocabulary', async () => {
  const words = 49_152;
  const probabilities = new Float32Array(words).fill(0.1 / words).fill(0.9, 0, 1);
  const [sum] = await linear(opened(holding(new Float32Array(words * 2).fill(1))), probabilities, [words, 2], true);
  expect(sum).toBeCloseTo(1, 2);
});

it('gives a row the same bits on any number of threads and among any other rows', async () => {
  const shape = [200, 800] as const;
  const [weights, x] = [holding(numbers(200 * 800)), numbers(301 * 800)];
  const [one, three] = [opened(weights), opened(weights, 3)];
  const all = await linear(one, x, shape);
  expect(await linear(three, x, shape)).toEqual(all);
  expect(await linear(three, x.slice(800, 1600), shape)).toEqual(all.slice(200, 400));
});

it('looks up rows of a large table, and stays usable after refusing an index out of range', async () => {
  const table = numbers(7500 * 100);
  const executor = opened(holding(table), 2);
  const rowAt = async (id: number): Promise<Float32Array> =>
    await computed(executor, Int32Array.of(id), (op, graph) =>
      op.gather(graph.weight('w', [7500, 100]), graph.input('x', [1], 'int32')),
    );
  for (const id of [7500, -1]) await expect(rowAt(id)).rejects.toMatchObject({ code: 'engine-failed' });
  expect(relativeDistance(await rowAt(7499), table.slice(-100))).toBeLessThan(tolerance);
});

it('draws the same dropout mask as the other executors, also across several tasks', async () => {
  const maskOf = async (executor: Executor): Promise<Float32Array> =>
    await computed(executor, new Float32Array(), (_, graph) => graph.dropoutMask('site', 0.3, [401, 333]));
  expect(relativeDistance(await maskOf(opened(noWeights, 2)), await maskOf(new ReferenceExecutor(noWeights)))).toBe(0);
});

it.each(['exp', 'sigmoid', 'tanh', 'erf'] as const)('%s is within 1e-6, even for extreme inputs', async (kind) => {
  const x = Float32Array.of(Number.NaN, -1e9, -Infinity, ...numbers(2000).map((value) => 640 * value ** 3));
  const curveOf = async (executor: Executor, at: Float32Array): Promise<Float32Array> =>
    await computed(executor, at, (op, graph) => op[kind](graph.input('x', [at.length])));
  const [none, ...found] = await curveOf(opened(noWeights), x);
  const wanted = await curveOf(new ReferenceExecutor(noWeights), x.slice(1));
  expect(none).toBeNaN();
  const errors = wanted.map((value, i) => Math.abs(value - (found[i] ?? Number.NaN)) / Math.max(1, value));
  expect(Math.max(...errors)).toBeLessThan(1e-6);
});

it('reports a program that needs more than the maximum memory', async () => {
  const huge = computed(opened(noWeights), numbers(1), (op, graph) =>
    op.expand(graph.input('x', [1]), [2 ** 20, 1025]),
  );
  await expect(huge).rejects.toMatchObject({ code: 'engine-failed', message: expect.stringContaining('4 GB') });
});

it('falls back to float32 for what it cannot compute, and reports the fallback', async () => {
  const executor = createExecutor(
    { engine: 'onnx', arithmetic: 'int16' },
    holding(Float32Array.of(1, 2, Infinity, 0)),
    1,
  );
  onTestFinished(async () => await executor.dispose());
  expect([...(await linear(executor, Float32Array.of(1, 1), [2, 2]))]).toEqual([3, Infinity]);
  expect(executor.name).toMatch(/^WebAssembly .*, which failed; then onnxruntime/);
});
