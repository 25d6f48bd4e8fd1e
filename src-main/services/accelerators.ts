// Accelerator processes for the shielded runs of the enclave, which starts no process itself. They are told an address and
// nothing else; main sees neither what they are sent nor what they answer.

import { startAccelerators, type Accelerators } from '../../src-enclave/host/accelerator-host.ts';
import { asError } from '../../src-enclave/base/failure.ts';
import type { Client } from '../../src-enclave/protocol/contracts/contract.ts';
import type { AcceleratorRequest, EnclaveContract } from '../../src-enclave/protocol/contracts/enclave-contract.ts';
import type { Shell } from './shell.ts';

export class AcceleratorProcesses {
  readonly #shell: Pick<Shell, 'fork' | 'acceleratorModule'>;
  readonly #enclave: Client<EnclaveContract>['shielding'];
  readonly #started = new Map<number, Promise<Accelerators>>();

  constructor(shell: Pick<Shell, 'fork' | 'acceleratorModule'>, enclave: Client<EnclaveContract>['shielding']) {
    this.#shell = shell;
    this.#enclave = enclave;
  }

  /** Starts what the enclave asks for and tells it where that listens, or why there is nothing. */
  async start({ request, count, threads }: AcceleratorRequest): Promise<void> {
    const { fork, acceleratorModule: modulePath } = this.#shell;
    const starting = startAccelerators(count, threads, { fork, modulePath });
    this.#started.set(request, starting);
    const answer = await starting.then(
      ({ addresses }) => ({ addresses: [...addresses], problem: null }),
      (error: unknown) => ({ addresses: [], problem: asError(error).message }),
    );
    // An enclave that has ended meanwhile asks again.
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
