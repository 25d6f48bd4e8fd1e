// Starts accelerator processes for the enclave's shielded runs, because the enclave cannot start processes itself. The main process only
// passes on an address; it sees neither the accelerators' inputs nor their outputs.

import { startAccelerators, type Accelerators } from '../../src-enclave/workflows/host/accelerator-host.ts';
import { asError } from '../../src-enclave/common/base/failure.ts';
import type { Client } from '../../src-enclave/common/ipc/contract.ts';
import type { AcceleratorRequest, EnclaveContract } from '../../src-enclave/common/ipc/enclave-contract.ts';
import type { Shell } from './shell.ts';

export class AcceleratorProcesses {
  readonly #shell: Pick<Shell, 'fork' | 'acceleratorModule'>;
  readonly #enclave: Client<EnclaveContract>['shielding'];
  readonly #started = new Map<number, Promise<Accelerators>>();

  constructor(shell: Pick<Shell, 'fork' | 'acceleratorModule'>, enclave: Client<EnclaveContract>['shielding']) {
    this.#shell = shell;
    this.#enclave = enclave;
  }

  /** Starts the requested accelerators and sends the enclave their addresses, or the reason why they could not start. */
  async start({ request, count, threads }: AcceleratorRequest): Promise<void> {
    const { fork, acceleratorModule: modulePath } = this.#shell;
    const starting = startAccelerators(count, threads, { fork, modulePath });
    this.#started.set(request, starting);
    const answer = await starting.then(
      ({ addresses }) => ({ addresses: [...addresses], problem: null }),
      (error: unknown) => ({ addresses: [], problem: asError(error).message }),
    );
    // If the enclave has exited in the meantime, it will ask again after restarting.
    await this.#enclave.started({ request, ...answer }).catch(() => undefined);
  }

  async stop(request: number): Promise<void> {
    const started = this.#started.get(request);
    this.#started.delete(request);
    await started?.then(
      async ({ stop }) => await stop(),
      () => undefined,
    );
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.#started.keys()].map(async (request) => await this.stop(request)));
  }
}
