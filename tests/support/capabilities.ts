// What this system lets a test do. Each capability is tried out, because it also depends on the user's rights and on the file system.

import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, lstatSync, mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Runs a check with an empty folder and a free path in it. A check that throws has failed. */
function holds(check: (folder: string, path: string) => boolean): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'cloister-capability-'));
  try {
    return check(folder, join(folder, 'entry'));
  } catch {
    return false;
  } finally {
    chmodSync(folder, 0o700);
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

function canLink(type: 'file' | 'junction'): boolean {
  return holds((folder, path) => {
    symlinkSync(join(folder, 'target'), path, type);
    // Wine reports success without creating a link.
    return lstatSync(path).isSymbolicLink();
  });
}

/** Windows allows symbolic links only with administrator rights or in Developer Mode. */
export const canLinkFiles = canLink('file');

/** Every user of Windows can link to a folder with the type `junction`, which other systems ignore. Wine has no junctions. */
export const canLinkFolders = canLink('junction');

/** Windows has access control lists instead of POSIX modes. */
export const hasFileModes = holds((folder) => (statSync(folder).mode & 0o777) === 0o700);

/** A mode stops neither root nor a user of Windows. */
export const areModesEnforced = !holds((folder, path) => {
  chmodSync(folder, 0o500);
  writeFileSync(path, '');
  return true;
});

/** Windows forbids quotes, control characters and several other characters in names. */
export function canNameFile(name: string): boolean {
  return holds((folder) => {
    writeFileSync(join(folder, name), '');
    return true;
  });
}

/** A system with this shell also starts a script with `#!` as a program, and has `mkfifo`. */
export const hasPosixShell = existsSync('/bin/sh');

/** The `tar` of macOS and Windows lacks GNU's options, and that of Git for Windows takes a drive letter for a host. */
export function hasGnuTar(): boolean {
  return hasPosixShell && String(spawnSync('tar', ['--version']).stdout).includes('GNU tar');
}

export const hasProcFolder = existsSync('/proc/self/fd');
