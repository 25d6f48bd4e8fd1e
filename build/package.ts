// `npm run package`: builds where the sources are newer, then packs with electron-builder. Its arguments are passed on, as in
// `npm run package -- --linux dir`. Where CLOISTER_ELECTRON_DIST (or ELECTRON_OVERRIDE_DIST_PATH) names the folder of an
// Electron runtime, that one is packed and nothing is downloaded. Where CLOISTER_RELEASE_KEY names an Ed25519 private key
// (PEM), its public half goes into the package, and what describes the release is signed. Where CLOISTER_VC_REDIST names
// Microsoft's vc_redist.x64.exe, the Windows installer brings it. CLOISTER_MAINTAINER (`Name <address>`) and CLOISTER_HOMEPAGE
// name whoever makes the release; without them, the package names placeholders. See docs/deploy.md.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, isAbsolute, join } from 'node:path';
import { productVersion } from '../src-enclave/common/base/assets.ts';
import { isBuildFresh } from '../src-main/start/freshness.ts';
import { writeChecksums } from './checksums.ts';
import { distFolder, rootFolder } from './configs.ts';
import { readPublisher } from './publisher.ts';
import { publicKeyOf, readSigningKey, signReleases } from './sign-releases.ts';

const runtimeFolder = process.env['CLOISTER_ELECTRON_DIST'] ?? process.env['ELECTRON_OVERRIDE_DIST_PATH'] ?? '';
const outputFlag = '-c.directories.output=';
const outputFolder = process.argv.find((argument) => argument.startsWith(outputFlag))?.slice(outputFlag.length);
const keyPath = process.env['CLOISTER_RELEASE_KEY'] ?? '';

/** Ends this process with the child's exit code when it is not 0. */
function runNode(script: string, args: readonly string[]): void {
  const { status } = spawnSync(process.execPath, [script, ...args], { stdio: 'inherit', cwd: rootFolder });
  if (status !== 0) process.exit(status ?? 1);
}

function runtimeArguments(): readonly string[] {
  if (runtimeFolder === '') return [];
  const version = readFileSync(join(runtimeFolder, 'version'), 'utf8').trim().replace(/^v/, '');
  process.stdout.write(`Packing Electron ${version} of ${runtimeFolder}\n`);
  return [`-c.electronDist=${runtimeFolder}`, `-c.electronVersion=${version}`];
}

const redistributable = process.env['CLOISTER_VC_REDIST'];
if (redistributable !== undefined && !(isAbsolute(redistributable) && existsSync(redistributable)))
  throw new Error('CLOISTER_VC_REDIST must be the whole path of a file.');
const publisher = readPublisher(process.env);
if (!publisher.isComplete)
  process.stdout.write('Warning: set CLOISTER_MAINTAINER and CLOISTER_HOMEPAGE, or the package names placeholders.\n');
const key = keyPath === '' ? null : readSigningKey(keyPath);
if (!isBuildFresh(rootFolder)) runNode(join(import.meta.dirname, 'build.ts'), []);
const packedKey = join(distFolder, 'release-key.pem');
if (key === null) rmSync(packedKey, { force: true });
else writeFileSync(packedKey, publicKeyOf(key));
const needsFpm =
  process.env['USE_SYSTEM_FPM'] === 'true' ||
  process.argv.some((argument) => /\b(?:rpm|pacman|apk|freebsd|p5p|fpm)\b/.test(argument));
if (!needsFpm && existsSync('/usr/bin/dpkg-deb'))
  process.env['CUSTOM_FPM_PATH'] ??= join(import.meta.dirname, 'dpkg-package.ts');
const builder = dirname(createRequire(import.meta.url).resolve('electron-builder/package.json'));
runNode(join(builder, 'cli.js'), [
  '--publish',
  'never',
  ...runtimeArguments(),
  ...publisher.args,
  ...process.argv.slice(2),
]);
const releaseFolder = outputFolder ?? join(rootFolder, 'dist-app');
if (key !== null) for (const name of signReleases(releaseFolder, key)) process.stdout.write(`Signed ${name}\n`);
writeChecksums(releaseFolder, productVersion());
