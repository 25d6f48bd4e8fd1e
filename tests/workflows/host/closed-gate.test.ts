import { expect, it } from 'vitest';
import type { EnclaveProcess } from '../../../src-enclave/workflows/host/enclave-process.ts';
import { startHospital } from '../../../src-enclave/workflows/host/hospital-host.ts';

it('opens no further connection for a process whose network connection was closed', async () => {
  const told: unknown[] = [];
  let say: (message: unknown) => void = () => {};
  const child: EnclaveProcess = {
    pid: 1,
    send: (message) => void told.push(message),
    onMessage: (listener) => void (say = listener),
    onExit: () => {},
    kill: () => {},
  };
  let [opened, closed] = [0, 0];
  const hospital = startHospital({
    job: { dataRoot: '/nowhere', study: 'pilot-ash', threads: 1 },
    fork: () => child,
    proxyOf: async () => '',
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
