// New versions from a folder and from a server of this computer, by the real updater for AppImages: signed by the release key
// or refused, never during a run, and started in the place of the old one.

import { createHash, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AppImageUpdater } from 'electron-updater';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { signReleases } from '../../../build/sign-releases.ts';
import type { Updates } from '../../../src-main/contract/index.ts';
import { appUpdater } from '../../../src-main/electron/app-updater.ts';
import { AppUpdates } from '../../../src-main/services/updates/app-updates.ts';
import { startHttp } from '../../workflows/host/checkup/servers.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { refusingPort } from '../../support/refusing-port.ts';
import { hasPosixShell } from '../../support/capabilities.ts';

const makers = generateKeyPairSync('ed25519');
const strangers = generateKeyPairSync('ed25519');
const installerName = 'cloister-0.2.0-linux-x64.AppImage';
// electron-updater names the manifest after the system (`getChannelFilePrefix` in its providers/Provider.js).
const linuxSuffix = process.arch === 'x64' ? '-linux' : `-linux-${process.arch}`;
const suffixes: Readonly<Record<string, string>> = { linux: linuxSuffix, darwin: '-mac' };
const manifestName = `latest${suffixes[process.platform] ?? ''}.yml`;

type ReleaseOptions = { readonly version?: string; readonly key?: KeyObject | null };

/** A release as `npm run package` leaves it. Its program leaves a mark where it is started. */
function release(folder: string, { version = '0.2.0', key = makers.privateKey }: ReleaseOptions = {}): string {
  const installer = `#!/bin/sh\necho "${version}" > "$(dirname "$0")/started"\n`;
  const sha512 = createHash('sha512').update(installer).digest('base64');
  writeFileSync(join(folder, installerName), installer);
  writeFileSync(
    join(folder, manifestName),
    `version: ${version}
files:
  - url: ${installerName}
    sha512: ${sha512}
    size: ${installer.length}
path: ${installerName}
sha512: ${sha512}
releaseDate: '2026-12-01T09:00:00.000Z'
`,
  );
  if (key !== null) signReleases(folder, key);
  return folder;
}

type Installed = { place: string; isBusy: boolean };

/** An installed AppImage of version 0.1.0. */
function installed(place: string) {
  const home = temporaryFolder();
  const program = join(home, 'Cloister.AppImage');
  writeFileSync(program, 'old');
  vi.stubEnv('APPIMAGE', program);
  onTestFinished(() => void vi.unstubAllEnvs());
  writeFileSync(join(home, 'app-update.yml'), 'updaterCacheDirName: cloister-updater\n');
  const updater = new AppImageUpdater(null, {
    version: '0.1.0',
    name: 'cloister',
    isPackaged: true,
    appUpdateConfigPath: join(home, 'app-update.yml'),
    userDataPath: home,
    baseCachePath: join(home, 'cache'),
    whenReady: async () => undefined,
    relaunch: () => {},
    quit: () => {},
    onQuit: () => {},
  });
  // What it does before it ends Electron, which is not there.
  updater.quitAndInstall = (isSilent, isStarting) => void updater.install(isSilent, isStarting);
  const state: Installed = { place, isBusy: false };
  const seen: Updates[] = [];
  const activity: string[] = [];
  const requests: Request[] = [];
  const updates = new AppUpdates({
    updater: appUpdater({
      updater,
      key: makers.publicKey,
      obstacle: () => null,
      leave: (then) => then(),
      relaunchOldVersion: () => activity.push('came back'),
    }),
    place: () => state.place,
    fetch: async (input, init) => {
      requests.push(new Request(input, init));
      return await fetch(input, init);
    },
    hasActiveRun: () => state.isBusy,
    onChanged: (view) => seen.push(view),
    onActivity: (kind, object) => activity.push(`${kind} ${object}`),
    now: () => 1,
  });
  onTestFinished(() => updates.dispose());
  return { updates, state, seen, activity, requests, program, home };
}

