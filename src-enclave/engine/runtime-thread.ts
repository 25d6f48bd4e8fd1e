// A thread that computes in ONNX Runtime. Node ends a thread wherever it is, and one that is inside the runtime then takes the whole
// process with it. So the thread says whether it is inside, and whoever ends it waits until it is not: also when the process ends.

import { Worker, workerData } from 'node:worker_threads';
import { sourceOptions } from '../base/source-program.ts';

/** Where a thread is. It begins inside: it loads the runtime. */
const [inside, outside, keptOut] = [0, 1, 2];
/** A thread that died inside says nothing any more. */
const longestMs = 60_000;

const places = new Set<Int32Array>();
process.on('exit', () => places.forEach(keepOut));

function keepOut(place: Int32Array): void {
  while (Atomics.compareExchange(place, 0, outside, keptOut) === inside)
    if (Atomics.wait(place, 0, inside, longestMs) === 'timed-out') return;
}

export type RuntimeThread = { readonly worker: Worker; readonly end: () => Promise<void> };

/** @param options For the thread, as its `workerData`. */
export function startRuntimeThread(file: URL, name: string, options: object): RuntimeThread {
  const place = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(file, {
    workerData: { ...options, place },
    name,
    execArgv: [...sourceOptions],
    // It makes few objects, and V8 would keep 48 MB for new ones.
    resourceLimits: { maxYoungGenerationSizeMb: 12 },
  });
  places.add(place);
  // One that could not load the runtime never left it.
  for (const event of ['error', 'exit']) worker.on(event, () => places.delete(place));
  return {
    worker,
    end: async () => {
      if (places.has(place)) keepOut(place);
      await worker.terminate();
    },
  };
}

/** For the thread, once the runtime is loaded. */
export function leaveRuntime(): void {
  const { place }: { readonly place: Int32Array } = workerData;
  Atomics.store(place, 0, outside);
  Atomics.notify(place, 0);
}

/** For the thread, around whatever calls the runtime: one after the other. */
export async function inRuntime<Result>(work: () => Promise<Result>): Promise<Result> {
  const { place }: { readonly place: Int32Array } = workerData;
  // Kept out, it waits here for its end.
  if (Atomics.compareExchange(place, 0, outside, inside) === keptOut) Atomics.wait(place, 0, keptOut);
  try {
    return await work();
  } finally {
    leaveRuntime();
  }
}
