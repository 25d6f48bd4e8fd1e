// Stores one of the user's secrets in its own file, protected by the shell. The secret never appears in the settings, in a response to the
// renderer or in a log.

import { rm } from 'node:fs/promises';
import { writeFileAtomically } from '../../src-enclave/common/base/atomic-file.ts';
import { readIfThere } from '../../src-enclave/common/base/read-if-exists.ts';
import type { Shell } from './shell.ts';

export class StoredSecret {
  readonly #path: string;
  readonly #secrets: Shell['secrets'];
  #bytes: Uint8Array | null;

  private constructor(path: string, secrets: Shell['secrets'], bytes: Uint8Array | null) {
    this.#path = path;
    this.#secrets = secrets;
    this.#bytes = bytes;
  }

  static async open(path: string, secrets: Shell['secrets']): Promise<StoredSecret> {
    return new StoredSecret(path, secrets, await readIfThere(path));
  }

  get isSet(): boolean {
    return this.#bytes !== null;
  }

  /** @throws Failure disk-full, no-permission. */
  async set(text: string | null): Promise<void> {
    const bytes = text === null ? null : await this.#secrets.protect(text);
    if (bytes === null) await rm(this.#path, { force: true });
    else await writeFileAtomically(this.#path, bytes, 0o600);
    this.#bytes = bytes;
  }

  /**
   * Returns the secret, or null if none is set.
   * @throws Failure option-invalid if this shell cannot decrypt it.
   */
  async reveal(): Promise<string | null> {
    return this.#bytes === null ? null : await this.#secrets.reveal(this.#bytes);
  }
}
