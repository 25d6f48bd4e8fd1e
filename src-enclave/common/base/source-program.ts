// Helpers for starting Cloister's own processes and worker threads. The TypeScript sources need a loader, and built bundles need none.

import { setFlagsFromString } from 'node:v8';

export const slowGrowth = '--heap-growing-percent=30';

/** The Node options that must precede the name of a TypeScript source file. */
export const sourceOptions: readonly string[] = import.meta.url.endsWith('.ts')
  ? [`--import=${new URL('../../../bin/strip-types.js', import.meta.url).href}`]
  : [];

/**
 * Node options for processes that run alongside several others. They shrink V8's young generation from up to 48 MB to 12 MB, which saves
 * 280 MB in total with four hospitals, and limit the growth of the old generation. Its initial size holds the program's own code, so
 * that loading needs no full collection.
 */
export const smallHeap: readonly string[] = ['--max-semi-space-size=2', '--initial-old-space-size=64', slowGrowth];

/**
 * Limits heap growth in a process that is already running. V8 would otherwise let the young generation reach 128 MB, and let garbage grow
 * to several times the live data.
 */
export function keepHeapFlat(): void {
  setFlagsFromString('--semi-space-growth-factor=1');
  setFlagsFromString(slowGrowth);
}

const compiledFolder = process.env['NODE_COMPILE_CACHE'];

/** Passes Node's compile cache on to a child process that inherits no other environment, which halves its start-up time. */
export const sourceEnvironment: Readonly<Record<string, string>> =
  compiledFolder === undefined ? {} : { NODE_COMPILE_CACHE: compiledFolder };

/**
 * Returns the URL of a process or worker entry point: `source` when running from sources, or the bundle `built` next to the calling module
 * after a build.
 * @param from `import.meta.url` of the module that starts the process or worker.
 */
export const ownModule = (from: string, source: string, built: string): URL =>
  new URL(from.endsWith('.ts') ? source : `./${built}.js`, from);
