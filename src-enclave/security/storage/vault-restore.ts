// Restores a backup. It is copied into a staging folder and verified there, and a rename then makes it the stored data. Both folders are
// locked from the first check to that rename, so no other process can change the copy, or store data that the rename would displace.

import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { syncFolder } from '../../common/base/atomic-file.ts';
import { asFailure, hasCode } from '../../common/base/failure.ts';
import { isLockFile, type FolderLock } from '../../common/base/folder-lock.ts';
import { removeIfEmpty } from '../../common/base/remove-if-empty.ts';
import { rename } from '../../common/base/rename.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import type { BackupContents } from '../../common/schemas/datasets/backup-contents.ts';
import { damagedVersions } from './backup-checks.ts';
import { filesIn, incompleteBackup, piecesOf, verifiedManifest, writeDurably } from './backup-files.ts';
import { modelsPresent, unpackModels } from './backup-models.ts';
import { releaseClosedDatabases } from './closed-databases.ts';
import { subkeyIn, type DataKeys } from './data-keys.ts';
import { reencryptCopy } from './key-change.ts';
import { noKeystore } from './keystore.ts';
import { keyFileOf, withCopy } from './vault-copy.ts';
import { keyFileFor, openDataKeys, writeVaultFile, type Passphrase } from './vault-key.ts';
import { pathsIn, vaultFolder } from './vault-paths.ts';
import { contentIn, lockVaultFolder } from './vault.ts';

export type RestoreOptions = Passphrase & {
  /** Allows the backup to replace the stored data, which is then set aside. */
  readonly mayReplace?: boolean;
  /** Given if this process has the stored data open, and so holds its lock. It is called once the backup is verified. */
  readonly closeStored?: () => Promise<void>;
  /**
   * The keys of that open data. If they have replaced the backup's key, the restored data gets them, so that it can read the withdrawals
   * that were logged since, and the later runs.
   */
  readonly storedKeys?: DataKeys;
};

/** An attempt to open the vault creates empty folders before it has a key. */
const hasFiles = async (folder: string): Promise<boolean> => (await filesIn(folder)).length > 0;

/**
 * Verifies a backup, and restores it with its models and its recovery sheet.
 * @throws Failure run-exists if there is stored data; dataset-damaged if the backup is incomplete; data-folder-in-use, option-invalid,
 * passphrase-wrong, state-newer, disk-full, no-permission.
 */
export async function restoreVault(
  dataRoot: string,
  from: string,
  { mayReplace = false, closeStored, storedKeys, ...passphrase }: RestoreOptions,
): Promise<BackupContents> {
  const folder = vaultFolder(dataRoot);
  const staged = `${folder}.restoring`;
  const expectReplaceable = async (): Promise<void> => {
    if (!mayReplace && (await hasFiles(folder))) throw failureFor('run-exists', 'restoreOverStoredData');
  };
  await expectReplaceable();
  // A second restore does not wait, because the rename would carry its claim into the stored data.
  const stagedLock = await lockVaultFolder(staged, failureMessage('restoreUnderWay'), 0);
  let storedLock: FolderLock | null = null;
  let contents: BackupContents;
  try {
    if (closeStored === undefined) storedLock = await lockVaultFolder(folder);
    await expectReplaceable();
    contents = await stageBackup(dataRoot, from, staged, passphrase, storedKeys);
    await closeStored?.();
    storedLock ??= await lockVaultFolder(folder);
    await moveAway(folder, storedLock);
    await rename(staged, folder).catch((error: unknown) => {
      throw hasCode(error, 'ENOTEMPTY', 'EEXIST') ? failureFor('data-folder-in-use', 'vaultInUse') : error;
    });
  } catch (error) {
    await releaseClosedDatabases();
    await clear(staged);
    for (const lock of [stagedLock, storedLock]) lock?.release();
    for (const unused of [staged, folder]) removeIfEmpty(unused);
    throw asFailure(error, 'restoring the backup', 'try again');
  }
  stagedLock.releaseAt(folder);
  await syncFolder(dataRoot);
  return contents;
}

/** Deletes everything in a folder except its lock. */
async function clear(folder: string): Promise<void> {
  for (const name of await readdir(folder))
    if (!isLockFile(name)) await rm(join(folder, name), { recursive: true, force: true });
}

async function stageBackup(
  dataRoot: string,
  from: string,
  folder: string,
  passphrase: Passphrase,
  storedKeys: DataKeys | undefined,
): Promise<BackupContents> {
  const staged = pathsIn(folder);
  const { hasManifest, ...keyFile } = await keyFileOf(from);
  const unlock = { ...passphrase, keystore: noKeystore };
  const { keys } = await openDataKeys(pathsIn(from).key, unlock);
  const newerKeys = storedKeys?.slice(1).some((former) => former.equals(keys[0])) ? storedKeys : null;
  const subkey = (purpose: string): Uint8Array => subkeyIn(keys, purpose);
  await clear(folder);
  for (const file of await filesIn(from)) await writeDurably(join(folder, file), piecesOf(join(from, file)));
  const manifest = hasManifest ? await verifiedManifest(folder, subkey('backup')) : null;
  const recovery = newerKeys === null ? (manifest?.recovery ?? keyFile.recovery) : undefined;
  const contents = await withCopy(staged.database, subkey('database'), async (database) => {
    const damaged = await damagedVersions(database, await contentIn(folder, { subkey }));
    // Only a manifest can show that rows were already unreadable when the backup was made.
    const lost = manifest === null && damaged.find(({ isKnown }) => !isKnown);
    if (lost) throw incompleteBackup(`content (${lost.name})`);
    await unpackModels(database, manifest?.models ?? {}, { dataRoot, backup: folder, key: subkey('backup') });
    return { ...modelsPresent(database, dataRoot), damaged, hasRecoverySheet: recovery !== undefined };
  });
  for (const name of ['manifest', 'models']) await rm(join(folder, name), { recursive: true, force: true });
  if (newerKeys !== null) await reencryptCopy(folder, keys[0], newerKeys[0]);
  const restoredKeyFile = newerKeys === null ? keyFile : await keyFileFor(newerKeys, unlock);
  await writeVaultFile(staged.key, { ...restoredKeyFile, ...(recovery && { recovery }) });
  return { ...contents, ...(manifest?.createdAtMs !== undefined && { createdAtMs: manifest.createdAtMs }) };
}

/** Makes room for other stored data, by renaming the vault's folder to `vault-set-aside-N`. @throws Failure data-folder-in-use. */
export async function setVaultAside(dataRoot: string): Promise<void> {
  const folder = vaultFolder(dataRoot);
  const lock = await lockVaultFolder(folder);
  try {
    await moveAway(folder, lock);
  } finally {
    lock.release();
  }
}

/** Even an empty folder is renamed first, because deleting it in place would release its lock too early. */
async function moveAway(folder: string, lock: FolderLock): Promise<void> {
  await releaseClosedDatabases();
  let number = 1;
  while (existsSync(`${folder}-set-aside-${number}`)) number++;
  const aside = `${folder}-set-aside-${number}`;
  await rename(folder, aside);
  lock.releaseAt(aside);
  if (!(await hasFiles(aside))) await rm(aside, { recursive: true, force: true });
}
