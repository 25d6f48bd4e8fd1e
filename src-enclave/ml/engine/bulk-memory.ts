// Copies and frees large arrays. `set`, `fill` and `Buffer.copy` write shared memory one atomic word at a time (`Relaxed_Memmove`
// in V8's src/base/atomicops.h). `Buffer.fill` with a buffer as its value uses memcpy (`Fill` in Node's src/node_buffer.cc), which is
// several times faster. No other thread may use the arrays meanwhile.

import { collectGarbage } from '../../common/base/collect-garbage.ts';

/** Copies `source` to the start of `target`, which must not overlap it. @throws RangeError if `target` is too short. */
export function copyBytes({ buffer, byteOffset, byteLength }: ArrayBufferView, target: ArrayBufferView): void {
  if (byteLength > target.byteLength) throw new RangeError('the target of a copy is too short');
  const source = Buffer.from(buffer, byteOffset, byteLength);
  if (byteLength > 0) Buffer.from(target.buffer, target.byteOffset, byteLength).fill(source);
}

const largeBytes = 2 ** 28;

/**
 * Lets an engine's thread release the parameters of its earlier runs, if they are large. Shared memory is freed only when every thread has
 * collected its view of it, and V8 does not count that memory when it decides to collect.
 */
export function releaseEarlierParameters({ byteLength }: Float32Array): void {
  if (byteLength >= largeBytes) collectGarbage();
}
