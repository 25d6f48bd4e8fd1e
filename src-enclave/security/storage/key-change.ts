// Replaces the stored data's key. The database is copied under the new key, and one atomic write of the key file then makes the change
// count. Before that write, the old passphrase opens unchanged data. After it, the new one does, and whoever opens the data next finishes
// what is left. Every step of that can be repeated. The caller must keep all other processes from opening the vault.

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { syncFolder } from '../../common/base/atomic-file.ts';
import { asFailure, Failure, hasCode } from '../../common/base/failure.ts';
import { rename } from '../../common/base/rename.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { filesIn } from './backup-files.ts';
import { releaseClosedDatabases } from './closed-databases.ts';
import { keyBytes, subkeyOf, type DataKeys } from './data-keys.ts';
import { writeSealedFile } from './sealed-file.ts';
import { fileKeyOfFile, readSealed } from './sealed-stream.ts';
import { copyUnderNewKey } from './vault-database.ts';
import { keyFileFor, readVaultFile, writeVaultFile, type VaultFile } from './vault-key.ts';
import { pathsIn } from './vault-paths.ts';
import type { Wrapping } from './wrapped-key.ts';

export type KeyChange = Wrapping & {
  /** Called once nothing stands in the way of the change. If it fails, nothing is changed. */
  readonly beforeChange?: () => Promise<unknown>;
};

/**
 * The vault's database must be closed. A recovery sheet stops working, because it holds the old key.
 * @throws Failure option-invalid, vault-locked, run-busy if another process has the database open, disk-full, no-permission.
 */
export async function changeKey(
  folder: string,
  keys: DataKeys,
  { beforeChange, ...wrapping }: KeyChange,
): Promise<void> {
  const paths = pathsIn(folder);
  const before = await readVaultFile(paths.key);
  const next: DataKeys = [randomBytes(keyBytes), ...keys];
  const file = await keyFileFor(next, wrapping);
  try {
    await copyDatabase(folder, keys[0], next[0]);
    await beforeChange?.();
  } catch (error) {
    await rm(paths.nextDatabase, { force: true });
    throw asFailure(error, 'changing the passphrase', 'try again');
  }
  const unfinished = { ...file, isReencrypting: true } as const;
  await writeVaultFile(paths.key, unfinished);
  if (before?.protection.kind === 'keystore') await wrapping.keystore.remove(before.protection.name);
  await settleKeyChange(folder, unfinished, next);
  next[0].fill(0);
}

/** Finishes a change that counts, and removes what is left of one that does not. @throws Failure disk-full, no-permission. */
export async function settleKeyChange(folder: string, file: VaultFile, [current, former]: DataKeys): Promise<void> {
  const paths = pathsIn(folder);
  const { isReencrypting, ...finished } = file;
  if (!isReencrypting || former === undefined) return await rm(paths.nextDatabase, { force: true });
  try {
    await replaceFiles(folder, former, current);
    await writeVaultFile(paths.key, finished);
  } catch (error) {
    const cause = asFailure(error, 'changing the passphrase');
    throw cause instanceof Failure ? failureFor(cause.code, 'keyChangeUnfinished', {}, { cause }) : cause;
  }
}

/** Encrypts a copy of the vault, which nothing uses yet, with another key. */
export async function reencryptCopy(folder: string, from: Uint8Array, to: Uint8Array): Promise<void> {
  await copyDatabase(folder, from, to);
  await replaceFiles(folder, from, to);
}

async function copyDatabase(folder: string, from: Uint8Array, to: Uint8Array): Promise<void> {
  const { database, nextDatabase } = pathsIn(folder);
  await releaseClosedDatabases();
  copyUnderNewKey(
    { path: database, key: subkeyOf(from, 'database') },
    { path: nextDatabase, key: subkeyOf(to, 'database') },
  );
  await syncFolder(folder);
}

async function replaceFiles(folder: string, from: Uint8Array, to: Uint8Array): Promise<void> {
  const paths = pathsIn(folder);
  if (existsSync(paths.nextDatabase)) await rename(paths.nextDatabase, paths.database);
  await syncFolder(folder);
  for (const purpose of ['content', 'drafts'] as const)
    for (const name of await filesIn(paths[purpose]))
      await reencryptFile(join(paths[purpose], name), subkeyOf(from, purpose), subkeyOf(to, purpose));
}

/** A file that the old key does not open stays as it is: it has the new key already, or is damaged, or is an import's plain source. */
async function reencryptFile(path: string, from: Uint8Array, to: Uint8Array): Promise<void> {
  try {
    // This rejects a plain file before a temporary one is made beside it.
    await fileKeyOfFile(path, from);
    await writeSealedFile(path, to, readSealed(path, from));
  } catch (error) {
    if (!hasCode(error, 'dataset-damaged')) throw error;
  }
}
