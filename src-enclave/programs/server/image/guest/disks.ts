// Finds the study, state, home and pad disks. The names of SCSI and NVMe disks can change from one boot to the next, so a disk can also be
// recognised by its content. If several disks match, none is chosen.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Failure, hasCode } from '../../../../common/base/failure.ts';
import { sealedPadSuffix } from '../../../../security/channel/sealed-pad.ts';
import { machineFileName } from './machine-file.ts';
import { hasHeader, isBlank } from './state-header.ts';
import { readAt } from '../../../../common/base/read-at.ts';
import { listArchive } from '../../../../common/base/tar-archive.ts';

export const sectorBytes = 512;
/** Drivers detect their disks in the background, and a RAID controller can take most of a minute. */
const waitSeconds = 60;

export const diskBytes = (disk: string): number =>
  Number(readFileSync(`/sys/block/${basename(disk)}/size`, 'utf8')) * sectorBytes;

/** Lists the paths of the machine's disks, and waits one second. */
export type Disks = { readonly list: () => readonly string[]; readonly wait: () => Promise<void> };

export const attachedDisks: Disks = {
  list: () =>
    readdirSync('/sys/block')
      .filter((name) => /^([sv]d[a-z]+|nvme\d+n\d+)$/.test(name))
      .map((name) => `/dev/${name}`)
      .filter((disk) => existsSync(disk) && diskBytes(disk) > 0),
  wait: () => pause(1000),
};

type Test = (disk: string, waitedSeconds: number) => boolean;

/** An unreadable disk, such as the standby path to a SAN, matches nothing. */
function matches(test: Test, disk: string, waitedSeconds: number): boolean {
  try {
    return test(disk, waitedSeconds);
  } catch (error) {
    if (hasCode(error, 'EIO', 'ENXIO', 'ENOMEDIUM')) return false;
    throw error;
  }
}

/**
 * Waits for the only disk that passes a test. Earlier tests take precedence.
 * @throws Failure option-invalid.
 */
async function findDisk(disks: Disks, role: string, description: string, ...tests: readonly Test[]): Promise<string> {
  const namesOf = (paths: readonly string[]): string => paths.map((path) => basename(path)).join(', ') || 'none';
  for (let waited = 0; waited <= waitSeconds; waited++) {
    const attached = disks.list();
    for (const test of tests) {
      const [disk, ...others] = attached.filter((candidate) => matches(test, candidate, waited));
      if (disk === undefined) continue;
      if (others.length === 0) return disk;
      throw new Failure(
        'option-invalid',
        `Several disks could be the ${role} disk: ${namesOf([disk, ...others])}. Attach only one of them.`,
      );
    }
    await disks.wait();
  }
  throw new Failure(
    'option-invalid',
    `No attached disk is ${description} (disks found: ${namesOf(disks.list())}). Attach the ${role} disk.`,
  );
}

const findNamed = (disks: Disks, role: string, name: string): Promise<string> =>
  findDisk(disks, role, `named ${name}`, (disk) => basename(disk) === name);

export const findStudyDisk = (disks: Disks): Promise<string> =>
  findDisk(disks, 'study', `a tar archive that contains ${machineFileName}`, (disk) =>
    listArchive(disk).some(({ name }) => name === machineFileName),
  );

/** Returns the attached disks that hold a sealed pad book. @param name A disk's name, or `auto` for all. */
export function padDisks(disks: Disks, name: string): readonly string[] {
  const hasBook = (disk: string): boolean => {
    try {
      return listArchive(disk).some((entry) => entry.name.endsWith(sealedPadSuffix));
    } catch {
      // A damaged disk must not stop a running study. The server reports the books that it lacks.
      return false;
    }
  };
  return disks.list().filter((disk) => (name === 'auto' || basename(disk) === name) && hasBook(disk));
}

/** @param name A disk's name, or `auto` for the disk that already holds a state, and otherwise the blank one. */
export function findStateDisk(disks: Disks, name: string): Promise<string> {
  if (name !== 'auto') return findNamed(disks, 'state', name);
  // A blank disk is chosen only when the wait ends, so that an existing state disk takes precedence however late it is detected.
  const isNew: Test = (disk, waitedSeconds) => waitedSeconds === waitSeconds && isBlank(disk);
  return findDisk(disks, 'state', 'blank or a Cloister state disk', hasHeader, isNew);
}

/** @param name A disk's name, or `auto` for the disk with ext4's magic number (Linux, filesystems/ext4/super). */
export function findHomeDisk(disks: Disks, name: string): Promise<string> {
  if (name !== 'auto') return findNamed(disks, 'home', name);
  return findDisk(disks, 'home', 'an ext4 file system', (disk) => readAt(disk, 0x438, 2).equals(Buffer.of(0x53, 0xef)));
}
