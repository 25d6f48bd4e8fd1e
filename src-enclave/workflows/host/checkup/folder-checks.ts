// Checks the folder that holds Cloister's persistent state: free space, write access, who can read its keys, and whether another Cloister
// is using it. The checks briefly create a probe file and take the lock, but do not create a missing folder.

import { randomBytes } from 'node:crypto';
import { open, readdir, rm, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { describeBytes, freeDiskBytes } from '../../../common/base/disk-space.ts';
import { Failure } from '../../../common/base/failure.ts';
import { takeFolder } from '../../../common/base/folder-lock.ts';
import { failureMessage } from '../../../common/i18n/failure-messages.ts';
import { type Check, caution, codeOf, failed, fine, makeCheck, notChecked } from './check.ts';
import { diskState, lowDiskBytes } from './machine-facts.ts';

const diskTexts = {
  id: 'disk',
  title: 'Disk',
  why: 'Training saves its progress to disk regularly, and stops if the disk is full.',
} as const;
const folderTexts = {
  id: 'folder',
  title: 'Folder',
  why: 'Cloister saves training progress, approvals and records of sent data in this folder before it continues, so that a restart loses nothing.',
} as const;
const keystoreTexts = {
  id: 'keystore',
  title: 'Key storage',
  why: 'The device key identifies this hospital to the server. Anyone who can read the key can impersonate this hospital.',
} as const;
const secondTexts = {
  id: 'second-program',
  title: 'Other instances',
  why: "Only one instance of Cloister can use a folder at a time, so that instances cannot overwrite each other's files.",
} as const;

async function nearestExistingPath(folder: string): Promise<{ readonly path: string; readonly isItself: boolean }> {
  const wanted = resolve(folder);
  for (let path = wanted; ; path = dirname(path)) {
    try {
      await stat(path);
      return { path, isItself: path === wanted };
    } catch (error) {
      if (codeOf(error) !== 'ENOENT' || path === dirname(path)) throw error;
    }
  }
}

async function diskFinding(folder: string) {
  const freeBytes = await freeDiskBytes(folder);
  const found = `${describeBytes(freeBytes)} is free on the disk that contains ${folder}`;
  const fix = `Please free up space on the disk that contains ${folder}, or enlarge the disk. Cloister needs at least ${describeBytes(lowDiskBytes)}.`;
  switch (diskState(freeBytes)) {
    case 'failed':
      return failed(`Only ${found}, which is too little to save a run.`, fix);
    case 'caution':
      return caution(`Only ${found}.`, fix);
    default:
      return fine(`${found}.`);
  }
}

/** Writes a probe file and syncs it to disk, as a journal would, and then removes it. */
async function writeProbe(folder: string): Promise<void> {
  const path = join(folder, `.cloister-check-${process.pid}-${randomBytes(6).toString('hex')}`);
  const file = await open(path, 'wx', 0o600);
  try {
    await file.writeFile(new Uint8Array(4096));
    await file.sync();
  } finally {
    await file.close();
    await rm(path, { force: true });
  }
}

function describeUnwritable(path: string, code: string) {
  switch (code) {
    case 'ENOSPC':
      return failed(
        `${path} is not writable: the disk is full (${code}).`,
        `Please free at least ${describeBytes(lowDiskBytes)} on the disk that contains ${path}.`,
      );
    case 'EDQUOT':
      return failed(
        `${path} is not writable: this user's disk quota is exceeded (${code}).`,
        `Please raise the disk quota on ${path} for the user who runs Cloister.`,
      );
    case 'EROFS':
      return failed(
        `${path} is not writable: the disk is mounted read-only (${code}).`,
        `Please mount the disk that contains ${path} read-write, or give Cloister a folder on another disk (--state or CLOISTER_HOME).`,
      );
    case 'EACCES':
    case 'EPERM':
      return failed(
        `${path} is not writable: permission was denied (${code}).`,
        `Please give the user who runs Cloister read and write access to ${path}, or give Cloister another folder (--state or CLOISTER_HOME).`,
      );
    default:
      return failed(
        `${path} is not writable (${code}).`,
        `Please check the disk that contains ${path}, or give Cloister a folder on another disk (--state or CLOISTER_HOME).`,
      );
  }
}

async function folderFinding(folder: string, write: (folder: string) => Promise<void>) {
  let place: Awaited<ReturnType<typeof nearestExistingPath>>;
  try {
    place = await nearestExistingPath(folder);
  } catch (error) {
    return describeUnwritable(folder, codeOf(error));
  }
  const { path, isItself } = place;
  if (!(await stat(path)).isDirectory())
    return failed(
      `${path} is a file, not a folder.`,
      'Please give Cloister another folder (--state or CLOISTER_HOME).',
    );
  try {
    await write(path);
  } catch (error) {
    return describeUnwritable(path, codeOf(error));
  }
  return fine(
    isItself
      ? `${path} is writable: a test file was saved to disk.`
      : `${folder} does not exist yet, but can be created: ${path} is writable.`,
  );
}

/** Returns the folder itself and, in a profile, the folders of its studies, each of which has its own lock. */
async function studyFolders(folder: string): Promise<readonly string[]> {
  const studies = join(folder, 'studies');
  const names = await readdir(studies, { withFileTypes: true }).catch(() => []);
  return [folder, ...names.filter((entry) => entry.isDirectory()).map(({ name }) => join(studies, name))];
}

async function exposedKeys(folder: string): Promise<readonly string[]> {
  const exposed: string[] = [];
  for (const each of await studyFolders(folder)) {
    const names = await readdir(each).catch(() => []);
    for (const name of names.filter((one) => one.endsWith('-key.pem'))) {
      const { mode } = await stat(join(each, name));
      if ((mode & 0o077) !== 0) exposed.push(join(each, name));
    }
  }
  return exposed;
}

async function keystoreFinding(folder: string) {
  const isWindows = process.platform === 'win32';
  const [first, ...more] = isWindows ? [] : await exposedKeys(folder);
  if (first !== undefined)
    return failed(
      `${first}${more.length === 0 ? '' : ` and ${more.length} more`} can be read by other users of this computer.`,
      `Please remove other users' access to ${[first, ...more].join(', ')} (chmod 600), and tell the study office that the key may be compromised.`,
    );
  const how = isWindows
    ? "are protected only by the folder's permissions"
    : 'are protected only by file permissions (0600, owner only)';
  return caution(
    `No system keystore is used: the keys are stored as files in the state folder and ${how}. Administrators and anyone with access to the disk or a backup can read them.`,
    "Please encrypt this computer's disk, exclude the Cloister folder from backups that others can read, and limit the number of administrator accounts.",
  );
}

async function secondInstanceFinding(folder: string) {
  if (!(await nearestExistingPath(folder)).isItself) return fine(`${folder} does not exist yet, so it is not in use.`);
  for (const each of await studyFolders(folder)) {
    try {
      // The lock is released immediately. A program that starts in the meantime retries for longer than this takes.
      (await takeFolder(each, failureMessage('dataFolderInUse'))).release();
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      if (error.code !== 'data-folder-in-use')
        return notChecked(`${each} is not writable, so Cloister could not check whether it is in use.`);
      return caution(
        `A running instance of Cloister is using ${each}.`,
        `If this is unintended, close the Cloister window or stop the cloister process that is using ${each} (cloister status shows which) before you start another instance in that folder.`,
      );
    }
  }
  return fine(`No other instance of Cloister is using ${folder}.`);
}

/** @param write Creates a probe file in an existing folder and removes it again. */
export async function checkFolder(folder: string, write = writeProbe): Promise<readonly Check[]> {
  return [
    await makeCheck(diskTexts, () => diskFinding(folder)),
    await makeCheck(folderTexts, () => folderFinding(folder, write)),
    await makeCheck(keystoreTexts, () => keystoreFinding(folder)),
  ];
}

export async function checkSecondProgram(folder: string): Promise<Check> {
  return await makeCheck(secondTexts, () => secondInstanceFinding(folder));
}
