// Lists the regular files in a folder and its subfolders, in a fixed order. Links are not followed. A link that leads out of the folder is
// refused, so that a crafted folder cannot make a data steward import files from elsewhere.

import { readdir, realpath } from 'node:fs/promises';
import { basename, join, relative, sep } from 'node:path';

import { hasCode } from '../../common/base/failure.ts';
import { maximumFolderDepth, maximumFolderEntries } from './limits.ts';
import { asSourceFailure, invalid } from './source-failure.ts';
import { isInside } from './source-file.ts';

export type FolderListing = {
  /** The folder's real path. */
  readonly root: string;
  /** Relative paths with forward slashes, sorted by UTF-16 code unit. */
  readonly files: readonly string[];
  readonly linksLeftOut: number;
};

/**
 * Lists a folder. `root` must be a real path.
 * @throws Failure no-permission, data-invalid.
 */
export async function listFolder(root: string): Promise<FolderListing> {
  const files: string[] = [];
  let linksLeftOut = 0;
  let entries = 0;
  const walk = async (folder: string, depth: number): Promise<void> => {
    if (depth > maximumFolderDepth) throw invalid('folderTooDeep', { name: basename(root), limit: maximumFolderDepth });
    const found = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
      throw asSourceFailure(error, basename(folder));
    });
    entries += found.length;
    if (entries > maximumFolderEntries)
      throw invalid('tooManyFiles', { name: basename(root), limit: maximumFolderEntries });
    for (const entry of found) {
      // Skips hidden files, and the helper files of office programs and operating systems.
      if (/^(?:\.|~\$|thumbs\.db$|desktop\.ini$)/i.test(entry.name)) continue;
      const path = join(folder, entry.name);
      if (entry.isSymbolicLink()) {
        await checkLink(root, path);
        linksLeftOut++;
      } else if (entry.isDirectory()) await walk(path, depth + 1);
      else if (entry.isFile()) files.push(relative(root, path).replaceAll(sep, '/'));
    }
  };
  await walk(root, 0);
  return { root, files: files.sort((left, right) => (left < right ? -1 : 1)), linksLeftOut };
}

async function checkLink(root: string, path: string): Promise<void> {
  try {
    if (isInside(root, await realpath(path))) return;
  } catch (error) {
    if (hasCode(error, 'ENOENT', 'ENOTDIR')) return;
    if (hasCode(error, 'ELOOP')) throw invalid('folderLinkLoop', { name: basename(root) });
    throw asSourceFailure(error, basename(path));
  }
  throw invalid('folderLinkOutside', { name: basename(root) });
}
