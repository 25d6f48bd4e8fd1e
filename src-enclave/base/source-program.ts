// How a process or a thread of ours is started from its source. Node strips types by itself, but not under node_modules,
// where an installed Cloister lies; what the build made needs nothing.

import { setFlagsFromString } from 'node:v8';

const isInstalledSource = import.meta.url.includes('/node_modules/') && import.meta.url.endsWith('.ts');

/** What Node has to be told before the name of a source file. */
export const sourceOptions: readonly string[] = isInstalledSource
  ? [`--import=${new URL('../../bin/strip-types.js', import.meta.url).href}`]
  : [];

/**
 * For processes that live beside several others: V8 keeps up to 48 MB for new objects, which this makes 12. Four hospitals then need
 * 280 MB less together.
 */
export const smallYoungHeap = '--max-semi-space-size=2';

/** The like for a process that runs already: its room for new objects, which would grow to 128 MB, stays as it is. */
export function keepYoungHeapSmall(): void {
  setFlagsFromString('--semi-space-growth-factor=1');
}

/** For a process that streams for hours and keeps nothing: V8 would let garbage grow to several times what is alive. */
export function keepHeapFlat(): void {
  keepYoungHeapSmall();
  setFlagsFromString('--heap-growing-percent=30');
}

const compiledFolder = process.env['NODE_COMPILE_CACHE'];

/** Where Node keeps what it compiled of our sources: with it, a process that is given no environment of ours starts in half the time. */
export const sourceEnvironment: Readonly<Record<string, string>> =
  compiledFolder === undefined ? {} : { NODE_COMPILE_CACHE: compiledFolder };

/**
 * A program or thread of ours, from the module that starts it: where the source lies, or, once built, beside it under its own name.
 * @param from `import.meta.url` of that module.
 */
export const ownModule = (from: string, source: string, built: string): URL =>
  new URL(from.endsWith('.ts') ? source : `./${built}.js`, from);
