// npm run image: builds the bootable image (docs/server.md) and says what it will measure as. It runs nothing of what it packs, and
// needs neither root nor a container. The same sources, lock file and Debian packages give the same bits.
// It writes the boot disk cloister.img, its unified kernel image cloister.efi, that file's parts for SEV-SNP (vmlinuz, initrd and
// cmdline), and the measurements in image.json.

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { build } from 'vite';
import { sha256Hex } from '../../src-enclave/common/base/digest.ts';
import { Failure, orFail } from '../../src-enclave/common/base/failure.ts';
import { ownRelease } from '../../src-enclave/common/base/release.ts';
import type { GivenFlags } from '../../src-enclave/programs/cli/invocation.ts';
import { snpFlags } from '../../src-enclave/programs/cli/server/image-flags.ts';
import { describeImage, measure, snpMachineOf } from '../../src-enclave/programs/cli/server/policy-command.ts';
import { makeImage, readImage } from '../../src-enclave/programs/server/image/unified-image.ts';
import { imageConfig } from '../configs.ts';
import { bootDisk } from './boot-disk.ts';
import { makeInitrd } from './initrd.ts';

/**
 * Depends on the newest kernel of its line. 6.7 is the first with configfs-tsm. Debian's cloud kernel has the same support for SEV-SNP,
 * TDX and TPMs, but lacks the drivers of most physical network cards.
 */
const kernelLine = 'linux-image-6.12-amd64';
const otherPackages =
  'systemd-boot-efi libc6 libgcc-s1 libstdc++6 e2fsprogs libext2fs2 libcom-err2 libblkid1 libuuid1'.split(' ');
/** no_timer_check: on a busy host the kernel takes its timer for broken. */
const commandLine = 'console=ttyS0 quiet no_timer_check panic=10 lockdown=confidentiality ipv6.disable=1';

/** apt checks them against Debian's signed lists. */
function download(folder: string): void {
  const sentence = `The packages could not be downloaded. That needs Debian 12 after apt-get update; elsewhere, give a folder with them as --packages.`;
  orFail('option-invalid', sentence, () => {
    const kernel = /Depends: (\S+)/.exec(
      execFileSync('apt-cache', ['depends', kernelLine], { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } }),
    )?.[1];
    mkdirSync(folder, { recursive: true });
    execFileSync('apt-get', ['download', '-qq', kernel ?? kernelLine, ...otherPackages], { cwd: folder });
  });
}

async function buildImage(out: string, given: GivenFlags, work: string): Promise<readonly string[]> {
  if (process.platform !== 'linux' || process.arch !== 'x64')
    throw new Failure(
      'option-invalid',
      'The image is built on Linux for x86-64: it takes Node and libraries from here.',
    );
  const snp = await snpMachineOf(given);
  const packages = resolve(typeof given['packages'] === 'string' ? given['packages'] : join(out, 'packages'));
  if (given['packages'] === undefined && globSync('*.deb', { cwd: packages }).length === 0) download(packages);
  const debs = existsSync(packages) ? readdirSync(packages).filter((name) => name.endsWith('.deb')) : [];
  const debian = join(work, 'debian');
  mkdirSync(debian);
  for (const name of debs) execFileSync('dpkg-deb', ['-x', join(packages, name), debian]);
  const paths = globSync('{boot,etc,lib,sbin,usr/lib}/**/*', { cwd: debian });
  // A name is the end of a path, or a pattern with `*`.
  const find = (name: string): string => {
    const [path, other] = name.includes('*')
      ? globSync(name, { cwd: debian })
      : paths.filter((candidate) => candidate.endsWith(`/${name}`));
    if (path !== undefined && other === undefined) return path;
    const needed = [`the kernel of ${kernelLine}`, ...otherPackages].join(', ');
    throw new Failure(
      'option-invalid',
      `The packages in ${packages} have not exactly one ${name}. They must be: ${needed}. Remove an outdated folder to download them again.`,
    );
  };
  const kernel = readFileSync(join(debian, find('boot/vmlinuz-*')));
  const stub = readFileSync(join(debian, find('linuxx64.efi.stub')));
  await build(imageConfig(given['server'] === true ? 'server' : 'full', join(work, 'bundle')));
  const initrd = makeInitrd(join(work, 'bundle'), debian, find);
  const program = makeImage(stub, { release: ownRelease(), kernel, commandLine, initrd });
  const measured = measure(readImage(program, 'the image'), snp);
  const files = {
    'cloister.img': bootDisk(program),
    'cloister.efi': program,
    vmlinuz: kernel,
    initrd,
    cmdline: commandLine,
  };
  mkdirSync(out, { recursive: true });
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(out, name), bytes);
  const sha256 = sha256Hex(files['cloister.img']);
  const sources = debs.sort().map((name) => [name, sha256Hex(readFileSync(join(packages, name)))]);
  const description = { ...measured, sha256, packages: Object.fromEntries(sources) };
  writeFileSync(join(out, 'image.json'), `${JSON.stringify(description, null, 2)}\n`);
  return [`Made ${join(out, 'cloister.img')}`, `SHA-256   ${sha256}`, ...describeImage(measured)];
}

const command = new Command('npm run image --')
  .argument('<folder>', 'where the image goes')
  .option('--server', 'build the small image that only runs a server (default: the full image, which hospitals need)')
  .option('--packages <dir>', 'the Debian packages of an earlier build (default: downloads them into FOLDER/packages)');
for (const [flag, description] of snpFlags) command.option(flag, description);
const [out = ''] = command.parse().args;
const work = mkdtempSync(join(tmpdir(), 'cloister-image-'));
try {
  process.stdout.write(`${(await buildImage(out, command.opts(), work)).join('\n')}\n`);
} catch (error) {
  if (!(error instanceof Failure)) throw error;
  process.stderr.write(`error: ${error.message}\n`);
  process.exitCode = 2;
} finally {
  rmSync(work, { recursive: true, force: true });
}
