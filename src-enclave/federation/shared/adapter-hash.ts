// Computes the hash that identifies an adapter: SHA-256 over its tensors, sorted by name so that insertion order does not matter.

import { createHash } from 'node:crypto';

import type { NamedTensors } from '../../common/base/named-tensors.ts';

/**
 * Returns 64 lower-case hexadecimal digits. Tensors are sorted by the code units of their names. For each one, the hash covers the length
 * of the JSON text of [name, shape] as a little-endian u32, that text, and the little-endian float32 values. Values are hashed as bits, so
 * -0 and 0 differ.
 */
export function adapterHash(tensors: NamedTensors): string {
  const hash = createHash('sha256');
  const ordered = [...tensors].sort(([left], [right]) => (left < right ? -1 : 1));
  for (const [name, { shape, values }] of ordered) {
    const description = Buffer.from(JSON.stringify([name, shape]));
    const length = Buffer.alloc(4);
    length.writeUInt32LE(description.length);
    hash
      .update(length)
      .update(description)
      .update(new Uint8Array(values.buffer, values.byteOffset, values.byteLength));
  }
  return hash.digest('hex');
}
