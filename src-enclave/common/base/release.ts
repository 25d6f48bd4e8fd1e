// Identifies this Cloister release by its version and a digest of its files. A checkout or an installed package hashes the files that it
// runs from, whereas a bundle has no sources and gets the digest from its build. All three give the same digest for the same sources.

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assetPath, productVersion } from './assets.ts';
import { sha256Hex } from './digest.ts';

export type Release = { readonly version: string; readonly digest: string };

/** Defined by build/configs.ts. */
declare const bundledReleaseDigest: string | undefined;

/** The folders that the digest covers: what runs with access to records or on a server. package.json adds the dependency versions. */
const releaseFolders = ['assets', 'src-enclave'];
/** Matches the files that file managers and Python leave behind, which the digest ignores. */
const ignoredFileNames = /^\.|^(__pycache__|Thumbs\.db|desktop\.ini)$/;

function filesUnder(root: string, folder: string): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !ignoredFileNames.test(name))
    .flatMap((entry) =>
      entry.isDirectory() ? filesUnder(root, `${folder}/${entry.name}`) : `${folder}/${entry.name}`,
    );
}

/** Returns the SHA-256 of the lines that `sha256sum` would print for the release's files, sorted by path. */
export function releaseDigestOf(root: string): string {
  const paths = ['package.json', ...releaseFolders.flatMap((folder) => filesUnder(root, folder))].sort();
  return sha256Hex(paths.map((path) => `${sha256Hex(readFileSync(join(root, path)))}  ${path}\n`).join(''));
}

/** Returns this release's version and digest. When run from sources it reads about 25 MB, so call it only once. */
export function ownRelease(): Release {
  const digest =
    typeof bundledReleaseDigest === 'string' ? bundledReleaseDigest : releaseDigestOf(dirname(assetPath()));
  return { version: productVersion(), digest };
}
