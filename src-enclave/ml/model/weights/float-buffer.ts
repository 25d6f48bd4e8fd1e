// Allocates buffers for dequantised weights, in ordinary memory or in memory that worker threads can share.

import { failureFor } from '../../../common/i18n/failure-messages.ts';

/** The length of the longest float32 array. Electron's allocator ends just below 2 GiB (electron/electron#52923). */
export const maxFloats = process.versions['electron'] === undefined ? Infinity : 2 ** 29 - 2 ** 20;

/** Where values are put: in a new buffer that threads share (true) or do not (false), or in this array if it is long enough. */
export type FloatMemory = boolean | Float32Array;

/**
 * Returns a float32 array, all of which the caller must fill.
 * @throws Failure model-unsupported if it would be longer than `maxFloats`.
 */
export function allocateFloats(length: number, memory: FloatMemory): Float32Array {
  if (length > maxFloats) throw failureFor('model-unsupported', 'matrixTooLarge');
  if (memory instanceof Float32Array && memory.length >= length) return memory.subarray(0, length);
  return memory === true ? new Float32Array(new SharedArrayBuffer(length * 4)) : new Float32Array(length);
}

/** Returns a byte view of an array, without copying it. */
export function bytesOf(values: ArrayBufferView): Uint8Array {
  return new Uint8Array(values.buffer, values.byteOffset, values.byteLength);
}

/** Returns a uint32 view of a float32 array, without copying it. */
export function bitsOf(values: Float32Array): Uint32Array {
  return new Uint32Array(values.buffer, values.byteOffset, values.length);
}
