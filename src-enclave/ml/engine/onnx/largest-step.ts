// Tests whether the CPU accumulates 8-bit products exactly. Without dedicated instructions, pairs of products are added in 16 bits and
// saturate at 32767. Activations must then be quantised to 7 bits, so that no sum reaches that limit.

import { InferenceSession, Tensor } from 'onnxruntime-node';
import type { MaxQuantisedValue } from './integer-products.ts';
import { writeOnnxModel } from './model-writer.ts';

const [rows, depth, columns] = [16, 64, 16];
const [largestByte, largestWeight] = [255, 127];

export async function findMaxQuantisedValue(): Promise<MaxQuantisedValue> {
  const model = writeOnnxModel({
    nodes: [{ type: 'MatMulInteger', domain: '', inputs: ['a', 'b'], outputs: ['sums'], attributes: {} }],
    inputs: [
      { name: 'a', type: 'uint8', shape: [rows, depth] },
      { name: 'b', type: 'int8', shape: [depth, columns] },
    ],
    outputs: [{ name: 'sums', type: 'int32', shape: [rows, columns] }],
    initializers: [],
  });
  const session = await InferenceSession.create(model, { executionProviders: ['cpu'], intraOpNumThreads: 1 });
  try {
    const { sums } = await session.run({
      a: new Tensor('uint8', new Uint8Array(rows * depth).fill(largestByte), [rows, depth]),
      b: new Tensor('int8', new Int8Array(depth * columns).fill(largestWeight), [depth, columns]),
    });
    const found = sums?.data instanceof Int32Array ? sums.data : [];
    const isExact = found.length > 0 && found.every((sum) => sum === depth * largestByte * largestWeight);
    return isExact ? 127 : 63;
  } finally {
    await session.release();
  }
}
