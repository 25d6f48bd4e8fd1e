// Copies the vault to a backup folder and restores it. The content is already encrypted, and the backup's key is wrapped with a passphrase,
// because a lost computer's keystore is lost with it.

import { cp, mkdir, rm } from 'node:fs/promises';
import { asFailure, Failure, hasCode } from '../../common/base/failure.ts';
import { takeFolder } from '../../common/base/folder-lock.ts';
import { rename } from '../../common/base/rename.ts';
import { releaseClosedDatabases } from './closed-databases.ts';
import { noKeystore } from './keystore.ts';
import { openVaultDatabase, type VaultDatabase } from './vault-database.ts';
import { openDataKey, protectionOf, wrapDataKey, type Passphrase, type Unlock } from './vault-key.ts';
import { databaseKeyOf, inUse, pathsIn, vaultFolder } from './vault.ts';

/**
 * Copies the stored data into a new folder.
 * @param complete Adds data to the copy that belongs in it but is stored elsewhere.
 * @throws Failure run-exists if the folder exists, data-folder-in-use, run-busy while a run is writing, and the failures of opening the
 * vault. No partial copy is left behind.
 */
export async function copyVault(
  dataRoot: string,
  unlock: Unlock,
  to: string,
  passphrase: string,
  complete: (copy: VaultDatabase) => void,
): Promise<void> {
  const from = pathsIn(vaultFolder(dataRoot));
  const target = pathsIn(to);
  const lock = await takeFolder(from.folder, inUse);
  try {
    const dataKey = await openDataKey(from.key, unlock);
    await mkdir(to, { mode: 0o700 }).catch((error: unknown) => {
      if (hasCode(error, 'EEXIST')) throw new Failure('run-exists', `${to} already exists. Choose a different name.`);
      throw error;
    });
    try {
      await wrapDataKey(target.key, dataKey, { passphrase, keystore: noKeystore });
      await cp(from.content, target.content, { recursive: true });
      const database = openVaultDatabase(from.database, databaseKeyOf(dataKey));
      try {
        database.copyTo(target.database);
      } finally {
        database.close();
      }
      const copy = openVaultDatabase(target.database, databaseKeyOf(dataKey));
      try {
        complete(copy);
      } finally {
        copy.close();
      }
    } catch (error) {
      await releaseClosedDatabases();
      await rm(to, { recursive: true, force: true });
      throw error;
    }
  } catch (error) {
    throw asFailure(error, 'writing the backup', 'try again');
  } finally {
    lock.release();
  }
}

/**
 * Restores a backup on a computer whose stored data is lost.
 * @param expectUsable Inspects the copy and throws if it may not be used, in which case nothing is restored.
 * @throws Failure run-exists if there is stored data; passphrase-wrong, run-invalid, state-newer, disk-full, no-permission.
 */
export async function restoreVault(
  dataRoot: string,
  from: string,
  passphrase: Passphrase,
  expectUsable: (database: VaultDatabase) => Promise<void>,
): Promise<void> {
  const folder = vaultFolder(dataRoot);
  if ((await protectionOf(pathsIn(folder).key)) !== null)
    throw new Failure(
      'run-exists',
      'This computer already has stored data, and restoring a backup never overwrites it. If the stored data is damaged, move the "vault" folder elsewhere first.',
    );
  if ((await protectionOf(pathsIn(from).key)) === null)
    throw new Failure(
      'option-invalid',
      `${from} is not a backup of Cloister’s stored data. Use a folder created by the vault backup command.`,
    );
  const staged = `${folder}.restoring`;
  const paths = pathsIn(staged);
  try {
    await rm(staged, { recursive: true, force: true });
    await mkdir(dataRoot, { recursive: true, mode: 0o700 });
    await cp(from, staged, { recursive: true });
    const dataKey = await openDataKey(paths.key, { ...passphrase, keystore: noKeystore });
    const database = openVaultDatabase(paths.database, databaseKeyOf(dataKey));
    try {
      await expectUsable(database);
    } finally {
      database.close();
    }
    await releaseClosedDatabases();
    // Remove any folders that an attempt to open the vault created before it had a key.
    await rm(folder, { recursive: true, force: true });
    await rename(staged, folder);
  } catch (error) {
    await releaseClosedDatabases();
    await rm(staged, { recursive: true, force: true });
    throw asFailure(error, 'restoring the backup', 'try again');
  }
}
