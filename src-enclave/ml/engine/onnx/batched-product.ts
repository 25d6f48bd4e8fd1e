// Emits a product of two batches of matrices, such as those of attention.

import type { NodeWriter } from './node-writer.ts';

type Factor = { readonly name: string; readonly rank: number; readonly isTransposed: boolean };

export function addBatchedProduct(
  { add, float, provider }: NodeWriter,
  [a, b]: readonly [Factor, Factor],
  alpha: number,
  output: string,
): void {
  // In ONNX Runtime 1.30, WebGPU and Core ML have no FusedMatMul, so every such product would run on the CPU.
  if (provider !== 'webgpu' && provider !== 'coreml') {
    const attributes = { transA: { int: Number(a.isTransposed) }, transB: { int: Number(b.isTransposed) }, alpha };
    return add('FusedMatMul', [a.name, b.name], [output], attributes, 'com.microsoft');
  }
  const inputs = [a, b].map(({ name, rank, isTransposed }, side) => {
    if (!isTransposed) return name;
    const axes = [...Array(rank - 2).keys(), rank - 1, rank - 2];
    add('Transpose', [name], [`${output}_factor${side}`], { perm: axes.map((int) => ({ int })) });
    return `${output}_factor${side}`;
  });
  if (alpha === 1) return add('MatMul', inputs, [output]);
  add('MatMul', inputs, [`${output}_unscaled`]);
  add('Mul', [`${output}_unscaled`, float(alpha)], [output]);
}
