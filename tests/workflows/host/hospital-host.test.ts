import { expect, it } from 'vitest';
import type { EnclaveProcess } from '../../../src-enclave/workflows/host/enclave-process.ts';
import { startHospital, type HospitalProcessOptions } from '../../../src-enclave/workflows/host/hospital-host.ts';

/** Starts a relay for a process that the test plays. */
function relayWith(options: Partial<HospitalProcessOptions>) {
  const told: unknown[] = [];
  let say: (message: unknown) => void = () => {};
  const child: EnclaveProcess = {
    pid: 1,
    send: (message) => void told.push(message),
    onMessage: (listener) => void (say = listener),
    onExit: () => {},
    kill: () => {},
  };
  const job = { dataRoot: '/nowhere', study: 'pilot-ash', threads: 1 };
  const hospital = startHospital({ job, fork: () => child, proxyOf: async () => '', ...options });
  return { hospital, told, say };
}

it('opens no further connection for a process whose network connection was closed', async () => {
  let [opened, closed] = [0, 0];
  const { hospital, told, say } = relayWith({
    openRelay: () => {
      opened += 1;
      return { send: async () => {}, close: () => (closed += 1) };
    },
  });
  const server = 'ws://127.0.0.1:9';
  say({ kind: 'connect', link: 1, server });
  await expect.poll(() => opened).toBe(1);

  hospital.shut();
  expect(closed).toBe(1);
  say({ kind: 'connect', link: 2, server });
  await expect.poll(() => told).toContainEqual(expect.objectContaining({ kind: 'closed', link: 2 }));
  expect(opened).toBe(1);
});

it('answers a process in the order of its questions', async () => {
  const [slow, quick] = ['a'.repeat(64), 'b'.repeat(64)];
  const { told, say } = relayWith({
    grantKey: async (publicKey) => {
      if (publicKey === slow) await new Promise(setImmediate);
      return publicKey;
    },
  });
  for (const publicKey of [slow, quick]) say({ kind: 'key-wanted', publicKey });
  await expect.poll(() => told.slice(1)).toMatchObject([{ sealed: slow }, { sealed: quick }]);
});

it('answers a process that is stopping, although an earlier question stays open', async () => {
  const [open, last] = ['a'.repeat(64), 'b'.repeat(64)];
  const { hospital, told, say } = relayWith({
    grantKey: async (publicKey) => (publicKey === open ? await new Promise<never>(() => {}) : publicKey),
  });
  say({ kind: 'key-wanted', publicKey: open });
  hospital.stop();
  say({ kind: 'key-wanted', publicKey: last });
  await expect.poll(() => told).toContainEqual({ kind: 'data-granted', sealed: last });
});
