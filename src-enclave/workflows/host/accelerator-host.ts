// Starts accelerator processes on this computer. They are untrusted helpers that receive only addresses and a thread count. They are
// children of the host process, outside the enclave, and the enclave only connects to them.

import { fileURLToPath } from 'node:url';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { formatAcceleratorAddress, parseAcceleratorAddress } from '../../common/base/accelerator-address.ts';
import { ownModule } from '../../common/base/source-program.ts';
import { relayAccelerator } from './accelerator-relay.ts';
import type { Fork } from './enclave-process.ts';
import { localSocket } from './local-socket.ts';
import { nodeFork } from './node-fork.ts';
import { driverSettings, scrubbedEnvironment } from './scrubbed-environment.ts';

export type Accelerators = {
  /** One local socket for each process, accessible to this user only. */
  readonly addresses: readonly string[];
  readonly stop: () => Promise<void>;
};

type AcceleratorProgram = { readonly fork: Fork; readonly modulePath: string };

const sourceProgram: AcceleratorProgram = {
  fork: nodeFork,
  modulePath: fileURLToPath(ownModule(import.meta.url, '../../programs/support/accelerator-process.ts', 'accelerator')),
};

/**
 * Starts one accelerator process and waits until it is listening.
 * @throws Failure accelerator-failed.
 */
async function startOne(args: readonly string[], { fork, modulePath }: AcceleratorProgram): Promise<Accelerators> {
  const { path, remove } = localSocket();
  const child = fork({
    modulePath,
    args: [path, ...args],
    environment: { ...scrubbedEnvironment(process.env), ...driverSettings(process.env) },
    name: 'Cloister accelerator',
    onOutput: () => {},
  });
  const ended = new Promise<void>((resolve) => child.onExit(() => resolve()));
  const stop = async (): Promise<void> => {
    child.kill();
    await ended;
    remove();
  };
  const word = await Promise.race([new Promise<unknown>((resolve) => child.onMessage(resolve)), ended]);
  if (word === 'listening') return { addresses: [path], stop };
  await stop();
  throw failureFor('accelerator-failed', 'acceleratorNotStarted', {
    reason: typeof word === 'string' ? `: ${word}` : '',
  });
}

/** Combines accelerators that are starting. If one of them fails, the others are stopped and the error is thrown. */
async function combineAccelerators(starting: readonly Promise<Accelerators>[]): Promise<Accelerators> {
  const started = (await Promise.allSettled(starting)).flatMap((one) => (one.status === 'fulfilled' ? one.value : []));
  const stop = async (): Promise<void> => void (await Promise.all(started.map(async (one) => await one.stop())));
  if (started.length < starting.length) await stop();
  return { addresses: (await Promise.all(starting)).flatMap(({ addresses }) => addresses), stop };
}

/**
 * Starts `count` accelerator processes.
 * @throws Failure accelerator-failed if one does not start.
 */
export async function startAccelerators(
  count: number,
  threads: number,
  program = sourceProgram,
): Promise<Accelerators> {
  return await combineAccelerators(
    Array.from({ length: count }, async () => await startOne([String(threads)], program)),
  );
}

/**
 * Starts a relay process to a remote accelerator and returns the relay's address. It serves a process that is about to give up
 * network access, and exits with that process.
 */
export async function startAcceleratorRelay(address: string): Promise<string> {
  const { place, fingerprint } = parseAcceleratorAddress(address);
  const { addresses } = await startOne(['1', place], sourceProgram);
  return formatAcceleratorAddress(expectDefined(addresses[0], 'address'), fingerprint);
}

/** Returns the same accelerators, with each remote one replaced by a local socket that this process relays. */
export async function relayRemoteAccelerators({ addresses, stop }: Accelerators): Promise<Accelerators> {
  const near = await combineAccelerators(
    addresses.map(async (address) => {
      const { remote, fingerprint } = parseAcceleratorAddress(address);
      if (remote === null) return { addresses: [address], stop: async () => {} };
      const { path, remove } = localSocket();
      const server = await relayAccelerator(path, remote);
      return { addresses: [formatAcceleratorAddress(path, fingerprint)], stop: async () => void server.close(remove) };
    }),
  );
  return { addresses: near.addresses, stop: async () => void (await Promise.all([near.stop(), stop()])) };
}
