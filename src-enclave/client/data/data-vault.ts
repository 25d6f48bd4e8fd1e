// The stored data of this computer as the enclave has it open: behind the operating system's keystore it opens by itself, behind
// a passphrase when a person gives it. Everything else asks here, and is refused while it is closed.

import { createInTurn } from '../../base/in-turn.ts';
import { Failure } from '../../base/failure.ts';
import type { VaultState } from '../../protocol/datasets/data-view.ts';
import { openHospitalData, type HospitalData } from '../../registry/hospital-data.ts';
import type { Keystore } from '../../storage/keystore.ts';
import { createVault, openVault, pathsIn, vaultFolder, vaultStatus } from '../../storage/vault.ts';
import { openDataKey } from '../../storage/vault-key.ts';

type DataVaultOptions = {
  readonly dataRoot: string;
  readonly keystore: Keystore;
  readonly nowMs: () => number;
  readonly onChanged: (state: VaultState) => void;
};

export class DataVault {
  readonly #options: DataVaultOptions;
  readonly #inTurn = createInTurn();
  #data: HospitalData | null = null;

  constructor(options: DataVaultOptions) {
    this.#options = options;
  }

  /** Null while it is locked or absent. */
  get data(): HospitalData | null {
    return this.#data;
  }

  /** @throws Failure vault-locked. */
  expectOpen(): HospitalData {
    if (this.#data === null)
      throw new Failure('vault-locked', 'The stored data is locked. Unlock it under Data, then try again.');
    return this.#data;
  }

  /** Opens what the keystore opens. @throws Failure of opening it: data-folder-in-use, run-invalid, state-newer … */
  async state(): Promise<VaultState> {
    return await this.#inTurn(async () => {
      const { dataRoot, keystore } = this.#options;
      const found = await vaultStatus(dataRoot, keystore);
      if (this.#data === null && found.protection === 'keystore')
        await openVault(dataRoot, { passphrase: null, keystore }).then(
          async (vault) => await this.#open(vault),
          (error: unknown) => {
            // The keystore has lost the key: the code of a recovery sheet opens it.
            if (!(error instanceof Failure && error.code === 'vault-locked')) throw error;
          },
        );
      return { ...found, state: this.#data === null ? found.state : 'open' };
    });
  }

  /**
   * Makes it where there is none. Null: with the keystore.
   * @throws Failure vault-locked, passphrase-wrong, option-invalid for a passphrase that is too short, data-folder-in-use.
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

  /** @throws Failure vault-locked, passphrase-wrong, option-invalid for a passphrase that is too short. */
  async changePassphrase(current: string | null, next: string): Promise<VaultState> {
    const { dataRoot, keystore } = this.#options;
    await this.#inTurn(async () => {
      const { vault, log } = this.expectOpen();
      // Who sits at an open window has to know it, too.
      (await openDataKey(pathsIn(vaultFolder(dataRoot)).key, { passphrase: current, keystore })).fill(0);
      await log.append({
        action: 'settings.changed',
        role: 'steward',
        outcome: 'done',
        object: { kind: 'setting', id: 'passphrase' },
      });
      await vault.protect({ passphrase: next, keystore });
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
