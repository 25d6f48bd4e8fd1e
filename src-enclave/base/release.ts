// Which Cloister this is: its version, and a digest of its own files. A checkout and an installed package hash the files that they
// run from; a bundle, which has no sources, is told by its build what it was made of. All three agree for the same sources.

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assetPath, productVersion } from './assets.ts';
import { sha256Hex } from './digest.ts';

export type Release = { readonly version: string; readonly digest: string };

/** Defined by build/configs.ts. */
declare const bundledReleaseDigest: string | undefined;

/** What runs beside records or in a server, and the versions of the packages that it needs. */
const releaseFolders = ['assets', 'src-enclave'];
/** What file managers and Python leave in folders. */
const litter = /^\.|^(__pycache__|Thumbs\.db|desktop\.ini)$/;

function filesUnder(root: string, folder: string): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !litter.test(name))
    .flatMap((entry) =>
      entry.isDirectory() ? filesUnder(root, `${folder}/${entry.name}`) : `${folder}/${entry.name}`,
    );
}

/** SHA-256 of the lines that `sha256sum` prints for the files, sorted by path. */
export function releaseDigestOf(root: string): string {
  const paths = ['package.json', ...releaseFolders.flatMap((folder) => filesUnder(root, folder))].sort();
  return sha256Hex(paths.map((path) => `${sha256Hex(readFileSync(join(root, path)))}  ${path}\n`).join(''));
}

/** Reads some 25 MB where it runs from sources: ask once. */
export function ownRelease(): Release {
  const digest =
    typeof bundledReleaseDigest === 'string' ? bundledReleaseDigest : releaseDigestOf(dirname(assetPath()));
  return { version: productVersion(), digest };
}
