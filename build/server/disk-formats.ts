// Writes a raw disk, or a study folder, in the format that a platform imports (docs/server.md#import-the-disks-on-your-platform). The
// content is only padded with zeros, so the image has the same measurement in every format. qemu-img gives each VHD, VHDX and VMDK file a
// new random identifier.

import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { asError, Failure, hasCode, orFail } from '../../src-enclave/common/base/failure.ts';
import {
  machineFileName,
  readMachineFile,
  studyFileOf,
} from '../../src-enclave/programs/server/image/guest/machine-file.ts';
import { blankMark } from '../../src-enclave/programs/server/image/guest/state-header.ts';
import { listArchive } from '../../src-enclave/common/base/tar-archive.ts';
import { roundUp } from '../../src-enclave/programs/server/image/pe.ts';

const [mebibyte, gibibyte] = [2 ** 20, 2 ** 30];
/** Google requires this name inside its archive. */
const raw = 'disk.raw';
const fixedTarFlags = ['--sort=name', '--mtime=@0', '--owner=0', '--group=0', '--numeric-owner', '--mode=u=rwX,go='];

/** The disk's size is a multiple of `unitBytes`. `command` converts `raw` to the file `out`. */
type Format = { readonly unitBytes: number; readonly command: ((out: string) => readonly string[]) | null };

const qemuImg =
  (...flags: readonly string[]): Format['command'] =>
  (out) => ['qemu-img', 'convert', '-f', 'raw', '-O', ...flags, raw, out];

const formats: Readonly<Record<string, Format>> = {
  '.img': { unitBytes: mebibyte, command: null },
  // Azure requires a fixed VHD of whole MiB, and at least 20 of them ("Prepare Linux for imaging in Azure"). Without force_size,
  // qemu-img rounds the size to a disk geometry.
  '.vhd': { unitBytes: gibibyte, command: qemuImg('vpc', '-o', 'subformat=fixed,force_size=on') },
  '.vhdx': { unitBytes: mebibyte, command: qemuImg('vhdx', '-o', 'subformat=dynamic') },
  // vSphere imports only this subformat (govmomi, vmdk/import.go).
  '.vmdk': { unitBytes: mebibyte, command: qemuImg('vmdk', '-o', 'subformat=streamOptimized,adapter_type=lsilogic') },
  '.qcow2': { unitBytes: mebibyte, command: qemuImg('qcow2') },
  // Google requires whole GiB in an oldgnu archive (Compute Engine, "Manually import boot disks").
  '.tar.gz': {
    unitBytes: gibibyte,
    command: (out) => ['tar', '--format=oldgnu', ...fixedTarFlags, '--sparse', '-czf', out, raw],
  },
};

export const diskExtensions = Object.keys(formats);

function run([program = '', ...args]: readonly string[], cwd: string): void {
  try {
    execFileSync(program, args, { cwd, stdio: 'pipe' });
  } catch (error) {
    const message = hasCode(error, 'ENOENT')
      ? `${program} is not installed. On Debian, install the packages qemu-utils and tar.`
      : asError(error).message.trim();
    throw new Failure('option-invalid', message, { cause: error });
  }
}

/** Packs a study folder, and checks it as the image will, because an import takes much longer than this check. */
function packStudy(folder: string, work: string): void {
  const bytes = orFail('option-invalid', `${folder} does not contain ${machineFileName}.`, () =>
    readFileSync(join(folder, machineFileName)),
  );
  const machine = readMachineFile(bytes);
  const flags = ['--format=ustar', '--dereference', '--hard-dereference', ...fixedTarFlags];
  run(['tar', ...flags, '-cf', raw, '-C', resolve(folder), '.'], work);
  const packed = new Set(listArchive(join(work, raw)).map(({ name }) => name));
  const named = [
    studyFileOf(machine),
    ...(machine.collateral ?? []),
    ...('join' in machine ? [machine.passphraseFile] : []),
  ];
  const missing = named.find((name) => !packed.has(name));
  if (missing !== undefined)
    throw new Failure('option-invalid', `${machineFileName} names ${missing}, but ${folder} does not contain it.`);
}

const refuse = (message: string): Failure => new Failure('option-invalid', message);

/**
 * @param source A raw disk, or a folder with machine.json.
 * @param target A new file, whose extension selects the format.
 * @throws Failure option-invalid.
 */
export function writeDisk(source: string, target: string): void {
  if (!existsSync(source)) throw refuse(`${source} does not exist.`);
  const isFolder = statSync(source).isDirectory();
  if (!isFolder && !source.endsWith('.img'))
    throw refuse(`${source} is neither a study folder nor a raw disk that ends in .img.`);
  if (isFolder && join(dirname(resolve(target)), '/').startsWith(join(resolve(source), '/')))
    throw refuse(`The disk must be written outside ${source}.`);
  writeInFormat(target, (disk) => (isFolder ? packStudy(source, dirname(disk)) : copyFileSync(source, disk)));
}

/** Writes a disk of 1 GiB that the image accepts as blank. The platform may enlarge it. @throws Failure option-invalid. */
export function writeStateDisk(target: string): void {
  writeInFormat(target, (disk) => {
    writeFileSync(disk, blankMark);
    truncateSync(disk, gibibyte);
  });
}

function writeInFormat(target: string, writeRaw: (disk: string) => void): void {
  const [, format] = Object.entries(formats).find(([extension]) => target.endsWith(extension)) ?? [];
  if (format === undefined) throw refuse(`The name of the disk must end in one of ${diskExtensions.join(', ')}.`);
  if (existsSync(target)) throw refuse(`${target} already exists. Remove it, or choose another name.`);
  const targetFolder = dirname(resolve(target));
  const work = orFail('option-invalid', `${dirname(target)} is not a folder that you can write to.`, () =>
    mkdtempSync(join(targetFolder, '.disk-')),
  );
  try {
    const disk = join(work, raw);
    writeRaw(disk);
    // A hospital's disks hold its passphrase and its records.
    chmodSync(disk, 0o600);
    truncateSync(disk, roundUp(statSync(disk).size, format.unitBytes));
    const out = `./${format.command === null ? raw : basename(target)}`;
    if (format.command !== null) run(format.command(out), work);
    chmodSync(join(work, out), 0o600);
    renameSync(join(work, out), target);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
