// Training in int8 stays precise if a few inputs or weights are far larger than the others, as they are in language models.

import { expect, it, onTestFinished } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { Graph } from '../../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../../src-enclave/ml/tensor/operators.ts';
import { layOutParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { gradients } from '../../../src-enclave/ml/tensor/gradient.ts';
import { OnnxExecutor } from '../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { relativeDistance } from '../../../src-enclave/ml/engine/relative-distance.ts';
import { rotateBlocks } from '../../../src-enclave/ml/engine/rotated-weights.ts';
import { dequantiseRows, quantiseRows } from '../../../src-enclave/ml/engine/int8-rows.ts';
import { noWeights, minBatchRows } from '../../../src-enclave/ml/engine/executor.ts';

/** Even a batch this small is trained in integers. */
const rows = minBatchRows - 1;

function withOutliers(count: number, width: number, column: number, factor: number): Float32Array {
  const random = createRandom(column, 'outliers');
  return Float32Array.from(
    { length: count * width },
    (_, at) => random.normal() * (at % width === column ? factor : 1),
  );
}

/** Returns the relative errors of a frozen layer's output and of its input's gradient. */
async function errorsOf(matrix: Float32Array, x: Float32Array, isRounded: boolean): Promise<readonly number[]> {
  const width = x.length / rows;
  const outputs = matrix.length / width;
  const graph = new Graph();
  const op = operators(graph);
  const given = graph.parameter('x', [rows, width]);
  const y = op.frozenLinear(given, graph.weight('w', [outputs, width]));
  const weighted = op.mul(y, graph.constant('dy', y.shape, withOutliers(rows, outputs, 0, 1)));
  const program = {
    graph,
    outputs: new Map([['y', y]]),
    layout: layOutParameters([['x', given.shape]]),
    gradients: gradients(graph, op.reshape(op.reduceSum(weighted, 0, 1), []), [given]),
  };
  const weights = { ...noWeights, read: () => matrix, isRounded: () => isRounded };
  const run = async (arithmetic: 'int8' | 'float32') => {
    const executor = new OnnxExecutor(weights, { threads: 1, arithmetic });
    onTestFinished(async () => await executor.dispose());
    const compiled = await executor.compile(program);
    const result = await compiled.run({ inputs: new Map(), parameters: x, dropout: { seed: 0, step: 0 } });
    return { y: expectDefined(result.outputs.get('y'), 'y'), dx: result.gradients };
  };
  const [rounded, exact] = [await run('int8'), await run('float32')];
  return [relativeDistance(rounded.y, exact.y), relativeDistance(rounded.dx, exact.dx)];
}

it('multiplies by Sylvester’s Hadamard matrix', () => {
  for (const row of [0, 5, 63]) {
    const unit = new Float32Array(128).fill(1, 64 + row, 65 + row);
    const signs = Array.from(
      { length: 64 },
      (_, column) => (-1) ** (row & column).toString(2).replaceAll('0', '').length,
    );
    expect([...rotateBlocks(unit).subarray(64)]).toEqual(signs.map((sign) => sign / 8));
  }
});

it('rounds rotated matrices and inputs with a fraction of the error', async () => {
  const [matrix, x] = [withOutliers(96, 128, 3, 40), withOutliers(rows, 128, 70, 40)];
  const [[rotated = 1, backward], [plain = 0]] = [await errorsOf(matrix, x, false), await errorsOf(matrix, x, true)];
  expect(rotated).toBeLessThan(plain / 3);
  expect(backward).toBeLessThan(0.02);
});

it.each([
  [512, 0.003, 0.2],
  [520, 1e-6, 0.001],
])('with exact weights of the width %d, has an error between %d and %d', async (width, min, max) => {
  const matrix = withOutliers(600, width, 1, 1);
  dequantiseRows(quantiseRows(matrix, 600), matrix);
  for (const error of await errorsOf(matrix, withOutliers(rows, width, 7, 40), true)) {
    expect(error).toBeGreaterThan(min);
    expect(error).toBeLessThan(max);
  }
});
