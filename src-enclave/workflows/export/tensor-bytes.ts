// Serialises tensors in chunks, so that only one tensor is in memory at a time. Q8_0 follows ggml's quantize_row_q8_0_ref: each block of 32
// values has a half-precision scale and 32 signed bytes.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import { narrowFloat16 } from '../../common/base/half-floats.ts';
import { elementCount } from '../../common/base/named-tensors.ts';
import { roundUp } from '../../common/base/round-up.ts';
import { bitsOf, bytesOf } from '../../ml/model/weights/float-buffer.ts';
import type { Precision } from '../../common/schemas/results/export-formats.ts';
import type { ExportFile } from './export-parts.ts';
import type { LazyTensor } from './merged-weights.ts';

export type StoredTensor = LazyTensor & { readonly precision: Precision };
export type PlacedTensor = StoredTensor & { readonly offset: number; readonly byteLength: number };

export const blockLength = 32;
const blockBytes = 34;
const pieceLength = 1 << 20;
const largestHalf = 65_504;

const bytesPerValue = { f32: 4, f16: 2, bf16: 2, q8_0: blockBytes / blockLength };

/** Lays the tensors out consecutively, each at an offset that is a multiple of `alignment`. */
export function placeTensors(tensors: readonly StoredTensor[], alignment: number): readonly PlacedTensor[] {
  let end = 0;
  return tensors.map((tensor) => {
    const [offset, byteLength] = [end, elementCount(tensor.shape) * bytesPerValue[tensor.precision]];
    end += roundUp(byteLength, alignment);
    return { ...tensor, offset, byteLength };
  });
}

/**
 * Returns a file that consists of `header` followed by the tensors. Reading its pieces throws Failure adapter-invalid for values that are
 * not finite, and option-invalid for values that are too large for the precision.
 */
export function tensorFile(
  name: string,
  header: Uint8Array,
  tensors: readonly PlacedTensor[],
  alignment: number,
): ExportFile {
  function* pieces(): Generator<Uint8Array> {
    yield header;
    for (const tensor of tensors) {
      for (const values of tensor.pieces?.() ?? [tensor.read()])
        for (let start = 0; start < values.length; start += pieceLength)
          yield encoded(values.subarray(start, start + pieceLength), tensor);
      yield new Uint8Array(roundUp(tensor.byteLength, alignment) - tensor.byteLength);
    }
  }
  const sizeBytes = tensors.reduce((sum, { byteLength }) => sum + roundUp(byteLength, alignment), header.length);
  return { name, sizeBytes, pieces };
}

function largestOf(values: Float32Array, start: number, end: number): number {
  let largest = 0;
  for (let at = start; at < end; at++) largest = Math.max(largest, Math.abs(values[at] ?? 0));
  return largest;
}

function encoded(values: Float32Array, { name, precision }: StoredTensor): Uint8Array {
  const largest = largestOf(values, 0, values.length);
  if (!Number.isFinite(largest)) throw failureFor('adapter-invalid', 'exportNotFinite', { name });
  if (largest > largestHalf && (precision === 'f16' || precision === 'q8_0'))
    throw failureFor('option-invalid', 'exportOverflows', { name, precision });
  switch (precision) {
    case 'f32':
      return bytesOf(values);
    case 'f16':
      return bytesOf(halvesOf(values));
    case 'bf16': {
      // Round to nearest, with ties to even.
      const halves = new Uint16Array(values.length);
      halves.set(bitsOf(values).map((bits) => (bits + 0x7fff + ((bits >>> 16) & 1)) >>> 16));
      return bytesOf(halves);
    }
    case 'q8_0':
      return quantised(values);
  }
}

function halvesOf(values: Float32Array): Uint16Array {
  const halves = new Uint16Array(values.length);
  narrowFloat16(bitsOf(values), halves);
  return halves;
}

function quantised(values: Float32Array): Uint8Array {
  const scales = new Float32Array(values.length / blockLength).map(
    (_, block) => largestOf(values, block * blockLength, (block + 1) * blockLength) / 127,
  );
  const halves = halvesOf(scales);
  const bytes = Buffer.alloc(scales.length * blockBytes);
  for (const [block, scale] of scales.entries()) {
    bytes.writeUInt16LE(halves[block] ?? 0, block * blockBytes);
    const inverse = scale === 0 ? 0 : Math.fround(1 / scale);
    for (let i = 0; i < blockLength; i++) {
      const steps = Math.fround((values[block * blockLength + i] ?? 0) * inverse);
      bytes[block * blockBytes + 2 + i] = Math.trunc(steps + Math.sign(steps) / 2);
    }
  }
  return bytes;
}
