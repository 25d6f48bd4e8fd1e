// Holds this process's folder keys (docs/design.md#encryption-at-rest). While a folder is sealed, `writeFileAtomically` and journals
// encrypt every file in it that is not listed as plain, and `readIfThere` decrypts it. The keys are state of the process, instead of
// arguments, so that code which writes a new kind of file cannot forget them.

import { createHash, hkdfSync } from 'node:crypto';
import { basename, resolve, sep } from 'node:path';
import { Failure, translatable } from './failure.ts';
import {
  isSealed,
  keyIdOf,
  keyWithId,
  plainContent,
  sealedContent,
  unsealInPlace,
  type Content,
  type FolderKey,
} from './sealed-bytes.ts';

/** @param file A path relative to the sealed folder, with forward slashes. */
export type IsPlain = (file: string) => boolean;

const folders = new Set<{ readonly prefix: string; readonly key: FolderKey; readonly isPlain: IsPlain }>();
const rootKeys = new Set<Uint8Array>();

/** The first half of a key's ID names its scope, and the second half identifies the root key. */
const scopeDigits = 32;

function derive(root: Uint8Array, scopeId: string): FolderKey {
  const digits = Buffer.from(hkdfSync('sha256', root, scopeId, 'cloister folder key v1', 48)).toString('hex');
  return { id: scopeId + digits.slice(64), secret: digits.slice(0, 64) };
}

/** Derives the key of one scope, such as a study. It opens no file of another scope. */
export const deriveFolderKey = (root: Uint8Array, scope: string): FolderKey =>
  derive(root, createHash('sha256').update(scope).digest('hex').slice(0, scopeDigits));

/** Lets this process read the files of all keys that derive from `root`, until the returned function is called. */
export function holdRootKey(root: Uint8Array): () => void {
  rootKeys.add(root);
  return () => void rootKeys.delete(root);
}

/** Seals a folder until the returned function is called. Without a key it does nothing. Of nested folders, the innermost counts. */
export function sealFolder(path: string, key: FolderKey | null, isPlain: IsPlain): () => void {
  if (key === null) return () => {};
  const folder = { prefix: resolve(path) + sep, key, isPlain };
  folders.add(folder);
  return () => void folders.delete(folder);
}

/** Returns the key with which a file at this path is written, or null if it stays plain. */
export function sealingKeyFor(path: string): FolderKey | null {
  const file = resolve(path);
  const [folder] = [...folders]
    .filter(({ prefix }) => file.startsWith(prefix))
    .sort((left, right) => right.prefix.length - left.prefix.length);
  return !folder || folder.isPlain(file.slice(folder.prefix.length).replaceAll(sep, '/')) ? null : folder.key;
}

/** Returns what must be stored at this path for the concatenated parts. */
export function toStored(path: string, parts: readonly Uint8Array[]): Content {
  const key = sealingKeyFor(path);
  return key === null ? plainContent(parts) : sealedContent(key, basename(path), plainContent(parts));
}

/** @param hasOtherKey True if stored data is open, but is not the one whose key sealed the path. */
export const missingKey = (path: string, hasOtherKey: boolean): Failure =>
  hasOtherKey
    ? new Failure(
        'run-invalid',
        translatable(
          `${path} is damaged, or was encrypted with the key of other stored data. Use it on the computer where it was written, or restore that computer’s stored data from a backup.`,
          'sealedWithOtherKey',
          { path },
        ),
      )
    : new Failure(
        'vault-locked',
        translatable(
          `${path} is encrypted with the key of the stored data. Unlock the stored data, for example with --passphrase-file.`,
          'sealedAndLocked',
          { path },
        ),
      );

/**
 * Returns the content of what was stored at this path. Sealed bytes are overwritten by it.
 * @throws Failure vault-locked; run-invalid if they are damaged or belong to other stored data.
 */
export function fromStored<Memory extends ArrayBufferLike>(
  path: string,
  bytes: Uint8Array<Memory>,
): Uint8Array<Memory> {
  if (!isSealed(bytes)) return bytes;
  const id = keyIdOf(bytes);
  const known = [
    ...[...folders].map(({ key }) => key),
    ...[...rootKeys].map((root) => derive(root, id.slice(0, scopeDigits))),
  ];
  const key = known.map((one) => keyWithId(one, id)).find((one) => one !== undefined);
  if (key === undefined) throw missingKey(path, known.length > 0);
  const length = unsealInPlace(key, basename(path), bytes);
  if (length === null)
    throw new Failure(
      'run-invalid',
      translatable(`The encrypted file ${path} is damaged. Restore it from a backup.`, 'sealedFileDamaged', { path }),
    );
  return bytes.subarray(0, length);
}
