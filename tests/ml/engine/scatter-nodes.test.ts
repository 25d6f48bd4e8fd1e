// The gradient of a lookup adds up the rows that have the same ID, also on several threads.

import { expect, it, onTestFinished } from 'vitest';
import { OnnxExecutor } from '../../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { layOutParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { Graph } from '../../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../../src-enclave/ml/tensor/operators.ts';

const [count, width] = [2000, 96];

it('loses no update of a repeated ID on two threads', async () => {
  const graph = new Graph();
  const sums = operators(graph).scatterAddRows(
    graph.input('ids', [count], 'int32'),
    graph.input('rows', [count, width]),
    3,
  );
  const noWeights = { region: () => null, int8Rows: () => null, read: () => new Float32Array() };
  const executor = new OnnxExecutor(noWeights, { threads: 2 });
  onTestFinished(async () => await executor.dispose());
  const outputs = new Map([['sums', sums]]);
  const program = await executor.compile({ graph, outputs, layout: layOutParameters([]), gradients: [] });
  const inputs = new Map<string, Int32Array | Float32Array>([
    ['ids', Int32Array.from({ length: count }, (_, row) => row % 2)],
    ['rows', Float32Array.from({ length: count * width }, (_, index) => index % width)],
  ]);
  const expected = Float32Array.from({ length: 3 * width }, (_, index) =>
    index < 2 * width ? (count / 2) * (index % width) : 0,
  );
  for (let run = 0; run < 50; run++) {
    const result = await program.run({ inputs, parameters: new Float32Array(), dropout: { seed: 0, step: 0 } });
    expect(result.outputs.get('sums')).toEqual(expected);
  }
});
