// Reinterprets masked 32-bit integers as a float32 tensor and back, bit for bit, so that they can be sent and stored like any tensor. The
// float values are meaningless.

import type { NamedTensor } from '../../common/base/named-tensors.ts';

export const sumTensor = 'sum';

export function tensorOf(words: Uint32Array): NamedTensor {
  return { shape: [words.length], values: new Float32Array(words.buffer, words.byteOffset, words.length) };
}

/** Returns an integer view of the tensor's memory, or null if there is no tensor. */
export function fixedPointOf(tensor: NamedTensor | undefined): Uint32Array | null {
  if (tensor === undefined) return null;
  const { buffer, byteOffset, length } = tensor.values;
  return new Uint32Array(buffer, byteOffset, length);
}
