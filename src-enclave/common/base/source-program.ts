// Helpers for starting Cloister's own processes and worker threads. The TypeScript sources need a loader, and built bundles need none.

import { getHeapStatistics, setFlagsFromString } from 'node:v8';

const slowGrowthPercent = 30;
export const slowGrowth = `--heap-growing-percent=${slowGrowthPercent}`;

/**
 * Frees short-lived buffers in minor collections. A synchronous step allocates tens of megabytes in buffers, but few objects. V8 collects the
 * young generation for its buffers only when they reach twice this capacity (`Heap::AllocateExternalBackingStore` in src/heap/heap.cc).
 * With the default of 32 MB, a heap that may grow only slowly gets a full collection in every step instead. Node 26 refuses to start
 * with this option, so it is limited to the V8 of Node 24.
 */
const earlyBufferCollection = process.versions.v8.startsWith('13.') ? ['--scavenger-max-new-space-capacity-mb=1'] : [];

/** The Node options that must precede the name of a TypeScript source file. */
export const sourceOptions: readonly string[] = import.meta.url.endsWith('.ts')
  ? [`--import=${new URL('../../../bin/strip-types.js', import.meta.url).href}`]
  : [];

/**
 * Node options for processes that run alongside several others. They shrink V8's young generation from up to 48 MB to 12 MB, which saves
 * 280 MB in total with four hospitals, and limit the growth of the old generation. Its initial size holds the program's own code, so
 * that loading needs no full collection.
 */
export const smallHeap: readonly string[] = [
  '--max-semi-space-size=2',
  '--initial-old-space-size=64',
  slowGrowth,
  ...earlyBufferCollection,
];

/**
 * Limits heap growth in a process that is already running. V8 would otherwise let the young generation reach 128 MB, and let garbage grow
 * to several times the live data.
 */
export function keepHeapFlat(): void {
  setFlagsFromString('--semi-space-growth-factor=1');
  setFlagsFromString(slowGrowth);
}

/** Buffers that wait for the engine outlive minor collections, and count towards the growth of the heap. */
const waitingBufferBytes = 48 << 20;

/** Makes full collections rarer in a process with a flat heap that relays the steps of other processes. Call it once the rows are loaded. */
export function leaveRoomForBuffers(): void {
  const percent = Math.round((100 * waitingBufferBytes) / getHeapStatistics().used_heap_size);
  setFlagsFromString(`--heap-growing-percent=${Math.max(slowGrowthPercent, percent)}`);
  for (const option of earlyBufferCollection) setFlagsFromString(option);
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
