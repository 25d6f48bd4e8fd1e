import { mkdir, mkdtemp, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { findElectron, installerEnvironment, whyNotDownloaded } from '../../../src-main/start/electron-runtime.ts';
import { buildStamp, isBuildFresh } from '../../../src-main/start/freshness.ts';

let folder = '';
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cloister-start-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

/** A file whose time is `seconds` after a fixed moment; the folders above it get the same. */
async function put(path: string, seconds: number): Promise<void> {
  const full = join(folder, path);
  await mkdir(dirname(full), { recursive: true });
  await writeFile(full, '');
  for (let at = full; at !== folder; at = dirname(at)) await utimes(at, 1e9 + seconds, 1e9 + seconds);
}

describe('the Electron runtime', () => {
  test('is taken from ELECTRON_OVERRIDE_DIST_PATH in preference to the installed one', async () => {
    await put('named/electron', 0);
    await put('node_modules/electron/dist/electron', 0);
    const named = join(folder, 'named');
    expect(findElectron({ ELECTRON_OVERRIDE_DIST_PATH: named }, 'linux', folder)).toEqual({
      folder: named,
      program: join(named, 'electron'),
    });
    expect(findElectron({}, 'linux', folder)?.folder).toBe(join(folder, 'node_modules', 'electron', 'dist'));
  });

  test('is named differently on each platform', async () => {
    await put('node_modules/electron/dist/electron.exe', 0);
    await put('node_modules/electron/dist/Electron.app/Contents/MacOS/Electron', 0);
    expect(findElectron({}, 'win32', folder)?.program).toMatch(/electron\.exe$/);
    expect(findElectron({}, 'darwin', folder)?.program).toMatch(/MacOS.Electron$/);
  });

  test('is null where there is none', () => {
    expect(findElectron({ ELECTRON_OVERRIDE_DIST_PATH: '' }, 'linux', folder)).toBeNull();
  });

  test('is downloaded through the environment’s proxy before npm’s', () => {
    const npm = { npm_config_https_proxy: 'http://npm.test' };
    expect(installerEnvironment(npm)['https_proxy']).toBe('http://npm.test');
    expect(installerEnvironment({ ...npm, HTTPS_PROXY: 'own.test:3128' })['https_proxy']).toBe('http://own.test:3128');
  });

  test('has its download errors reported without the mirror’s password or a stack trace', () => {
    const said = whyNotDownloaded('TypeError: Bad URL: https://anna:secret@mirror.test/a.zip\n    at fetch');
    expect(said).toContain('Bad URL: https://mirror.test/a.zip.');
    expect(said).not.toMatch(/secret|at fetch/);
  });
});

describe('a build', () => {
  test('is fresh while no source is newer', async () => {
    await put('src-main/electron/main.ts', 1);
    await put('package.json', 2);
    await put(buildStamp, 3);
    expect(isBuildFresh(folder)).toBe(true);
  });

  test.each(['src-enclave/a/b.ts', 'src-main/electron/main.ts', 'src-renderer/x.css', 'build/x.ts', 'package.json'])(
    'is stale after %s changed',
    async (source) => {
      await put(buildStamp, 3);
      await put(source, 4);
      expect(isBuildFresh(folder)).toBe(false);
    },
  );

  test('is stale after a source was removed', async () => {
    await put('src-main/electron/main.ts', 1);
    await put(buildStamp, 3);
    await rm(join(folder, 'src-main/electron/main.ts'));
    expect(isBuildFresh(folder)).toBe(false);
  });

  test('is stale when there is none', async () => {
    await put('src-main/electron/main.ts', 1);
    expect(isBuildFresh(folder)).toBe(false);
  });
});
