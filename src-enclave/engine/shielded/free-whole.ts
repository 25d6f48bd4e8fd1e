// Frees short-lived arrays at once. The allocator then reuses the same memory, which is still in the cache, and no garbage collection runs.

/** Frees the memory of an array that is no longer needed, unless the array is only a part of that memory. */
export function freeWhole({ buffer, byteLength }: ArrayBufferView): void {
  if (buffer instanceof ArrayBuffer && buffer.byteLength === byteLength) buffer.transfer(0);
}
