import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import {
  EnclaveHost,
  type EnclaveExit,
  type EnclaveHostConfig,
} from '../../../src-enclave/workflows/host/enclave-host.ts';
import { nodeFork } from '../../../src-enclave/workflows/host/node-fork.ts';
import { scrubbedEnvironment } from '../../../src-enclave/workflows/host/scrubbed-environment.ts';
import { createListen } from '../../../src-enclave/common/ipc/contract.ts';
import { enclaveContract } from '../../../src-enclave/common/ipc/enclave-contract.ts';

const modulePath = join(import.meta.dirname, '../../support/fragile-enclave.ts');
const hosts: EnclaveHost[] = [];
const exits: EnclaveExit[] = [];

function hostOf(behaviour: string, change: Partial<EnclaveHostConfig> = {}): EnclaveHost {
  const host = new EnclaveHost({
    fork: nodeFork,
    modulePath,
    dataRoot: `/nowhere/${behaviour}`,
    environment: scrubbedEnvironment(process.env),
    helloTimeoutMs: 20_000,
    silenceMs: 20_000,
    endTimeoutMs: 20_000,
    clock: systemClock,
    onOutput: () => {},
    ...change,
  });
  host.onExit((exit) => exits.push(exit));
  hosts.push(host);
  return host;
}

const id = '2026-01-01-0000-0000';

afterEach(async () => {
  for (const host of hosts.splice(0)) {
    const { processId } = host;
    if (processId === null) continue;
    const gone = exitOf(host);
    process.kill(processId, 'SIGKILL');
    await gone;
  }
  exits.length = 0;
});

/** Waits for the next exit. */
function exitOf(host: EnclaveHost): Promise<EnclaveExit> {
  return new Promise((resolve) => host.onExit(resolve));
}

describe('a working process', () => {
  it('starts, answers and ends when it is asked to', async () => {
    const host = hostOf('works');
    await host.start();
    expect(host.processId).not.toBe(process.pid);
    expect(await host.client.runs.list()).toEqual([]);
    await host.end();
    expect(exits.map(({ reason }) => reason)).toEqual(['asked']);
    expect(host.isRunning).toBe(false);
  });

  it('has its valid notifications delivered, and its invalid ones dropped', async () => {
    const host = hostOf('works');
    await host.start();
    const invalid: string[] = [];
    const removed: string[] = [];
    createListen(enclaveContract, host.bridge, (name) => invalid.push(name))('runs.removed', (run) =>
      removed.push(run.id),
    );
    await host.client.runs.report({ id });
    expect(removed).toEqual(['2026-01-01-0000-aaaa']);
    expect(invalid).toEqual(['runs.removed']);
  });

  it('sees a scrubbed environment', async () => {
    const secrets = {
      HF_TOKEN: 'planted',
      NODE_OPTIONS: '--no-warnings',
      HTTPS_PROXY: 'http://p',
      ELECTRON_RUN_AS_NODE: '1',
    };
    const host = hostOf('works', { environment: scrubbedEnvironment({ ...process.env, ...secrets }) });
    await host.start();
    const names: unknown = JSON.parse((await host.client.runs.report({ id })).html);
    expect(names).toContain('PATH');
    for (const name of Object.keys(secrets)) expect(names).not.toContain(name);
  });

  it('has its stderr forwarded', async () => {
    const lines: string[] = [];
    const host = hostOf('works', { onOutput: (line) => lines.push(line) });
    await host.start();
    await host.end();
    expect(lines).toContain('said on stderr');
  });

  it('can be started again after it ended, and not twice at once', async () => {
    const host = hostOf('works');
    await host.start();
    await expect(host.start()).rejects.toThrow(TypeError);
    await host.end();
    await host.start();
    expect(await host.client.runs.list()).toEqual([]);
  });
});

describe('a process that', () => {
  it('dies at start-up is reported as a failed launch', async () => {
    const host = hostOf('dies-at-start');
    await expect(host.start()).rejects.toMatchObject({ code: 'enclave-launch-failed' });
    expect(exits.at(-1)?.reason).toBe('launch-failed');
  });

  it('never responds fails to launch after the timeout', async () => {
    const host = hostOf('never-answers', { helloTimeoutMs: 300 });
    await expect(host.start()).rejects.toMatchObject({ code: 'enclave-launch-failed' });
  });

  it('refuses to start reports its reason', async () => {
    await expect(hostOf('refuses').start()).rejects.toMatchObject({ code: 'data-folder-in-use' });
  });

  it('has no module file fails to launch', async () => {
    const host = hostOf('works', { modulePath: '/nowhere/enclave.js' });
    await expect(host.start()).rejects.toMatchObject({ code: 'enclave-launch-failed' });
  });

  it('crashes during a call is reported as crashed, and the call is rejected', async () => {
    const host = hostOf('crashes');
    await host.start();
    const exit = exitOf(host);
    await expect(host.client.runs.list()).rejects.toMatchObject({ code: 'enclave-stopped' });
    expect(await exit).toMatchObject({ reason: 'crashed', code: 70 });
    await expect(host.client.runs.list()).rejects.toMatchObject({ code: 'enclave-stopped' });
  });

  it('receives SIGKILL is reported as killed', async () => {
    const host = hostOf('works');
    await host.start();
    const exit = exitOf(host);
    process.kill(host.processId ?? 0, 'SIGKILL');
    expect(await exit).toMatchObject({ reason: 'killed' });
  });

  it('hangs is killed as unresponsive', async () => {
    const host = hostOf('hangs', { silenceMs: 200 });
    await host.start();
    const exit = exitOf(host);
    await expect(host.client.data.list()).rejects.toMatchObject({ code: 'enclave-stopped' });
    expect(await exit).toMatchObject({ reason: 'unresponsive' });
  });

  it('does not exit on request is ended after the timeout', async () => {
    const host = hostOf('will-not-end', { endTimeoutMs: 300 });
    await host.start();
    await host.end();
    expect(exits.map(({ reason }) => reason)).toEqual(['asked']);
  });

  it('violates the contract has its responses rejected', async () => {
    const host = hostOf('lies');
    await host.start();
    await expect(host.client.runs.list()).rejects.toMatchObject({ code: 'answer-invalid' });
  });
});

describe('a process’s output', () => {
  it('is read in lines of bounded length, and invalid messages are dropped and counted', async () => {
    const lines: string[] = [];
    let refused = 0;
    const host = hostOf('floods', { onOutput: (line) => lines.push(line), onRefused: () => refused++ });
    await host.start();
    expect(await host.client.runs.list()).toEqual([]);
    await host.end();
    expect(refused).toBe(3000);
    expect(lines).toContain('line 2999');
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(2000);
  });

  it('about a full heap before an abort is reported as out of memory', async () => {
    const host = hostOf('fills-its-heap');
    await host.start();
    const exit = exitOf(host);
    await expect(host.client.runs.list()).rejects.toMatchObject({ code: 'enclave-stopped' });
    expect(await exit).toMatchObject({ reason: 'out-of-memory' });
  });
});

it('reports a failed launch if fork throws', async () => {
  const host = hostOf('works', {
    fork: () => {
      throw new RangeError('no more processes');
    },
  });
  await expect(host.start()).rejects.toMatchObject({ code: 'enclave-launch-failed' });
  expect(exits.map(({ reason }) => reason)).toEqual(['launch-failed']);
  expect(host.isRunning).toBe(false);
});
