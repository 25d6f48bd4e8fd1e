// Copies the vault to a backup folder. The content is already encrypted, and the backup's key is wrapped with a passphrase,
// because a lost computer's keystore is lost with it. The key file is written last, so nothing can open an interrupted backup.

import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { sha256OfFile } from '../../common/base/digest.ts';
import { asFailure, hasCode } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { BackupContents } from '../../common/schemas/datasets/backup-contents.ts';
import { damagedVersions, openWholeDatabase } from './backup-checks.ts';
import {
  filesIn,
  incompleteBackup,
  piecesOf,
  verifiedManifest,
  writeDurably,
  writeManifest,
  type Manifest,
} from './backup-files.ts';
import { modelsPresent, packModels } from './backup-models.ts';
import { releaseClosedDatabases } from './closed-databases.ts';
import { noKeystore } from './keystore.ts';
import type { VaultDatabase } from './vault-database.ts';
import { keyFileFor, readVaultFile, writeVaultFile, type Unlock, type VaultFile } from './vault-key.ts';
import { pathsIn, vaultFolder } from './vault-paths.ts';
import { contentIn, openVault, type Vault } from './vault.ts';
import { productVersion } from '../../common/base/assets.ts';

/** The means of unlocking the vault, or the vault itself if this process has it open. */
export type BackupSource = Unlock | Vault;

/**
 * Copies the stored data and the models in use into a new folder, and verifies the copy.
 * @throws Failure run-exists if the folder exists, data-folder-in-use, run-busy while a run is writing, dataset-damaged, and the failures
 * of opening the vault. No partial copy is left behind.
 */
export async function copyVault(
  dataRoot: string,
  source: BackupSource,
  to: string,
  passphrase: string,
  createdAtMs = Date.now(),
): Promise<BackupContents> {
  const vault = 'database' in source ? source : await openVault(dataRoot, source);
  try {
    const keyFile = await keyFileFor(vault.keys, { passphrase, keystore: noKeystore });
    await mkdir(to, { mode: 0o700 }).catch((error: unknown) => {
      if (hasCode(error, 'EEXIST')) throw failureFor('run-exists', 'backupNameTaken', { name: to });
      throw error;
    });
    try {
      const contents = await writeBackup(dataRoot, vault, to, createdAtMs);
      await verifiedManifest(to, vault.subkey('backup'));
      await writeVaultFile(pathsIn(to).key, { ...keyFile, hasManifest: true });
      return contents;
    } catch (error) {
      await releaseClosedDatabases();
      await rm(to, { recursive: true, force: true });
      throw hasCode(error, 'dataset-damaged')
        ? failureFor('dataset-damaged', 'backupUnverified', {}, { cause: error })
        : error;
    }
  } catch (error) {
    throw asFailure(error, 'writing the backup', 'try again');
  } finally {
    if (vault !== source) vault.close();
  }
}

async function writeBackup(dataRoot: string, vault: Vault, to: string, createdAtMs: number): Promise<BackupContents> {
  const from = pathsIn(vaultFolder(dataRoot));
  const target = pathsIn(to);
  const key = vault.subkey('backup');
  const recovery = (await readVaultFile(from.key))?.recovery;
  // The database comes first, because the app may register rows in the meantime, and their files are written before their entries.
  vault.database.copyTo(target.database);
  const files: Manifest['files'] = {};
  for (const name of await filesIn(from.content))
    files[`content/${name}`] = await writeDurably(join(target.content, name), piecesOf(join(from.content, name)));
  const { models, contents } = await withCopy(target.database, vault.subkey('database'), async (copy) => {
    const damaged = await damagedVersions(copy, await contentIn(to, vault));
    return {
      models: await packModels(copy, { dataRoot, backup: to, key }),
      contents: { ...modelsPresent(copy, dataRoot), damaged, hasRecoverySheet: recovery !== undefined },
    };
  });
  for (const file of [basename(target.database), ...Object.values(models).flatMap((packed) => Object.values(packed))])
    files[file] = await sha256OfFile(join(to, file));
  await writeManifest(to, key, { files, models, recovery, createdAtMs, release: productVersion() });
  return contents;
}

/** Runs `work` on the database of a backup, and releases its files afterwards. */
export async function withCopy<Result>(
  path: string,
  key: Uint8Array,
  work: (copy: VaultDatabase) => Promise<Result>,
): Promise<Result> {
  const copy = openWholeDatabase(path, key);
  try {
    return await work(copy);
  } finally {
    copy.close();
    await releaseClosedDatabases();
  }
}

/** Verifies a backup of this vault again, after it was moved. @throws Failure dataset-damaged, option-invalid. */
export async function verifyBackup(vault: Vault, folder: string): Promise<void> {
  await keyFileOf(folder);
  await verifiedManifest(folder, vault.subkey('backup'));
}

/** @throws Failure dataset-damaged, option-invalid if the folder is not a backup. */
export async function keyFileOf(backup: string): Promise<VaultFile> {
  const { key, database, content } = pathsIn(backup);
  const file = await readVaultFile(key).catch((error: unknown) => {
    throw hasCode(error, 'run-invalid') ? incompleteBackup(basename(key)) : error;
  });
  if (file !== null) return file;
  if (existsSync(database) || existsSync(content)) throw incompleteBackup(basename(key));
  throw failureFor('option-invalid', 'notABackup', { name: basename(backup) });
}
