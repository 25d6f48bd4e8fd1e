// Locates Cloister's own files in a checkout, in the built `dist` folder, and in a packaged app, where the assets lie next to the code
// archive. It searches upwards from this file, so the working directory does not matter.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const marker = join('assets', 'models', 'minilm-med', 'config.json');

function findUpwards(relative: string): string {
  let folder = import.meta.dirname;
  for (;;) {
    const path = join(folder, relative);
    if (existsSync(path)) return path;
    const parent = dirname(folder);
    if (parent === folder) throw new TypeError(`${relative} is missing: the installation is incomplete`);
    folder = parent;
  }
}

/** Returns the path of a file or folder under `assets`. The path is always on the real file system, never inside an archive. */
export function assetPath(...parts: readonly string[]): string {
  return join(dirname(findUpwards(marker)), '../..', ...parts);
}

function readPackageJson(): object {
  const found: unknown = JSON.parse(readFileSync(findUpwards('package.json'), 'utf8'));
  if (typeof found === 'object' && found !== null) return found;
  throw new TypeError('package.json is not a JSON object');
}

export function productVersion(): string {
  const found = readPackageJson();
  if ('version' in found) return String(found.version);
  throw new TypeError('package.json has no version');
}

/** Returns the version of a dependency as pinned in package.json, or an empty string if it is not a dependency. */
export function pinnedVersion(packageName: string): string {
  const found = readPackageJson();
  const pins: unknown = 'dependencies' in found ? found.dependencies : null;
  return typeof pins === 'object' && pins !== null ? String(Reflect.get(pins, packageName) ?? '') : '';
}
