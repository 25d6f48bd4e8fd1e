// The command line, and what the services get of the browser shell.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { browserShell, productFiles } from '../../../src-main/browser-shell/browser-shell.ts';
import { parseShellOptions } from '../../../src-main/browser-shell/options.ts';
import { nodeFork } from '../../../src-enclave/workflows/host/node-fork.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('defaults to any free port and does not open a browser', () => {
  expect(parseShellOptions([])).toEqual({ kind: 'start', options: { port: 0, isOpening: false } });
  expect(parseShellOptions(['--port', '8080', '--open', '--host', 'localhost'])).toEqual({
    kind: 'start',
    options: { port: 8080, isOpening: true },
  });
  expect(parseShellOptions(['--help'])).toEqual({ kind: 'help' });
});

test.each(['0.0.0.0', '::', '::1', '192.168.0.1', 'example.org', ''])('the host %j is refused', (host) => {
  expect(parseShellOptions(['--host', host])).toMatchObject({
    kind: 'refused',
    sentence: expect.stringContaining('forward the port over SSH'),
  });
});

test.each([
  [['--port', '80']],
  [['--port', '65536']],
  [['--port', '-1']],
  [['--port', '8e3']],
  [['--port', '']],
  [['--port']],
  [['--unknown']],
  [['word']],
])('%j is refused with an explanation', (args) => {
  expect(parseShellOptions(args)).toMatchObject({ kind: 'refused', sentence: expect.stringMatching(/\w\.( |$)/) });
});

test('has no dialogs, window or keystore, and saves to the exports folder', async () => {
  const exportsFolder = join(temporaryFolder(), 'exports');
  const shell = browserShell({
    fork: nodeFork,
    enclaveModule: 'enclave.js',
    hospitalModule: '',
    acceleratorModule: '',
    exportsFolder,
  });
  expect(await shell.chooseModel('gguf')).toBeNull();
  expect([shell.printToPdf, shell.window, await shell.secrets.isEncrypted()]).toEqual([null, null, false]);
  expect(await shell.chooseSaveFolder()).toBe(exportsFolder);
  expect(existsSync(exportsFolder)).toBe(true);
  expect(shell.info).toMatchObject({ shell: 'browser', isPackaged: false, hasNativeFrame: true });
});

test('a stored secret can be read back; one that the desktop app encrypted is refused with advice', async () => {
  const { secrets } = browserShell({
    fork: nodeFork,
    enclaveModule: '',
    hospitalModule: '',
    acceleratorModule: '',
    exportsFolder: '',
  });
  expect(await secrets.reveal(await secrets.protect('hf_ä'))).toBe('hf_ä');
  await expect(secrets.reveal(Buffer.from([1, 2, 3]))).rejects.toThrow('Enter the token again in Settings');
});

test('resolves the process modules next to the built program, or in the source tree', () => {
  expect(productFiles(join('/app', 'dist', 'browser-shell.js'))).toEqual({
    enclaveModule: join('/app', 'dist', 'enclave.js'),
    hospitalModule: join('/app', 'dist', 'hospital.js'),
    acceleratorModule: join('/app', 'dist', 'accelerator.js'),
    probeModule: join('/app', 'dist', 'probe.js'),
    rendererFolder: join('/app', 'dist', 'renderer'),
  });
  expect(productFiles(join('/app', 'src-main', 'browser-shell', 'main.ts'))).toEqual({
    enclaveModule: join('/app', 'src-enclave', 'programs', 'desktop', 'client-enclave.ts'),
    hospitalModule: join('/app', 'src-enclave', 'programs', 'hospital', 'hospital-process.ts'),
    acceleratorModule: join('/app', 'src-enclave', 'programs', 'support', 'accelerator-process.ts'),
    probeModule: join('/app', 'src-enclave', 'programs', 'support', 'probe-process.ts'),
    rendererFolder: join('/app', 'dist', 'renderer'),
  });
});
