// Opens the vault, which holds the data that this computer encrypts at rest: the registry's database, dataset rows and imports in progress.
// Only one process holds its lock at a time, though runs can open it alongside that process.

import { hkdfSync } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { dataFolders } from '../../common/base/data-root.ts';
import { Failure, hasCode, whileDoing, type FailureMessage } from '../../common/base/failure.ts';
import { takeFolder, type FolderLock } from '../../common/base/folder-lock.ts';
import { openContentStore, type ContentStore } from './content-store.ts';
import type { Keystore } from './keystore.ts';
import { openVaultDatabase, type VaultDatabase } from './vault-database.ts';
import {
  createDataKey,
  makeRecoveryCode,
  openDataKey,
  protectionOf,
  wrapDataKey,
  type Protection,
  type Unlock,
  type VaultFile,
} from './vault-key.ts';
import { byPassphrase } from './wrapped-key.ts';
import type { FolderKey } from '../../common/base/sealed-bytes.ts';
import { deriveFolderKey, holdRootKey } from '../../common/base/sealed-folders.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';

type VaultStatus = {
  /** `absent` means that no vault has been created yet. */
  readonly state: 'absent' | 'locked';
  readonly protection: Protection | null;
  readonly isKeystoreAvailable: boolean;
};

export type Vault = {
  /** False if the vault was opened without its lock, so that another process may be adding rows. */
  readonly isAlone: boolean;
  readonly database: VaultDatabase;
  readonly content: ContentStore;
  /** The folder for the encrypted files of imports in progress. Their key is `subkey('drafts')`. */
  readonly draftsFolder: string;
  /** Derives a 32-byte key for one purpose, such as `person-key` or `drafts`. */
  subkey(purpose: string): Uint8Array;
  /** Derives the key that seals the folder of the study with these terms, or the folders of local runs if none are given. */
  folderKey(termsHash?: string): FolderKey;
  /** Wraps the data key again, with a passphrase or, if that is null, with the keystore. */
  protect(unlock: Unlock): Promise<void>;
  /** Returns the data key, wrapped with the passphrase of a backup. */
  wrappedKey(passphrase: string): Promise<VaultFile['protection']>;
  /** Creates a code for a recovery sheet, which opens the vault like a passphrase. The previous code stops working. */
  makeRecoveryCode(): Promise<string>;
  /** Closes the vault. It is safe to call twice. */
  close(): void;
};

/** How long to wait for the lock, because another command may be about to finish. */
const lockTimeoutMs = 2000;
const inUse = failureMessage('vaultInUse');

export const vaultFolder = (dataRoot: string): string => dataFolders(dataRoot).vault;

export function pathsIn(folder: string) {
  return {
    folder,
    key: join(folder, 'vault.json'),
    database: join(folder, 'registry.db'),
    content: join(folder, 'content'),
    drafts: join(folder, 'drafts'),
  };
}

export const subkeyOf = (dataKey: Uint8Array, purpose: string): Uint8Array =>
  new Uint8Array(hkdfSync('sha256', dataKey, 'cloister vault v1', purpose, 32));

export const databaseKeyOf = (dataKey: Uint8Array): Uint8Array => subkeyOf(dataKey, 'database');

/** Opens the files of rows in the folder of a vault or a backup. */
export async function contentIn(folder: string, keys: Pick<Vault, 'subkey'>, isAlone = true): Promise<ContentStore> {
  return await openContentStore(pathsIn(folder).content, keys.subkey('content'), keys.subkey('content-names'), isAlone);
}

/** @throws Failure state-newer, run-invalid. */
export async function vaultStatus(dataRoot: string, keystore: Keystore): Promise<VaultStatus> {
  const protection = await protectionOf(pathsIn(vaultFolder(dataRoot)).key);
  return {
    state: protection === null ? 'absent' : 'locked',
    protection,
    isKeystoreAvailable: await keystore.isAvailable(),
  };
}

/**
 * Creates and opens a vault, or opens the existing one.
 * @throws Failure option-invalid, vault-locked, data-folder-in-use, disk-full, no-permission.
 */
export async function createVault(dataRoot: string, unlock: Unlock): Promise<Vault> {
  return await openWith(dataRoot, async (path) =>
    (await protectionOf(path)) === null ? await createDataKey(path, unlock) : await openDataKey(path, unlock),
  );
}

/** @throws Failure vault-locked, passphrase-wrong, data-folder-in-use, run-invalid, state-newer, disk-full, no-permission. */
export async function openVault(dataRoot: string, unlock: Unlock): Promise<Vault> {
  return await openWith(dataRoot, async (path) => await openDataKey(path, unlock));
}

/**
 * Opens the vault without its lock for a long run, so that another process can withdraw people in the meantime. The caller may read rows
 * and write to the database, but must not create datasets or imports.
 * @throws The same failures as `openVault`, except data-folder-in-use.
 */
export async function openVaultBeside(dataRoot: string, unlock: Unlock): Promise<Vault> {
  return await openWith(dataRoot, async (path) => await openDataKey(path, unlock), { release: () => undefined });
}

/**
 * Locks a folder that a restore may rename at any moment, and creates it if necessary.
 * @throws Failure data-folder-in-use, disk-full, no-permission.
 */
export async function lockVaultFolder(
  folder: string,
  message: FailureMessage = inUse,
  patienceMs = lockTimeoutMs,
): Promise<FolderLock> {
  await whileDoing('opening the data folder', mkdir(folder, { recursive: true, mode: 0o700 }), 'try again');
  return await takeFolder(folder, message, patienceMs).catch((error: unknown) => {
    throw hasCode(error, 'ENOENT') ? new Failure('data-folder-in-use', message, { cause: error }) : error;
  });
}

/** @param beside A stand-in for the lock, for a process that opens the vault without taking it. */
async function openWith(
  dataRoot: string,
  dataKeyOf: (path: string) => Promise<Buffer>,
  beside: Pick<FolderLock, 'release'> | null = null,
): Promise<Vault> {
  const paths = pathsIn(vaultFolder(dataRoot));
  await whileDoing('opening the data folder', mkdir(paths.drafts, { recursive: true, mode: 0o700 }), 'try again');
  const lock = beside ?? (await lockVaultFolder(paths.folder));
  try {
    const dataKey = await dataKeyOf(paths.key);
    const subkey = (purpose: string): Uint8Array => subkeyOf(dataKey, purpose);
    const isAlone = beside === null;
    const content = await contentIn(paths.folder, { subkey }, isAlone);
    const database = openVaultDatabase(paths.database, subkey('database'));
    const rootKey = subkey('folders');
    const releaseRootKey = holdRootKey(rootKey);
    let isOpen = true;
    return {
      isAlone,
      database,
      content,
      draftsFolder: paths.drafts,
      subkey,
      folderKey: (termsHash = 'runs') => deriveFolderKey(rootKey, termsHash),
      protect: async (unlock) => await wrapDataKey(paths.key, dataKey, unlock),
      wrappedKey: async (passphrase) => await byPassphrase(dataKey, passphrase),
      makeRecoveryCode: async () => await makeRecoveryCode(paths.key, dataKey),
      close: () => {
        if (!isOpen) return;
        isOpen = false;
        releaseRootKey();
        database.close();
        dataKey.fill(0);
        lock.release();
      },
    };
  } catch (error) {
    lock.release();
    throw error;
  }
}
