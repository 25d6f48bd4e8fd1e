// Derives the pseudonym that represents a person in stored data: a keyed hash of the hospital's own ID for that person. Without the vault's
// key, nobody can test IDs against it. A person has the same hash in every dataset on this computer.

import { createHmac, type KeyObject } from 'node:crypto';

/**
 * Returns the hash as 64 hexadecimal digits, or null for a blank key. `secret` is the vault's 'person-key' subkey. To hash many keys, pass
 * it as a KeyObject, which is eight times as fast.
 */
export function personHash(secret: Uint8Array | KeyObject, key: string): string | null {
  const normal = key.normalize('NFC').trim();
  return normal === '' ? null : createHmac('sha256', secret).update(normal).digest('hex');
}

/** Shortens a hash to a 52-bit number. This is enough to tell millions of people apart and uses less memory than the full hash. */
export function shortHash(hash: string): number {
  return Number.parseInt(hash.slice(0, 13), 16);
}
