// Uses Landlock to permanently restrict this process and its children to a given set of files. The structure layouts, access rights and ABI
// versions follow landlock(7) and linux/landlock.h.

import { closeSync, fstatSync, openSync } from 'node:fs';
import { onEveryPoolThread } from './pool-threads.ts';
import { fixedMemory, type Libc } from './libc.ts';

/** The paths that stay accessible, each with everything beneath it. Paths that do not exist are skipped. */
export type Places = {
  readonly reads?: readonly string[];
  readonly own?: readonly string[];
  /** Folders in which the process may create and replace files, but not read them. */
  readonly writableFolders?: readonly string[];
  /** Folders in which the process may write to files that exist, but not create or remove any. */
  readonly overwrites?: readonly string[];
  /** Folders in which the process may remove empty folders. */
  readonly tidies?: readonly string[];
  /** Folders that the process may list, without reading any file. */
  readonly lists?: readonly string[];
};

const right = {
  execute: 1 << 0,
  writeFile: 1 << 1,
  readFile: 1 << 2,
  readFolder: 1 << 3,
  removeFolder: 1 << 4,
  removeFile: 1 << 5,
  makeFolder: 1 << 7,
  makeFile: 1 << 8,
  makeSocket: 1 << 9,
  move: 1 << 13,
  truncate: 1 << 14,
} as const;
const ofFiles = right.execute | right.writeFile | right.readFile | right.truncate;
const adding = right.writeFile | right.truncate | right.makeFile | right.removeFile | right.move | right.readFolder;
/**
 * The Landlock access rights for each list of paths in `Places`. No list allows creating symbolic links or devices, and no list allows both
 * writing and executing.
 */
const rightsOf: Readonly<Record<keyof Places, number>> = {
  reads: right.readFile | right.readFolder | right.execute,
  own: adding | right.readFile | right.makeFolder | right.removeFolder | right.makeSocket,
  writableFolders: adding,
  overwrites: right.writeFile | right.truncate,
  tidies: right.removeFolder,
  lists: right.readFolder,
};
const [asksVersion, pathBeneath, onAllThreads, pathOnly] = [1, 1, 1 << 3, 0o10_000_000];

/** Returns the kernel's Landlock ABI version. @throws if the kernel has no Landlock. */
export const landlockVersion = ({ call }: Libc): number => call('landlock_create_ruleset', 0, 0, asksVersion);

/**
 * Applies the restriction. Call it after `closeNetwork`, which sets no_new_privs on all threads.
 * @throws if the kernel cannot apply it.
 */
export async function closeFiles(libc: Libc, places: Places, version = landlockVersion(libc)): Promise<void> {
  // Landlock version 1 forbids moving a file to another folder, even between the process's own folders.
  if (version < 2) throw new RangeError('the kernel’s Landlock version is too old');
  const known = (version < 3 ? right.truncate : 2 * right.truncate) - 1;
  const attributes = fixedMemory(12);
  attributes.writeUInt32LE(known);
  const rules = libc.call('landlock_create_ruleset', attributes, 8);
  try {
    for (const kind of ['reads', 'own', 'writableFolders', 'overwrites', 'tidies', 'lists'] as const)
      for (const path of places[kind] ?? []) {
        // The descriptor is never closed. A rule belongs to an inode, and 9p, through which WSL2 mounts /mnt/c, creates a new inode at each
        // look-up unless the path is held open (landlock-lsm/linux#45).
        const place = openOrNull(path);
        if (place === null) continue;
        const rights = rightsOf[kind] & known & (fstatSync(place).isDirectory() ? known : ofFiles);
        attributes.writeUInt32LE(rights);
        attributes.writeInt32LE(place, 8);
        try {
          libc.call('landlock_add_rule', rules, pathBeneath, attributes);
        } catch {
          // A pipe accepts no rule and needs none. Any other path whose rule fails stays inaccessible.
        }
      }
    if (version < 8)
      await onEveryPoolThread(libc, async () => {
        if ((await libc.callInPool('landlock_restrict_self', rules)) < 0)
          throw new RangeError('Landlock could not be applied to a thread');
      });
    libc.call('landlock_restrict_self', rules, version < 8 ? 0 : onAllThreads);
  } finally {
    closeSync(rules);
  }
}

function openOrNull(path: string): number | null {
  try {
    return openSync(path, pathOnly);
  } catch {
    return null;
  }
}
