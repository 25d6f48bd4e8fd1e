// Ends its process while the engine computes: for tests of how it goes.

import { OnnxExecutor } from '../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { layOutParameters, sharedFloats } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { Graph } from '../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../src-enclave/ml/tensor/operators.ts';
import { noWeights } from '../../src-enclave/ml/engine/executor.ts';

const size = 1024;
const graph = new Graph();
const x = graph.input('x', [size, size]);
const { matmul } = operators(graph);
const y = matmul(matmul(matmul(matmul(x, x), x), x), x);
const executor = new OnnxExecutor(noWeights, { threads: 1 });
const program = await executor.compile({
  graph,
  outputs: new Map([['y', y]]),
  layout: layOutParameters([]),
  gradients: [],
});
const inputs = new Map([['x', new Float32Array(size * size)]]);
void program.run({ inputs, parameters: sharedFloats(0), dropout: { seed: 0, step: 0 } });
// Soon enough to find it at work, and not before it has begun.
setTimeout(() => process.exit(7), 30);
