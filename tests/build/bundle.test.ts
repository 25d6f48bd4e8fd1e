// The launcher may run the bundled command line only while it matches the sources.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { bundleFolderName, currentBundle, digestFileName, digestOfSources } from '../../bin/bundle.js';
import { temporaryFolder } from '../support/temporary-folder.ts';

const main = 'src-enclave/programs/cli/main.ts';

/** Returns an installation whose two command lines only say which one they are. */
function bundledInstallation(): string {
  const root = temporaryFolder();
  cpSync(join(import.meta.dirname, '../../bin'), join(root, 'bin'), { recursive: true });
  for (const folder of ['src-enclave/programs/cli', bundleFolderName])
    mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(root, main), `process.stdout.write('sources 1');`);
  writeFileSync(join(root, bundleFolderName, 'cloister.js'), `process.stdout.write('bundle');`);
  writeFileSync(join(root, bundleFolderName, digestFileName), digestOfSources(root));
  return root;
}

it('runs the bundle until a source changes, even if its size and time stay the same', () => {
  const root = bundledInstallation();
  const env = { ...process.env, NODE_COMPILE_CACHE: temporaryFolder() };
  const run = (): string => execFileSync(process.execPath, [join(root, 'bin/cloister.js')], { encoding: 'utf8', env });
  expect(run()).toBe('bundle');
  const { atime, mtime } = statSync(join(root, main));
  writeFileSync(join(root, main), `process.stdout.write('sources 2');`);
  utimesSync(join(root, main), atime, mtime);
  expect(run()).toBe('sources 2');
});

it('accepts the bundle of an installation that was copied elsewhere', () => {
  const copy = temporaryFolder();
  cpSync(bundledInstallation(), copy, { recursive: true });
  expect(currentBundle(copy)).toBe(join(copy, bundleFolderName, 'cloister.js'));
});

it.each<[string, (root: string) => void]>([
  ['a source is added', (root) => writeFileSync(join(root, 'src-enclave/new.ts'), '')],
  ['a source is moved', (root) => renameSync(join(root, main), join(root, 'src-enclave/main.ts'))],
  ['a dependency changes', (root) => writeFileSync(join(root, 'package.json'), '{ "dependencies": {} }')],
  ['it has no digest', (root) => rmSync(join(root, bundleFolderName, digestFileName))],
])('ignores the bundle if %s', (_name, change) => {
  const root = bundledInstallation();
  change(root);
  expect(currentBundle(root)).toBeNull();
});