/** Serves a folder, and remembers what was asked. */
async function serve(folder: string): Promise<{ readonly address: string; readonly asked: string[] }> {
  const asked: string[] = [];
  const port = await startHttp((request, response) => {
    asked.push(request.url ?? '');
    const path = join(folder, decodeURIComponent(request.url ?? '').replace(/^\/cloister\//, ''));
    if (existsSync(path)) response.end(readFileSync(path));
    else response.writeHead(404).end();
  });
  return { address: `http://127.0.0.1:${port}/cloister`, asked };
}

describe('a newer version', () => {
  it.runIf(hasPosixShell)(
    'in a folder is found, downloaded on request, and replaces the old one and starts',
    async () => {
      const { updates, seen, activity, program, home, requests } = installed(release(temporaryFolder()));
      await updates.check();
      expect(updates.updates).toMatchObject({ state: 'available', version: '0.2.0', problem: null });
      expect(existsSync(join(home, 'cache'))).toBe(false);
      updates.install();
      expect(readFileSync(program, 'utf8')).toBe('old');
      await updates.download();
      expect(updates.updates).toMatchObject({ state: 'ready', version: '0.2.0' });
      expect(seen.map(({ state }) => state)).toEqual(expect.arrayContaining(['checking', 'available', 'downloading']));
      updates.install();
      await expect.poll(() => existsSync(join(home, 'started'))).toBe(true);
      expect(readFileSync(program, 'utf8')).toContain('0.2.0');
      expect(activity).toEqual(['update-downloaded 0.2.0', 'update-installed 0.2.0']);
      expect(requests).toEqual([]);
    },
  );

  it('at a URL is requested by file name only, without an identifier or a cookie', async () => {
    const { address, asked } = await serve(release(temporaryFolder()));
    const { updates, requests } = installed(address);
    await updates.check();
    await updates.download();
    expect(updates.updates.state).toBe('ready');
    expect(asked).toEqual([manifestName, `${manifestName}.sig`, installerName].map((name) => `/cloister/${name}`));
    expect(requests.flatMap(({ headers }) => [...headers.keys()])).toEqual([]);
  });

  it('is checked for automatically, unless no update source is set', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const quiet = installed('');
    const { updates } = installed(release(temporaryFolder()));
    vi.advanceTimersByTime(61_000);
    await expect.poll(() => updates.updates.state).toBe('available');
    expect(quiet.updates.updates.state).toBe('off');
    expect(quiet.seen).toEqual([]);
  });
});

describe('an invalid or unavailable release', () => {
  it.each([
    ['signed by somebody else', { key: strangers.privateKey }, 'not-signed'],
    ['not signed', { key: null }, 'not-signed'],
  ])('%s is refused and logged', async (_name, options, problem) => {
    const place = release(temporaryFolder(), options);
    const { updates, activity } = installed(place);
    await updates.check();
    expect(updates.updates).toMatchObject({ state: 'idle', version: null, problem });
    expect(activity).toEqual([`update-refused ${place}`]);
  });

  it('a validly signed older release is not offered', async () => {
    const { updates } = installed(release(temporaryFolder(), { version: '0.0.9' }));
    await updates.check();
    expect(updates.updates).toMatchObject({ state: 'newest', version: null, problem: null });
  });

  it('an installer that does not match its checksum is discarded', async () => {
    const place = release(temporaryFolder());
    const { updates, home, program } = installed(place);
    await updates.check();
    writeFileSync(join(place, installerName), '#!/bin/sh\necho other\n');
    await updates.download();
    expect(updates.updates).toMatchObject({ state: 'available', problem: 'damaged' });
    expect(existsSync(join(home, 'cache/cloister-updater/pending', installerName))).toBe(false);
    updates.install();
    expect(readFileSync(program, 'utf8')).toBe('old');
  });

  it.each([
    ['a folder without a release', () => temporaryFolder(), 'nothing-there'],
    ['a folder that is not there', () => join(temporaryFolder(), 'gone'), 'nothing-there'],
    ['an address that nobody serves', async () => `http://127.0.0.1:${await refusingPort()}/cloister`, 'unreachable'],
  ])('%s is reported as a problem', async (_name, place, problem) => {
    const { updates } = installed(await place());
    await updates.check();
    expect(updates.updates).toMatchObject({ state: 'idle', problem });
  });
});

describe('during a run', () => {
  it('updates are not checked for, downloaded or installed', async () => {
    const { updates, state, program } = installed(release(temporaryFolder()));
    state.isBusy = true;
    await expect(updates.check()).rejects.toMatchObject({ code: 'run-busy' });
    state.isBusy = false;
    await updates.check();
    state.isBusy = true;
    await expect(updates.download()).rejects.toMatchObject({ code: 'run-busy' });
    state.isBusy = false;
    await updates.download();
    state.isBusy = true;
    expect(() => updates.install()).toThrow('cannot update during a run');
    expect(readFileSync(program, 'utf8')).toBe('old');
  });

  it('a download in progress is aborted, and can be started again afterwards', async () => {
    const place = release(temporaryFolder());
    const { updates, state, seen } = installed(place);
    await updates.check();
    const download = updates.download();
    expect(seen.at(-1)?.state).toBe('downloading');
    state.isBusy = true;
    await expect(download).rejects.toMatchObject({ code: 'run-busy' });
    expect(updates.updates).toMatchObject({ state: 'available', problem: null });
    state.isBusy = false;
    await updates.download();
    expect(updates.updates.state).toBe('ready');
  });
});

it('changing the update source forgets the version found at the old one', async () => {
  const { updates, state } = installed(release(temporaryFolder()));
  await updates.check();
  state.place = temporaryFolder();
  updates.placeChanged();
  expect(updates.updates).toMatchObject({ state: 'idle', version: null });
  state.place = '';
  updates.placeChanged();
  expect(updates.updates.state).toBe('off');
});
