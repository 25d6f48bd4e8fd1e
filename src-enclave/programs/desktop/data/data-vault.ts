// Holds the enclave's handle on this computer's stored data. A vault protected by the system keystore opens automatically, and one
// protected by a passphrase opens when the user enters it. Other code gets the data from here, and is refused while the vault is locked.

import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { VaultState } from '../../../common/schemas/datasets/data-view.ts';
import { changePassphrase } from '../../../data/registry/change-passphrase.ts';
import { openHospitalData, type HospitalData } from '../../../data/registry/hospital-data.ts';
import { forgetKeys } from '../../../security/storage/data-keys.ts';
import type { Keystore } from '../../../security/storage/keystore.ts';
import { createVault, openVault, vaultStatus } from '../../../security/storage/vault.ts';
import { openDataKeys } from '../../../security/storage/vault-key.ts';
import { pathsIn, vaultFolder } from '../../../security/storage/vault-paths.ts';

type DataVaultOptions = {
  readonly dataRoot: string;
  readonly keystore: Keystore;
  readonly nowMs: () => number;
  readonly onChanged: (state: VaultState) => void;
};

export class DataVault {
  readonly #options: DataVaultOptions;
  readonly #inTurn = createSerialQueue();
  #data: HospitalData | null = null;

  constructor(options: DataVaultOptions) {
    this.#options = options;
  }

  /** The open data, or null while the vault is locked or does not exist. */
  get data(): HospitalData | null {
    return this.#data;
  }

  /** @throws Failure vault-locked. */
  expectOpen(): HospitalData {
    if (this.#data === null) throw failureFor('vault-locked', 'vaultLocked');
    return this.#data;
  }

  /**
   * Returns the vault's state, after opening the vault if the keystore holds its key.
   * @throws Failure from opening it, such as data-folder-in-use, run-invalid or state-newer.
   */
  async state(): Promise<VaultState> {
    return await this.#inTurn(async () => {
      const { dataRoot, keystore } = this.#options;
      const found = await vaultStatus(dataRoot, keystore);
      if (this.#data === null && found.protection === 'keystore')
        await openVault(dataRoot, { passphrase: null, keystore }).then(
          async (vault) => await this.#open(vault),
          (error: unknown) => {
            // If the keystore has lost the key, the vault stays locked. The code on a recovery sheet can still open it.
            if (!(error instanceof Failure && error.code === 'vault-locked')) throw error;
          },
        );
      return { ...found, state: this.#data === null ? found.state : 'open' };
    });
  }

  /**
   * Opens the vault, or creates it if it does not exist. A null passphrase means that the keystore is used.
   * @throws Failure vault-locked, passphrase-wrong, option-invalid if the passphrase is too short, data-folder-in-use.
   */
  async unlock(passphrase: string | null): Promise<VaultState> {
    const { dataRoot, keystore, onChanged } = this.#options;
    await this.#inTurn(async () => {
      if (this.#data !== null) return;
      const { state } = await vaultStatus(dataRoot, keystore);
      const open = state === 'absent' ? createVault : openVault;
      await this.#open(await open(dataRoot, { passphrase, keystore }));
    });
    const state = await this.state();
    onChanged(state);
    return state;
  }

  /** Verifies the passphrase of the open data. @throws Failure vault-locked, passphrase-wrong. */
  async expectPassphrase(passphrase: string | null): Promise<void> {
    const { dataRoot, keystore } = this.#options;
    this.expectOpen();
    forgetKeys((await openDataKeys(pathsIn(vaultFolder(dataRoot)).key, { passphrase, keystore })).keys);
  }

  /**
   * Replaces the passphrase and the key, and opens the data again. Nothing may be using it.
   * @throws Failure vault-locked, option-invalid for a passphrase that is too short, run-busy, disk-full, no-permission.
   */
  async changePassphrase(current: string | null, next: string): Promise<VaultState> {
    const { dataRoot, keystore, nowMs } = this.#options;
    const reopen = async (passphrase: string | null): Promise<void> =>
      await this.#open(await openVault(dataRoot, { passphrase, keystore }));
    await this.#inTurn(async () => {
      const data = this.expectOpen();
      this.#data = null;
      try {
        await changePassphrase(dataRoot, data.vault, { passphrase: next, keystore }, nowMs).finally(() => data.close());
      } catch (error) {
        // If the new passphrase is already in force, the data stays locked until the user enters it.
        await reopen(current).catch(() => {});
        throw error;
      }
      await reopen(next);
    });
    return await this.state();
  }

  async #open(vault: Awaited<ReturnType<typeof openVault>>): Promise<void> {
    this.#data = await openHospitalData(this.#options.dataRoot, vault, this.#options.nowMs);
  }

  async close(): Promise<void> {
    await this.#inTurn(async () => {
      await Promise.resolve();
      const data = this.#data;
      this.#data = null;
      data?.close();
    });
  }
}
