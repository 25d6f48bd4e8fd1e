// Allocates buffers for dequantised weights, in ordinary memory or in memory that worker threads can share.

/** Returns a zero-filled float32 array, backed by a SharedArrayBuffer if `shared`. */
export function allocateFloats(length: number, shared: boolean): Float32Array {
  return shared ? new Float32Array(new SharedArrayBuffer(length * 4)) : new Float32Array(length);
}

/** Returns a byte view of an array, without copying it. */
export function bytesOf(values: ArrayBufferView): Uint8Array {
  return new Uint8Array(values.buffer, values.byteOffset, values.byteLength);
}

/** Returns a uint32 view of a float32 array, without copying it. */
export function bitsOf(values: Float32Array): Uint32Array {
  return new Uint32Array(values.buffer, values.byteOffset, values.length);
}
