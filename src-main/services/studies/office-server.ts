// Runs a study's server on the study office's own computer. The server is a separate process that runs whenever the app does, until the
// user turns it off.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../../src-enclave/common/base/atomic-file.ts';
import { failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import type { OfficeProcess } from '../../../src-enclave/workflows/host/office-host.ts';
import type { FailureRecord } from '../../../src-enclave/common/schemas/results/run-record.ts';
import { officeFolders } from '../../../src-enclave/common/schemas/study/office-work.ts';
import type { OfficeRecord } from '../../../src-enclave/common/schemas/study/office-record.ts';

type OfficeServerOptions = {
  /** The study's folder. */
  readonly folder: string;
  readonly start: () => OfficeProcess;
  readonly onChanged: (serving: OfficeRecord['serving']) => void;
  readonly describe: (error: unknown) => FailureRecord;
};

export class OfficeServer {
  readonly #options: OfficeServerOptions;
  /** The path of an empty marker file. While it exists, the app runs the study's server. */
  readonly #mark: string;
  #process: OfficeProcess | null = null;

  constructor(options: OfficeServerOptions) {
    this.#options = options;
    this.#mark = join(options.folder, 'served-by-the-app');
  }

  /** True if the study's server has run on this computer, and so has its state here. */
  get hasRunHere(): boolean {
    return existsSync(join(this.#options.folder, officeFolders.server));
  }

  async setWanted(isWanted: boolean): Promise<void> {
    await (isWanted ? writeFileAtomically(this.#mark, '') : rm(this.#mark, { force: true }));
    await (isWanted ? this.resume() : this.stop());
  }

  /** Starts the server if it is turned on. Resolves when it is listening or has failed. */
  async resume(): Promise<void> {
    if (this.#process !== null || !existsSync(this.#mark)) return;
    const { start, onChanged, describe } = this.#options;
    const running = (this.#process = start());
    const fail = (error: unknown): void => {
      if (this.#process !== running) return;
      this.#process = null;
      onChanged({ state: 'failed', failure: describe(error) });
    };
    onChanged({ state: 'starting', failure: null });
    try {
      await running.done;
    } catch (error) {
      fail(error);
      return await running.stop();
    }
    if (this.#process === running) onChanged({ state: 'listening', failure: null });
    void running.ended.then(() => fail(failureFor('engine-failed', 'serverStopped')));
  }

  /** Stops the server until `resume` is called or the app is restarted. */
  async stop(): Promise<void> {
    const running = this.#process;
    this.#process = null;
    await running?.stop();
    this.#options.onChanged(null);
  }
}
