// Every npm script must find Node 24 without node_modules/.bin/node, which npm 10 does not create.

import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { whyUnsupported } from '../../bin/supported-system.js';
import { temporaryFolder } from '../support/temporary-folder.ts';

const root = join(import.meta.dirname, '../..');
const readJson = (name: string): unknown => JSON.parse(readFileSync(join(root, name), 'utf8'));

const asNode20 = `
  Object.defineProperty(process.versions, 'node', { value: '20.11.1' });
  Object.defineProperty(process, 'version', { value: 'v20.11.1' });
  delete process.execve;`;
const asIntelMac = `Object.defineProperties(process, { platform: { value: 'darwin' }, arch: { value: 'x64' } });`;

/** Runs a launcher with an empty PATH, after code that changes what Node reports about itself. */
function launch(preload: string, launcher: string, args: readonly string[], checkout = root) {
  const imported = `--import=data:text/javascript,${encodeURIComponent(preload)}`;
  return spawnSync(process.execPath, [imported, join(checkout, 'bin', launcher), ...args], {
    encoding: 'utf8',
    env: { ...process.env, PATH: '' },
  });
}

function checkoutWithoutPackages(): string {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'bin'));
  for (const name of readdirSync(join(root, 'bin'))) copyFileSync(join(root, 'bin', name), join(folder, 'bin', name));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  return folder;
}

describe('the launcher', () => {
  it('is used by every npm script, apart from the install check and the command line', () => {
    const { scripts } = z.object({ scripts: z.record(z.string(), z.string()) }).parse(readJson('package.json'));
    const commands = Object.values(scripts).flatMap((script) => script.split(' && '));
    expect(commands.filter((command) => !command.startsWith('node bin/run.js '))).toEqual([
      'node bin/before-install.js',
      'node bin/cloister.js',
    ]);
  });

  it.each([
    ['Node 20', asNode20],
    ['Node 24', ''],
  ])('runs a TypeScript file from %s, with its arguments and exit code', (_, preload) => {
    const file = join(temporaryFolder(), 'mein Programm ä.mts');
    const facts = '{ args, node: process.execPath, path: process.env.PATH }';
    writeFileSync(
      file,
      `const args: string[] = process.argv.slice(2); console.log(JSON.stringify(${facts})); process.exitCode = 7;`,
    );
    const args = ['two words', '"$é" & %PATH%', ''];
    const { status, stdout, stderr } = launch(preload, 'run.js', [file, ...args]);
    expect({ status, stderr }).toEqual({ status: 7, stderr: '' });
    const seen = z.object({ args: z.array(z.string()), node: z.string(), path: z.string() }).parse(JSON.parse(stdout));
    expect(seen.args).toEqual(args);
    expect(seen.node).toMatch(/node_modules[\\/]node-[\w-]+[\\/]bin[\\/]node(\.exe)?$/);
    expect(realpathSync(seen.path.split(delimiter)[0] ?? '')).toBe(realpathSync(dirname(seen.node)));
  });

  it('runs a tool by its name', () => {
    expect(launch(asNode20, 'run.js', ['vitest', '--version']).stdout).toMatch(/^vitest\/.* node-v24\./);
  });

  it('says what to do if Node 24 or a tool is not installed', () => {
    const checkout = checkoutWithoutPackages();
    expect(launch(asNode20, 'run.js', ['vitest'], checkout)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/^Cloister needs Node 24, but this is v20\.11\.1 .*"npm ci".*\.\n$/),
    });
    expect(launch('', 'run.js', ['vitest'], checkout)).toMatchObject({
      status: 1,
      stderr: 'vitest is not installed: run "npm ci" with development dependencies.\n',
    });
  });
});

describe('an unsupported system', () => {
  const sentence =
    'Cloister does not support macOS on x64: it needs Windows on x64, macOS 14 or newer on Apple silicon, ' +
    'or Linux on x64 or arm64 with glibc 2.28 or newer.\n';

  it('makes an npm script fail with a one-sentence explanation', () => {
    expect(launch(asIntelMac, 'run.js', ['vitest'])).toMatchObject({ status: 1, stdout: '', stderr: sentence });
  });

  it('gets the same sentence as a warning from the cloister command, which still runs', () => {
    expect(launch(asIntelMac, 'cloister.js', ['--version'])).toMatchObject({ status: 0, stderr: sentence });
  });

  it.each([
    [{ platform: 'win32', arch: 'arm64' }, 'Windows on arm64'],
    [{ platform: 'freebsd', arch: 'x64' }, 'freebsd on x64'],
    [{ platform: 'darwin', arch: 'arm64', release: '22.6.0' }, 'this version of macOS'],
    [{ platform: 'linux', arch: 'x64' }, 'Linux without glibc, such as Alpine'],
    [{ platform: 'linux', arch: 'x64', glibc: '2.9' }, 'Linux with glibc 2.9'],
    [{ platform: 'linux', arch: 'arm64', glibc: '2.28' }, undefined],
    [{ platform: 'darwin', arch: 'arm64', release: '23.0.0' }, undefined],
    [{ platform: 'win32', arch: 'x64' }, undefined],
  ])('is distinguished from a supported one: %j', (system, name) => {
    expect(whyUnsupported({ release: '10.0', ...system })?.match(/support (.*?):/)?.[1]).toBe(name);
  });
});

// npm can undo these edits when it updates a package. docs/developing.md#dependencies explains them.
describe('the lock file', () => {
  const entry = z.looseObject({ optional: z.boolean().optional() });
  const { packages } = z.object({ packages: z.record(z.string(), entry) }).parse(readJson('package-lock.json'));

  it('does not make npm omit an optional package on an early Node 20 or 22', () => {
    const omitted = Object.entries(packages).filter(
      ([, { optional, engines = '' }]) =>
        optional === true && /[\^=] ?(20\.[1-9]|2[1-9])/.test(JSON.stringify(engines)),
    );
    expect(omitted.map(([name]) => name)).toEqual([]);
  });

  it.each(['x64', 'arm64'])('restricts the Node package for Linux on %s to glibc systems', (arch) => {
    expect(packages[`node_modules/node-linux-${arch}`]).toMatchObject({ libc: ['glibc'] });
  });
});
