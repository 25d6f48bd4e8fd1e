// Finds the bundled command line (build/command.ts), which starts faster than the sources. It is used only if it was built from exactly the
// sources beside it. They are compared by content, because npm changes the times of the files that it packs.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const installation = dirname(dirname(fileURLToPath(import.meta.url)));
export const bundleFolderName = 'dist-cli';
export const digestFileName = 'sources.sha256';

/**
 * Returns a digest of the sources, and of package.json, which pins the bundled packages.
 * @param {string} root
 */
export function digestOfSources(root) {
  const sources = readdirSync(join(root, 'src-enclave'), { recursive: true, withFileTypes: true })
    .filter(({ name }) => name.endsWith('.ts'))
    .map(({ parentPath, name }) => `${parentPath.slice(root.length).replaceAll('\\', '/')}/${name}`);
  const hash = createHash('sha256');
  for (const path of ['/package.json', ...sources].sort()) hash.update(`\0${path}\0`).update(readFileSync(root + path));
  return hash.digest('hex');
}

/**
 * Returns the path of the bundle's entry point, or null if there is no bundle or it is out of date.
 * @param {string} root
 */
export function currentBundle(root) {
  const digestFile = join(root, bundleFolderName, digestFileName);
  const isCurrent = existsSync(digestFile) && readFileSync(digestFile, 'utf8') === digestOfSources(root);
  return isCurrent ? join(root, bundleFolderName, 'cloister.js') : null;
}
