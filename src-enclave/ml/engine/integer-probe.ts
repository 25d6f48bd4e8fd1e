// Tests integer arithmetic on this computer by comparing one small transformer layer and its gradients with the float64 reference.

import { expectDefined } from '../../common/base/expect.ts';
import { createRandom } from '../../common/base/random.ts';
import type { Integers } from '../../common/schemas/results/run-plan.ts';
import { gradients } from '../tensor/gradient.ts';
import { Graph, type Tensor } from '../tensor/graph.ts';
import { operators } from '../tensor/operators.ts';
import { noWeights, type Executor, type Program, type RunInputs, type WeightSource } from './executor.ts';
import { dequantiseRows, quantiseRows, type Int8Rows } from './int8-rows.ts';
import { layOutParameters, sharedFloats } from './parameter-layout.ts';
import { cpuExecutor } from './processor-executor.ts';
import { relativeDistance } from './relative-distance.ts';
import { OnnxExecutor } from './onnx/onnx-executor.ts';
import { ReferenceExecutor } from './reference/reference-executor.ts';

const texts = 2;
const tokens = 16;
const rows = texts * tokens;
const heads = 2;
const width = 64;
const inner = 128;
const rank = 8;

function normalNumbers(length: number, deviation: number): Float32Array {
  const random = createRandom(length, 'arithmetic');
  return Float32Array.from({ length }, () => deviation * random.normal());
}

function frozenMatrices(): WeightSource {
  const matrix = (outputs: number, inputs: number): Int8Rows =>
    quantiseRows(normalNumbers(outputs * inputs, 1 / Math.sqrt(inputs)), outputs);
  const matrices = new Map([
    ['square', matrix(width, width)],
    ['up', matrix(inner, width)],
    ['down', matrix(width, inner)],
  ]);
  return {
    region: () => null,
    int8Rows: (name) => matrices.get(name) ?? null,
    read: (name) => {
      const rounded = expectDefined(matrices.get(name), name);
      const values = sharedFloats(rounded.values.length);
      dequantiseRows(rounded, values);
      return values;
    },
  };
}

/** Builds the test program: a trainable low-rank update followed by a frozen transformer layer. */
function network(): { readonly program: Program; readonly inputs: RunInputs } {
  const graph = new Graph();
  const op = operators(graph);
  const layout = layOutParameters([['trained', [rank, width]]]);
  const trained = graph.parameter('trained', [rank, width]);
  const given = graph.input('x', [rows, width]);
  const x = op.add(given, op.matmul(op.matmul(given, trained, { transposeB: true }), trained));
  const square = graph.weight('square', [width, width]);
  const all = (value: number, ...shape: readonly number[]): Tensor => op.expand(graph.scalar(value), shape);
  const split = (whole: Tensor): Tensor =>
    op.transpose(op.reshape(whole, [texts, tokens, heads, width / heads]), [0, 2, 1, 3]);
  const mixed = op.attention(split(op.frozenLinear(x, square)), split(x), split(x), all(0, texts, 1, 1, tokens), 0.1);
  const attended = op.frozenLinear(op.reshape(op.transpose(mixed, [0, 2, 1, 3]), [rows, width]), square);
  const normal = op.layerNorm(op.add(x, attended), all(1, width), all(0, width), 1e-5);
  const hidden = op.gelu(op.frozenLinear(normal, graph.weight('up', [inner, width])), 'none');
  const y = op.mul(
    op.frozenLinear(hidden, graph.weight('down', [width, inner])),
    graph.dropoutMask('y', 0.1, [rows, width]),
  );
  const loss = op.reshape(op.reduceSum(op.mul(y, y), 0, 1), []);
  const parameters = sharedFloats(layout.length);
  parameters.set(normalNumbers(layout.length, 1 / Math.sqrt(width)));
  const states = sharedFloats(rows * width);
  states.set(normalNumbers(states.length, 1));
  return {
    program: {
      graph,
      outputs: new Map([['y', op.reduceSum(y, 1)]]),
      layout,
      gradients: gradients(graph, loss, [trained]),
    },
    inputs: {
      inputs: new Map([['x', states]]),
      parameters,
      dropout: { seed: 0, step: 0 },
    },
  };
}

/** Runs the test program, and disposes of the executor. */
async function resultsOf(executor: Executor) {
  try {
    const { program, inputs } = network();
    const results = await (await executor.compile(program)).run(inputs);
    return { output: expectDefined(results.outputs.get('y'), 'output').slice(), gradients: results.gradients.slice() };
  } finally {
    await executor.dispose();
  }
}

/** Returns the relative distance from the reference, for the outputs or the gradients, whichever is larger. */
export async function roundingError(integers: Integers): Promise<number> {
  const weights = frozenMatrices();
  const exact = await resultsOf(new ReferenceExecutor(weights));
  const rounded = await resultsOf(cpuExecutor(integers, weights, { threads: 1 }));
  return Math.max(relativeDistance(rounded.output, exact.output), relativeDistance(rounded.gradients, exact.gradients));
}

/** Detects instructions for dot products of bytes on any system: with AVX2 alone, the sums saturate (onnx/largest-step.ts). */
export async function addsBytesExactly(): Promise<boolean> {
  const executor = new OnnxExecutor(noWeights, { threads: 1 });
  try {
    return (await executor.findMaxQuantisedValue()) === 127;
  } finally {
    await executor.dispose();
  }
}
