// Computes SHA-256 digests, in lower-case hexadecimal, of bytes, files and canonical JSON. They identify data and detect changes, but do
// not authenticate who produced it.

import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';

export function sha256Hex(bytes: Uint8Array | string): string {
  return createHash('sha256').update(bytes).digest('hex');
}

/** Hashes a file in one streaming pass with bounded memory. File system errors pass through. */
export async function sha256OfFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  return hash.digest('hex');
}

export function sha256OfJson(value: unknown): string {
  return sha256Hex(canonicalJson(value));
}

/**
 * Serialises a value as JSON with keys in code-unit order and no white space, so equal values give equal text. Undefined properties are
 * omitted, as `JSON.stringify` does.
 * @throws TypeError for values that JSON cannot represent (NaN, infinities, functions, undefined array elements).
 */
export function canonicalJson(value: unknown): string {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return JSON.stringify(value);
  if (typeof value === 'number' && Number.isFinite(value)) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map((element: unknown) => canonicalJson(element)).join(',')}]`;
  if (typeof value === 'object' && isPlain(value)) {
    const members = Object.entries(value)
      .filter(([, member]) => member !== undefined)
      .sort(([left], [right]) => (left < right ? -1 : 1))
      .map(([key, member]) => `${JSON.stringify(key)}:${canonicalJson(member)}`);
    return `{${members.join(',')}}`;
  }
  throw new TypeError(`JSON cannot represent this ${typeof value}`);
}

// Only plain objects are accepted, because a Map, a Date or a typed array would silently lose its contents.
function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}
