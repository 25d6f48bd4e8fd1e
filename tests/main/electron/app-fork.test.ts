import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { enclaveProgram } from '../../../src-enclave/common/base/enclave-program.ts';
import type { Fork } from '../../../src-enclave/workflows/host/enclave-process.ts';
import { appFork } from '../../../src-main/electron/app-fork.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { canLinkFiles } from '../../support/capabilities.ts';

const utilityFork: Fork = () => {
  throw new RangeError('a utility process');
};
const options = { args: [], environment: {}, name: 'Cloister', onOutput: () => {} };
const portModule = new URL('../../../src-enclave/common/base/enclave-port.ts', import.meta.url).href;

function installation(): { readonly fork: Fork; readonly packed: (name: string) => string } {
  const folder = temporaryFolder();
  const install = canLinkFiles ? symlinkSync : copyFileSync;
  install(process.execPath, join(folder, enclaveProgram));
  mkdirSync(join(folder, 'app.asar.unpacked/dist'), { recursive: true });
  const echo = `import(${JSON.stringify(portModule)}).then(({ openParentPort }) => {
    const port = openParentPort();
    port.onMessage((message) => port.send({ message, program: process.argv0 }));
  });`;
  writeFileSync(join(folder, 'app.asar.unpacked/dist/hospital.js'), echo);
  return {
    fork: appFork(utilityFork, join(folder, 'cloister.exe')),
    packed: (name) => join(folder, 'app.asar/dist', name),
  };
}

it('the hospital process runs in the dedicated enclave executable, and its messages arrive unchanged', async () => {
  const { fork, packed } = installation();
  const message = {
    zebra: [Number.NaN, -Infinity, 0.1, 2 ** 60],
    a: new Uint8Array([0, 255]),
    none: undefined,
    ü: '血',
  };
  const child = fork({ ...options, modulePath: packed('hospital.js') });
  const answer = new Promise((resolve) => child.onMessage(resolve));
  child.send(message);
  const arrived = await answer.finally(() => child.kill());
  expect(arrived).toStrictEqual({ message, program: expect.stringContaining(enclaveProgram) });
  expect(JSON.stringify(arrived)).toContain(JSON.stringify(message));
});

it('other modules run as utility processes, and so does everything if the enclave executable is missing', () => {
  const { fork, packed } = installation();
  expect(() => fork({ ...options, modulePath: packed('accelerator.js') })).toThrow('a utility process');
  expect(appFork(utilityFork, join(temporaryFolder(), 'cloister'))).toBe(utilityFork);
});

it('the installer’s firewall rule names the enclave executable', () => {
  expect(readFileSync('build/installer.nsh', 'utf8')).toContain(`program="$INSTDIR\\${enclaveProgram}"`);
});
