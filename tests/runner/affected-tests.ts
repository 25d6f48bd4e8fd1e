// Finds the tests that a change can affect. Vitest's `--changed` follows only imports, but many of our tests start programs or read
// fixtures and the manual. Here a module depends on every file whose path it has in a string, which includes its imports.

import { posix } from 'node:path';

const isModule = (path: string): boolean => /\.(tsx?|m?js)$/.test(path);
export const isEndToEndTest = (path: string): boolean => /^tests\/.*\.spec\.ts$/.test(path);
const isVitestTest = (path: string): boolean => /^tests\/.*\.test\.ts$/.test(path);

/** Returns the paths that the strings in a module could mean, relative to its folder or to the repository. */
function namedPaths(path: string, source: string): string[] {
  const strings = source.match(/(?<=['"`])[\w./-]+(?=['"`]|\$\{)/g) ?? [];
  return strings
    .flatMap((name) => [posix.join(posix.dirname(path), name), name])
    .map((name) => name.replace(/\/$/, ''));
}

/** Returns what a test depends on without naming it. End-to-end tests run the built app. */
function impliedPaths(path: string): string[] {
  if (isEndToEndTest(path)) return ['package-lock.json', 'playwright.config.ts', 'build/build.ts', 'src-renderer'];
  return isVitestTest(path) ? ['package-lock.json', 'vitest.config.ts', 'tests/support/setup.ts'] : [];
}

function foldersOf(path: string): string[] {
  const folder = posix.dirname(path);
  return folder === '.' ? [] : [folder, ...foldersOf(folder)];
}

export type Change = {
  /** All files of the repository, as Git lists them. */
  readonly files: readonly string[];
  readonly read: (path: string) => string;
  readonly changed: readonly string[];
};

/** @param maxDepth The longest chain of dependencies to follow. With 1, a test must name a changed file itself. */
export function affectedTests({ files, read, changed }: Change, maxDepth = Infinity): string[] {
  const dependants = new Map<string, Set<string>>();
  // The runners' configurations list test files without using them.
  for (const file of files.filter((path) => isModule(path) && !path.endsWith('.config.ts')))
    for (const path of [...namedPaths(file, read(file)), ...impliedPaths(file)])
      dependants.set(path, (dependants.get(path) ?? new Set<string>()).add(file));
  const dependantsOf = (path: string): string[] => [...(dependants.get(path) ?? [])];

  /** The product names its source folders only to locate them, whereas a test that names one reads what is in it. */
  const readersOfFolders = (path: string): string[] =>
    foldersOf(path)
      .flatMap(dependantsOf)
      .filter((reader) => !isModule(path) || isVitestTest(reader) || isEndToEndTest(reader));

  const affected = new Set(changed);
  let next = [...changed.flatMap(dependantsOf), ...changed.flatMap(readersOfFolders)];
  for (let depth = 1; depth <= maxDepth && next.length > 0; depth++) {
    const added = [...new Set(next)].filter((path) => !affected.has(path));
    for (const path of added) affected.add(path);
    next = added.flatMap(dependantsOf);
  }
  return files.filter((path) => affected.has(path) && (isVitestTest(path) || isEndToEndTest(path)));
}
