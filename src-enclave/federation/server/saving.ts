// Tracks whether the server can save its state. While it cannot, hospitals are refused during the handshake, before they send any update,
// and wait until there is space again.

import { closeSync, fsyncSync, openSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Clock } from '../../common/base/clock.ts';
import { describeBytes, freeDiskBytes } from '../../common/base/disk-space.ts';
import { asFailure, Failure } from '../../common/base/failure.ts';
import type { ServerLog } from './server-log.ts';

export type SavingTrouble = { readonly code: string; readonly sinceMs: number; readonly sentence: string };

type SavingOptions = {
  readonly folder: string;
  /** The free disk space that is required before hospitals are admitted again. */
  readonly neededBytes: number;
  readonly clock: Clock;
  readonly log: ServerLog;
};

const probeBytes = 65_536;

export class Saving {
  readonly #options: SavingOptions;
  #trouble: SavingTrouble | null = null;

  constructor(options: SavingOptions) {
    this.#options = options;
  }

  get trouble(): SavingTrouble | null {
    return this.#trouble;
  }

  /** Records that a change could not be saved and was discarded. It is logged once for as long as the cause stays the same. */
  failed(error: unknown): void {
    const { clock, log, neededBytes } = this.#options;
    const code = error instanceof Failure ? error.code : this.#isFull() ? 'disk-full' : 'internal';
    if (this.#trouble?.code === code) return;
    const sinceMs = clock.now();
    const since = new Date(sinceMs).toISOString();
    const sentence =
      code === 'disk-full'
        ? `The disk that holds the state folder has been full since ${since}. Free at least ${describeBytes(neededBytes)}, and the study will resume automatically. Hospitals are waiting, and no progress is lost.`
        : `The server has been unable to save the study’s state since ${since} (${code}). Hospitals are waiting, and no progress is lost.`;
    this.#trouble = { code, sinceMs, sentence };
    log('state-not-saved', { code, sentence });
  }

  /** Checks the free space directly, because a full disk shows up as many different errors. */
  #isFull(): boolean {
    try {
      const { bavail, bsize } = statfsSync(this.#options.folder);
      return bavail * bsize < this.#options.neededBytes;
    } catch {
      return false;
    }
  }

  /** Called before a hospital is admitted. After a failure, it tests whether saving works again. @throws Failure while it does not. */
  async expectWritable(): Promise<void> {
    if (this.#trouble === null) return;
    const { folder, neededBytes, log, clock } = this.#options;
    const { code, sinceMs } = this.#trouble;
    try {
      if (code === 'disk-full' && (await freeDiskBytes(folder)) < neededBytes)
        throw new Failure('disk-full', this.#trouble.sentence);
      writeProbe(join(folder, 'trial'));
    } catch (error) {
      throw asFailure(error, 'saving the study’s state', 'wait');
    }
    this.#trouble = null;
    log('state-saved-again', { afterSeconds: Math.round((clock.now() - sinceMs) / 1000) });
  }
}

function writeProbe(path: string): void {
  try {
    const file = openSync(path, 'w', 0o600);
    try {
      writeFileSync(file, Buffer.alloc(probeBytes));
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
  } finally {
    rmSync(path, { force: true });
  }
}
