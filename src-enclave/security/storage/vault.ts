// Opens the vault, which holds the data that this computer encrypts at rest: the registry's database, dataset rows and imports in progress.
// Only one process holds its lock at a time, though runs can open it alongside that process.

import { mkdir } from 'node:fs/promises';
import { Failure, hasCode, whileDoing, type FailureMessage } from '../../common/base/failure.ts';
import { takeFolder, withFolderLock, type FolderLock } from '../../common/base/folder-lock.ts';
import type { FolderKey } from '../../common/base/sealed-bytes.ts';
import { holdRootKey } from '../../common/base/sealed-folders.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { openContentStore, type ContentStore } from './content-store.ts';
import { folderKeyIn, forgetKeys, rootKeysOf, subkeyIn, type DataKeys } from './data-keys.ts';
import { changeKey, settleKeyChange, type KeyChange } from './key-change.ts';
import type { Keystore } from './keystore.ts';
import { openVaultDatabase, type VaultDatabase } from './vault-database.ts';
import {
  createDataKey,
  makeRecoveryCode,
  openDataKeys,
  protectionOf,
  readVaultFile,
  type OpenedKeys,
  type Protection,
  type Unlock,
} from './vault-key.ts';
import { pathsIn, vaultFolder } from './vault-paths.ts';

type VaultStatus = {
  /** `absent` means that no vault has been created yet. */
  readonly state: 'absent' | 'locked';
  readonly protection: Protection | null;
  readonly isKeystoreAvailable: boolean;
};

export type Vault = {
  /** False if the vault was opened without its lock, so that another process may be adding rows. */
  readonly isAlone: boolean;
  /** Only a backup, a restore, and readers of what former keys encrypted need these. They are overwritten when the vault is closed. */
  readonly keys: DataKeys;
  readonly database: VaultDatabase;
  readonly content: ContentStore;
  /** The folder for the encrypted files of imports in progress. Their key is `subkey('drafts')`. */
  readonly draftsFolder: string;
  /** Derives a 32-byte key for one purpose, such as `person-key` or `drafts`. */
  subkey(purpose: string): Uint8Array;
  /** Derives the key that seals the folder of the study with these terms, or the folders of local runs if none are given. */
  folderKey(termsHash?: string): FolderKey;
  /**
   * Closes the vault, and replaces its key with one that has this passphrase or, if that is null, is in the keystore. The vault must have
   * been opened with its lock.
   * @throws As `changeKey` does. The vault is closed in any case.
   */
  replaceKey(change: KeyChange): Promise<void>;
  /** Creates a code for a recovery sheet, which opens the vault like a passphrase. The previous code stops working. */
  makeRecoveryCode(): Promise<string>;
  /** Closes the vault. It is safe to call twice. */
  close(): void;
};

/** How long to wait for the lock, because another command may be about to finish. */
const lockTimeoutMs = 2000;
/** How long to wait while other processes open the vault. */
const openingTimeoutMs = 30_000;
const inUse = failureMessage('vaultInUse');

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
    (await protectionOf(path)) === null ? await createDataKey(path, unlock) : await openDataKeys(path, unlock),
  );
}

/** @throws Failure vault-locked, passphrase-wrong, data-folder-in-use, run-invalid, state-newer, disk-full, no-permission. */
export async function openVault(dataRoot: string, unlock: Unlock): Promise<Vault> {
  return await openWith(dataRoot, async (path) => await openDataKeys(path, unlock));
}

/**
 * Opens the vault without its lock for a long run, so that another process can withdraw people in the meantime. The caller may read rows
 * and write to the database, but must not create datasets or imports.
 * @throws The same failures as `openVault`, except data-folder-in-use.
 */
export async function openVaultBeside(dataRoot: string, unlock: Unlock): Promise<Vault> {
  return await openWith(dataRoot, async (path) => await openDataKeys(path, unlock), { release: () => undefined });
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

/**
 * Runs `work` while no other process opens the database or replaces the key, including those that do without the vault's lock. That lock
 * takes the vault's own folder, so this one takes a subfolder.
 */
async function whileNobodyOpens<Result>(folder: string, work: () => Promise<Result>): Promise<Result> {
  return await withFolderLock(pathsIn(folder).drafts, inUse, work, openingTimeoutMs);
}

async function openFiles(folder: string, { file, keys }: OpenedKeys, isAlone: boolean) {
  const paths = pathsIn(folder);
  const subkey = (purpose: string): Uint8Array => subkeyIn(keys, purpose);
  return await whileNobodyOpens(folder, async () => {
    // Another process may have replaced the key while this one was deriving it from the passphrase.
    const now = await readVaultFile(paths.key);
    if (now?.protection.key.sealed !== file.protection.key.sealed) throw new Failure('data-folder-in-use', inUse);
    await settleKeyChange(folder, now, keys);
    const content = await contentIn(folder, { subkey }, isAlone);
    return { subkey, content, database: openVaultDatabase(paths.database, subkey('database')) };
  });
}

/** @param beside A stand-in for the lock, for a process that opens the vault without taking it. */
async function openWith(
  dataRoot: string,
  keysOf: (path: string) => Promise<OpenedKeys>,
  beside: Pick<FolderLock, 'release'> | null = null,
): Promise<Vault> {
  const paths = pathsIn(vaultFolder(dataRoot));
  await whileDoing('opening the data folder', mkdir(paths.drafts, { recursive: true, mode: 0o700 }), 'try again');
  const lock = beside ?? (await lockVaultFolder(paths.folder));
  try {
    const opened = await keysOf(paths.key);
    const { keys } = opened;
    const isAlone = beside === null;
    const files = await openFiles(paths.folder, opened, isAlone);
    const roots = rootKeysOf(keys);
    const heldRootKeys = roots.map(holdRootKey);
    let isOpen = true;
    const release = (): void => {
      for (const releaseRootKey of heldRootKeys) releaseRootKey();
      forgetKeys(keys);
      lock.release();
    };
    return {
      ...files,
      isAlone,
      keys,
      draftsFolder: paths.drafts,
      folderKey: (termsHash = 'runs') => folderKeyIn(roots, termsHash),
      replaceKey: async (change) => {
        if (!isOpen || !isAlone) throw new TypeError('replacing the key needs the open vault and its lock');
        isOpen = false;
        try {
          files.database.close();
          await whileNobodyOpens(paths.folder, async () => await changeKey(paths.folder, keys, change));
        } finally {
          release();
        }
      },
      makeRecoveryCode: async () => await makeRecoveryCode(paths.key, keys[0]),
      close: () => {
        if (!isOpen) return;
        isOpen = false;
        try {
          files.database.close();
        } finally {
          release();
        }
      },
    };
  } catch (error) {
    lock.release();
    throw error;
  }
}
