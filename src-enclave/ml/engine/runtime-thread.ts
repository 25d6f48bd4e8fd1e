// Starts and safely stops a worker thread that uses ONNX Runtime. Terminating a thread while it is inside the runtime crashes the whole
// process. The thread therefore publishes whether it is inside, and both termination and process exit wait until it has left.

import { Worker, workerData } from 'node:worker_threads';
import { sourceOptions } from '../../common/base/source-program.ts';

/** The states of a thread. It starts as `inside`, because it first loads the runtime. */
const [inside, outside, keptOut] = [0, 1, 2];
/** The longest time to wait for a thread to leave the runtime. One that died inside will never signal. */
const maxWaitMs = 60_000;

const threadStates = new Set<Int32Array>();
process.on('exit', () => threadStates.forEach(keepOut));

function keepOut(place: Int32Array): void {
  while (Atomics.compareExchange(place, 0, outside, keptOut) === inside)
    if (Atomics.wait(place, 0, inside, maxWaitMs) === 'timed-out') return;
}

export type RuntimeThread = { readonly worker: Worker; readonly end: () => Promise<void> };

/** @param options Passed to the thread as its `workerData`. */
export function startRuntimeThread(file: URL, name: string, options: object): RuntimeThread {
  const place = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(file, {
    workerData: { ...options, place },
    name,
    execArgv: [...sourceOptions],
    // The thread creates few objects, and V8 would otherwise reserve 48 MB for the young generation.
    resourceLimits: { maxYoungGenerationSizeMb: 12 },
  });
  threadStates.add(place);
  // A thread that failed to load the runtime still counts as inside, so stop waiting for it.
  for (const event of ['error', 'exit']) worker.on(event, () => threadStates.delete(place));
  return {
    worker,
    end: async () => {
      if (threadStates.has(place)) keepOut(place);
      await worker.terminate();
    },
  };
}

/** Marks the thread as outside the runtime. The worker calls this once the runtime has loaded. */
export function leaveRuntime(): void {
  const { place }: { readonly place: Int32Array } = workerData;
  Atomics.store(place, 0, outside);
  Atomics.notify(place, 0);
}

/** The worker wraps every call into the runtime in this function. Calls must not overlap. */
export async function inRuntime<Result>(work: () => Promise<Result>): Promise<Result> {
  const { place }: { readonly place: Int32Array } = workerData;
  // If the thread is being shut down, it blocks here until it is terminated.
  if (Atomics.compareExchange(place, 0, outside, inside) === keptOut) Atomics.wait(place, 0, keptOut);
  try {
    return await work();
  } finally {
    leaveRuntime();
  }
}
