// What Cloister says if tfjs-node is missing or broken. `.ci/tfjs-node` installs the real package with the real npm.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { isTfjsNodeRequested, tfjsNodePackage } from '../../../src-enclave/common/base/tfjs-node.ts';
import { loadLibrary } from '../../../src-enclave/ml/engine/tfjs/load-library.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { checkComputer } from '../../../src-enclave/programs/desktop/checkup.ts';
import { tfjsNodeChecks } from '../../../src-enclave/workflows/host/checkup/tfjs-node-check.ts';
import { installTfjsNode, tfjsNodeVersion } from '../../../src-enclave/workflows/host/install-tfjs-node.ts';
import { driverSettings } from '../../../src-enclave/workflows/host/scrubbed-environment.ts';
import { runHere } from '../../support/cli-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeChats } from '../../support/tiny-chats.ts';
import { fakeContext } from './support/fake-context.ts';

afterEach(() => void vi.unstubAllEnvs());

const cause = 'the binding is missing';

/** Writes a package that throws when it is loaded, with the files of an installation on Windows. */
function writeBrokenPackage(folder: string): void {
  const path = join(folder, 'node_modules', tfjsNodePackage);
  for (const name of ['deps/lib', 'lib/napi-v8']) mkdirSync(join(path, name), { recursive: true });
  writeFileSync(join(path, 'index.js'), `throw new Error('${cause}');`);
  writeFileSync(join(path, 'deps/lib/tensorflow.dll'), 'library');
}

/** Replaces npm with a program that prints its arguments, installs the broken package, and fails if it is given `failingWord`. */
function mockNpm(failingWord: string | null): void {
  const folder = temporaryFolder();
  writeBrokenPackage(folder);
  writeFileSync(
    join(folder, 'mock.cjs'),
    `const words = process.argv.slice(2);
    console.log('npm', ...words);
    if (words.includes(${JSON.stringify(failingWord)})) throw new Error('connection refused');
    if (!words.includes('run')) require('node:fs/promises').cp(__dirname + '/node_modules', 'node_modules', { recursive: true });`,
  );
  writeFileSync(join(folder, 'npm'), '#!/bin/sh\nexec "$MOCK_NODE" "$MOCK_NPM" "$@"\n', { mode: 0o755 });
  writeFileSync(join(folder, 'npm.cmd'), '@"%MOCK_NODE%" "%MOCK_NPM%" %*\r\n');
  vi.stubEnv('MOCK_NODE', process.execPath);
  vi.stubEnv('MOCK_NPM', join(folder, 'mock.cjs'));
  vi.stubEnv('PATH', folder);
}

it('a run, doctor and the app say why tfjs-node cannot be loaded', async () => {
  const folder = temporaryFolder();
  writeBrokenPackage(folder);
  await writeChats(folder);
  vi.stubEnv('CLOISTER_TFJS_NODE', folder);
  const { error } = await runHere('train --model tiny --task chat --data rows.jsonl --engine tfjs'.split(' '), folder);
  expect(error?.message).toContain(`tfjs-node cannot be loaded (${cause}). Run cloister tfjs-node install.`);
  expect(tfjsNodeChecks()).toMatchObject([{ state: 'caution', found: `tfjs-node cannot be loaded (${cause}).` }]);
  expect(driverSettings(process.env)).toMatchObject({ CLOISTER_TFJS_NODE: folder });
  expect(await checkComputer(folder)).toContainEqual({ id: 'tfjs-node', verdict: 'caution', args: { cause } });
});

it.skipIf(isTfjsNodeRequested())('without tfjs-node, --engine tfjs uses WebAssembly and says so', async () => {
  expect((await loadLibrary({ backend: null, threads: 1 })).backend).toBe('wasm');
  expect(tfjsNodeChecks()).toEqual([]);
  const context = fakeContext();
  await runProgram(['train', '--engine', 'tfjs'], context);
  expect(context.stderr.text).toContain('TensorFlow.js uses WebAssembly.');
});

it.each([
  ['install', 'npm could not install tfjs-node (connection refused)'],
  ['run', 'The install script of tfjs-node failed (connection refused)'],
])('if npm %s fails, the installation gives the cause and leaves no folder', async (word, message) => {
  const folder = join(temporaryFolder(), 'new');
  vi.stubEnv('CLOISTER_TFJS_NODE', folder);
  mockNpm(word);
  await expect(installTfjsNode(() => {})).rejects.toThrow(message);
  expect(existsSync(folder)).toBe(false);
});

it('the installation runs one script, puts the DLL beside the binding, and fails if the library does not load', async () => {
  const folder = temporaryFolder();
  vi.stubEnv('CLOISTER_TFJS_NODE', folder);
  mockNpm(null);
  const output: string[] = [];
  await expect(installTfjsNode((text) => output.push(text))).rejects.toThrow(cause);
  expect(output.join('').match(/^npm .*/gm)).toEqual([
    expect.stringContaining('--ignore-scripts install'),
    'npm --prefix . --ignore-scripts run install',
  ]);
  expect(readFileSync(join(folder, 'node_modules', tfjsNodePackage, 'lib/napi-v8/tensorflow.dll'), 'utf8')).toBe(
    'library',
  );
});

it('the installed version is the one that package.json names', () => {
  expect(JSON.parse(readFileSync(join(import.meta.dirname, '../../../package.json'), 'utf8'))).toMatchObject({
    peerDependencies: { [tfjsNodePackage]: tfjsNodeVersion },
  });
});
