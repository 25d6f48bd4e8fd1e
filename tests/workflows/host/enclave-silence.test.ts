import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { EnclaveHost, type EnclaveExit } from '../../../src-enclave/workflows/host/enclave-host.ts';
import { scriptedFork } from '../../support/scripted-fork.ts';

const silenceMs = 10_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

async function started() {
  const forks = scriptedFork();
  const exits: EnclaveExit[] = [];
  const host = new EnclaveHost({
    fork: forks.fork,
    modulePath: '/enclave.js',
    dataRoot: '/data',
    environment: {},
    helloTimeoutMs: 5000,
    silenceMs,
    endTimeoutMs: 4000,
    clock: { now: () => Date.now(), elapsed: () => performance.now() },
    onOutput: () => {},
  });
  host.onExit((exit) => exits.push(exit));
  await host.start();
  return { host, exits, process: forks.last() };
}

it('an idle process that responds to pings is never killed', async () => {
  const { exits, process } = await started();
  await vi.advanceTimersByTimeAsync(100 * silenceMs);
  expect(process.calls.filter((name) => name === 'process.hello').length).toBeGreaterThan(50);
  expect(exits).toEqual([]);
});

it('a process that sends messages is not pinged', async () => {
  const { exits, process } = await started();
  process.reply = null;
  for (let second = 0; second < 60; second++) {
    process.say({ kind: 'notify', name: 'runs.progress', payload: {} });
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(process.calls).toEqual(['process.hello']);
  expect(exits).toEqual([]);
});

it('a silent process is pinged, and killed as unresponsive if it does not respond', async () => {
  const { host, exits, process } = await started();
  const call = host.client.runs.list().catch((error: unknown) => error);
  process.reply = null;
  await vi.advanceTimersByTimeAsync(2 * silenceMs - 1);
  expect(process.isKilled).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect(exits.map(({ reason }) => reason)).toEqual(['unresponsive']);
  expect(await call).toMatchObject({ code: 'enclave-stopped' });
});

it('a process that has exited is not pinged', async () => {
  const { host, process } = await started();
  process.exit();
  await vi.advanceTimersByTimeAsync(10 * silenceMs);
  expect(host.isRunning).toBe(false);
  expect(process.calls).toEqual(['process.hello']);
});

it('kills a process that does not exit in time, and does not wait for its exit', async () => {
  const { host, process } = await started();
  process.reply = null;
  const ending = host.end();
  await vi.advanceTimersByTimeAsync(3999);
  expect(process.isKilled).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  await ending;
  expect(process.isKilled).toBe(true);
});
