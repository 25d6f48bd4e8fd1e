// The stored data's keys, and the keys that are derived from them (docs/design.md#encryption-at-rest). The newest one encrypts. The former
// ones still open what lies outside the vault, and the first one defines the hashes that must never change.

import { hkdfSync } from 'node:crypto';
import type { FolderKey } from '../../common/base/sealed-bytes.ts';
import { deriveFolderKey } from '../../common/base/sealed-folders.ts';

export const keyBytes = 32;

/** The newest key comes first. */
export type DataKeys = readonly [current: Buffer, ...former: Buffer[]];

/**
 * These purposes compute keyed hashes and encrypt nothing. The patients' IDs are not stored, so their pseudonyms could not be computed again
 * under another key, and every withdrawal would lose its patient.
 */
const lastingPurposes: ReadonlySet<string> = new Set(['person-key', 'findings', 'content-names']);

export const subkeyOf = (dataKey: Uint8Array, purpose: string): Uint8Array =>
  new Uint8Array(hkdfSync('sha256', dataKey, 'cloister vault v1', purpose, keyBytes));

export function subkeyIn([current, ...former]: DataKeys, purpose: string): Uint8Array {
  return subkeyOf(lastingPurposes.has(purpose) ? (former.at(-1) ?? current) : current, purpose);
}

type RootKeys = readonly [current: Uint8Array, ...former: Uint8Array[]];

/** Returns the keys from which those of sealed folders derive. */
export function rootKeysOf([current, ...former]: DataKeys): RootKeys {
  return [subkeyOf(current, 'folders'), ...former.map((key) => subkeyOf(key, 'folders'))];
}

export function folderKeyIn([current, ...former]: RootKeys, scope: string): FolderKey {
  const earlier = former.map((root) => deriveFolderKey(root, scope));
  return { ...deriveFolderKey(current, scope), ...(earlier.length > 0 && { former: earlier }) };
}

export function forgetKeys(keys: DataKeys): void {
  for (const key of keys) key.fill(0);
}
