import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { nodeFork } from '../../../src-enclave/workflows/host/node-fork.ts';
import { readServer } from '../../../src-enclave/workflows/host/checkup/server-checks.ts';
import { reportOnInstallation } from '../../../src-main/services/installation-report.ts';
import { setProxies } from '../../workflows/host/checkup/servers.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { refusingPort } from '../../support/refusing-port.ts';

const shellWith = (enclaveModule: string) => ({ fork: nodeFork, enclaveModule, proxyOf: null, fetch, updater: null });
/** The real one, whose runs are made up and short. */
const enclave = builtProgram('short-enclave');

async function report(enclaveModule: string, more: { server?: URL; hasSimulation?: boolean } = {}) {
  const dataRoot = temporaryFolder();
  const options = {
    shell: shellWith(enclaveModule),
    dataRoot,
    server: null,
    updateSource: null,
    hasSimulation: false,
    onOutput: () => {},
    ...more,
  };
  const { passed, checks } = await reportOnInstallation(options);
  expect(readdirSync(dataRoot)).toEqual([]);
  return { passed, states: Object.fromEntries(checks.map(({ id, state }) => [id, state])), checks };
}

it('a complete installation passes: engine, roots of trust, test evidence, keystore, data folder and a simulation', async () => {
  setProxies({});
  const { passed, states, checks } = await report(enclave, { hasSimulation: true });
  expect(passed).toBe(true);
  expect(states).toMatchObject({ engine: 'ok', roots: 'ok', evidence: 'ok', folder: 'ok', server: 'not-checked' });
  expect(['ok', 'caution']).toContain(states['system-keystore']);
  expect(checks.at(-1)).toMatchObject({ id: 'simulation', state: 'ok', found: expect.stringContaining('hospitals') });
});

it('a server that does not answer fails the report', async () => {
  setProxies({});
  const { passed, states } = await report(enclave, { server: readServer(`ws://127.0.0.1:${await refusingPort()}`) });
  expect([passed, states['server']]).toEqual([false, 'failed']);
  expect(states).not.toHaveProperty('simulation');
});

it('if the isolated process does not start, its checks fail and the other checks are still reported', async () => {
  setProxies({});
  const broken = join(temporaryFolder(), 'enclave.mjs');
  writeFileSync(broken, 'process.exit(3);');
  const { passed, states, checks } = await report(broken, { hasSimulation: true });
  expect(passed).toBe(false);
  expect(states).toMatchObject({ engine: 'failed', roots: 'failed', evidence: 'failed', simulation: 'failed' });
  expect(states).toMatchObject({ folder: 'ok', primitives: 'ok', 'system-keystore': 'not-checked' });
  expect(checks.find(({ id }) => id === 'engine')?.fix).toContain('reinstall Cloister');
});
