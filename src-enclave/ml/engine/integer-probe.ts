// Measures the accuracy and speed of integer arithmetic on this computer by computing one transformer layer and its gradients in each
// arithmetic.

import { expectDefined } from '../../common/base/expect.ts';
import { createRandom } from '../../common/base/random.ts';
import { arithmeticSchema, type Arithmetic, type Integers } from '../../common/schemas/results/run-events.ts';
import { gradients } from '../tensor/gradient.ts';
import { Graph, type Tensor } from '../tensor/graph.ts';
import { operators } from '../tensor/operators.ts';
import type { Program, RunInputs, WeightSource } from './executor.ts';
import { dequantiseRows, quantiseRows, type Int8Rows } from './int8-rows.ts';
import { layOutParameters, sharedFloats } from './parameter-layout.ts';
import { cpuExecutor } from './processor-executor.ts';
import { relativeDistance } from './relative-distance.ts';

const [texts, tokens, heads, width, inner, rank] = [4, 128, 12, 384, 1536, 8];
const rows = texts * tokens;
/** The number of timed runs. The first runs are slower, because they allocate memory and V8 is still optimising the hot code. */
const laps = 8;

/** Returns normally distributed values, picked from a pool of a few thousand. Drawing each one would take longer than the probe itself. */
function normalNumbers(length: number, deviation: number): Float32Array {
  const random = createRandom(length, 'arithmetic');
  const drawn = Array.from({ length: 2 ** 12 }, () => deviation * random.normal());
  const scattered = (index: number): number => Math.imul(Math.imul(index, index + length), 0x9e_37_79_b1) >>> 20;
  return new Float32Array(length).map((_, index) => drawn[scattered(index)] ?? 0);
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

type ProbeResult = {
  /** The relative distance from the float32 results, for the outputs or the gradients, whichever is larger. */
  readonly distance: number;
  /** The time of one step, relative to float32. */
  readonly ratio: number;
};
/** The result for each integer arithmetic. Those that cannot run on this computer are omitted. */
export type IntegerProbe = Partial<Record<Integers, ProbeResult>>;

/** The shortest run time (other processes only ever add time) and the results of the last run. */
type Laps = { readonly ms: number; readonly y: Float32Array; readonly slopes: Float32Array };

/** Runs the test program in each arithmetic in turn and compares the results with float32. Throws if float32 itself fails. */
export async function probeIntegers(): Promise<IntegerProbe> {
  const weights = frozenMatrices();
  const { program, inputs } = network();
  const ways = arithmeticSchema.options.map((arithmetic) => {
    const executor = cpuExecutor(arithmetic, weights, { threads: 1 });
    return { arithmetic, executor, step: executor.compile(program) };
  });
  await Promise.allSettled(ways.map(async ({ step }) => await step));
  const seen = new Map<Arithmetic, Laps>();
  for (let lap = 0; lap < laps; lap++)
    for (const { arithmetic, step } of ways)
      try {
        const start = performance.now();
        const { outputs, gradients: slopes } = await (await step).run(inputs);
        const ms = Math.min(performance.now() - start, seen.get(arithmetic)?.ms ?? Infinity);
        seen.set(arithmetic, { ms, y: expectDefined(outputs.get('y'), 'output'), slopes });
      } catch {
        seen.delete(arithmetic);
      }
  for (const { executor } of ways) await executor.dispose();
  const plain = expectDefined(seen.get('float32'), 'float32');
  const probe: IntegerProbe = {};
  for (const [arithmetic, { ms, y, slopes }] of seen) {
    const distance = Math.max(relativeDistance(y, plain.y), relativeDistance(slopes, plain.slopes));
    if (arithmetic !== 'float32') probe[arithmetic] = { distance, ratio: ms / plain.ms };
  }
  return probe;
}
