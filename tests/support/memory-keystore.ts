// A keystore that lives as long as the test.

import type { Keystore } from '../../src-enclave/security/storage/keystore.ts';

export function memoryKeystore(): Keystore & { readonly entries: Map<string, Uint8Array> } {
  const entries = new Map<string, Uint8Array>();
  return {
    entries,
    isAvailable: async () => true,
    read: async (name) => entries.get(name) ?? null,
    write: async (name, bytes) => void entries.set(name, bytes),
    remove: async (name) => void entries.delete(name),
  };
}
