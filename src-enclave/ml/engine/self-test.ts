// Checks that an engine computes correctly by running a small network and its gradients on it and on the float64 reference. The test needs
// no model or data and takes well under a second.

import { gradients } from '../tensor/gradient.ts';
import { Graph } from '../tensor/graph.ts';
import { operators } from '../tensor/operators.ts';
import { noWeights, type Executor, type Program, type RunInputs } from './executor.ts';
import { layOutParameters, sharedFloats } from './parameter-layout.ts';
import { ReferenceExecutor } from './reference/reference-executor.ts';

/** The absolute tolerance between float32 and float64, for values of about 1. */
const tolerance = 1e-4;

/** Builds a small network and its gradients from matrix products, layer normalisation, GELU and a cross-entropy loss. */
function selfTest(): { readonly program: Program; readonly inputs: RunInputs } {
  const graph = new Graph();
  const op = operators(graph);
  const [rows, width, classes] = [8, 16, 3];
  const layout = layOutParameters([
    ['first', [width, width]],
    ['gamma', [width]],
    ['beta', [width]],
    ['second', [width, classes]],
  ]);
  const [first, gamma, beta, second] = layout.entries.map(({ name, shape }) => graph.parameter(name, shape));
  if (!first || !gamma || !beta || !second) throw new TypeError('the self-test needs four parameters');
  const x = graph.input('x', [rows, width]);
  const labels = graph.input('labels', [rows], 'int32');
  const hidden = op.gelu(op.layerNorm(op.matmul(x, first), gamma, beta, 1e-5), 'none');
  const losses = op.softmaxCrossEntropy(op.matmul(hidden, second), labels);
  const loss = op.reshape(op.reduceSum(losses, 0), []);
  const parameters = sharedFloats(layout.length);
  for (let i = 0; i < parameters.length; i++) parameters[i] = Math.sin(i * 1.7) / 2;
  return {
    program: {
      graph,
      outputs: new Map([['loss', loss]]),
      layout,
      gradients: gradients(graph, loss, [first, gamma, beta, second]),
    },
    inputs: {
      inputs: new Map<string, Float32Array | Int32Array>([
        ['x', Float32Array.from({ length: rows * width }, (_, i) => Math.cos(i * 0.9))],
        ['labels', Int32Array.from({ length: rows }, (_, row) => row % classes)],
      ]),
      parameters,
      dropout: { seed: 0, step: 0 },
    },
  };
}

async function numbersOf(executor: Executor): Promise<readonly number[]> {
  try {
    const { program, inputs } = selfTest();
    const compiled = await executor.compile(program);
    const { outputs, gradients: slopes } = await compiled.run(inputs);
    return [...(outputs.get('loss') ?? []), ...slopes];
  } finally {
    await executor.dispose();
  }
}

/** Returns whether an executor's results match the reference, and disposes of the executor. Errors from the executor propagate. */
export async function agreesWithReference(executor: Executor): Promise<boolean> {
  const wanted = await numbersOf(new ReferenceExecutor(noWeights));
  const found = await numbersOf(executor);
  const difference = Math.max(...wanted.map((value, index) => Math.abs(value - (found[index] ?? Number.NaN))));
  return wanted.length === found.length && difference < tolerance;
}
