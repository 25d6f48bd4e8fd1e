// Runs a job over many items, in chunks. It begins on the calling thread, times the work, and moves it to worker threads if enough is
// left. Results keep the order of the items and sums are exact, so neither depends on the number of threads. Only a few chunks for each
// thread are in memory at a time.
//
// Workers start according to the measured time instead of the number of rows, because a row can take from microseconds to seconds.

import { setImmediate as turn } from 'node:timers/promises';
import { expectDefined } from '../expect.ts';
import { throwIfCancelled } from '../failure.ts';
import { doChunk, type ChunkAnswer, type IntegerSums, type Job, type OpenJob } from './job.ts';
import { workerPool, type RowWorker } from './worker-pool.ts';

export type JobControls = {
  readonly signal?: AbortSignal | undefined;
  readonly onHeartbeat?: (() => void) | undefined;
};

type Items<Item, Input> = JobControls & {
  readonly items: readonly Item[] | AsyncIterable<Item>;
  /** Returns the part of an item that the job needs. */
  readonly inputOf: (item: Item, index: number) => Input;
};

const [chunkMs, firstChunk, maxChunk, chunksPerWorker] = [20, 4, 256, 3];
/** Code is slow while it warms up, so the remaining work counts as at most this many times the work that has been done. */
const maxForecast = 4;
/** Whole numbers up to this size are added exactly in float64, with room to spare. */
const maxExact = 2 ** 50;

/** Marks a promise that is awaited later, or never if the job ends early. */
function inBackground<Value>(promise: Promise<Value>): Promise<Value> {
  promise.catch(() => {});
  return promise;
}

export async function* chunksOf<Item>(items: readonly Item[] | AsyncIterable<Item>, size: () => number) {
  if ('length' in items) {
    for (let start = 0; start < items.length;) yield items.slice(start, (start += size()));
    return;
  }
  const chunk: Item[] = [];
  for await (const item of items) if (chunk.push(item) >= size()) yield chunk.splice(0);
  if (chunk.length > 0) yield chunk;
}

/** The workers that take part in one call of a job. */
class Team<Context, Input, Result> {
  readonly #call = workerPool.enter();
  readonly #job: Job<Context, Input, Result>;
  readonly #context: Context;
  readonly #members: { readonly worker: RowWorker; readonly opening: Promise<unknown> }[] = [];
  readonly #ready: RowWorker[] = [];
  #portable: Context | undefined;

  constructor(job: Job<Context, Input, Result>, context: Context) {
    [this.#job, this.#context] = [job, context];
  }

  get size(): number {
    return this.#members.length;
  }

  /** Adds workers up to this size, and waits until one has opened the job. */
  async growTo(size: number): Promise<void> {
    while (this.size < size) {
      const context = (this.#portable ??= this.#job.portable?.(this.#context) ?? this.#context);
      const worker = workerPool.worker(this.size);
      const opened = worker.ask({ kind: 'open', call: this.#call, name: this.#job.name, context });
      this.#members.push({ worker, opening: inBackground(opened.then(() => this.#ready.push(worker))) });
    }
    if (this.size > 0 && this.#ready.length === 0) await Promise.race(this.#members.map(({ opening }) => opening));
  }

  /** The number of chunks that keeps the workers busy. */
  get capacity(): number {
    return chunksPerWorker * this.#ready.length;
  }

  send(inputs: readonly Input[]): Promise<ChunkAnswer<Result>> {
    const worker = this.#ready.reduce((best, one) => (one.load < best.load ? one : best));
    return inBackground(worker.ask({ kind: 'chunk', call: this.#call, inputs }));
  }

  /** Ends the call, and returns the sums of each worker that can have worked on it. */
  close(): readonly Promise<IntegerSums>[] {
    const all = this.#members.map(({ worker }) => ({
      worker,
      sums: inBackground(worker.ask<IntegerSums>({ kind: 'close', call: this.#call })),
    }));
    void Promise.allSettled(all.map(({ sums }) => sums)).then(() => workerPool.leave());
    return all.filter(({ worker }) => this.#ready.includes(worker)).map(({ sums }) => sums);
  }
}

/** Yields each chunk with its results, and returns the workers' sums. @param here The job as opened on this thread. */
async function* inChunks<Context, Item, Input, Result>(
  job: Job<Context, Input, Result>,
  context: Context,
  here: OpenJob<Input, Result>,
  { items, inputOf, signal, onHeartbeat }: Items<Item, Input>,
) {
  const startCost = job.startCost?.(context) ?? 1;
  const pending: {
    readonly chunk: readonly Item[];
    readonly answer: ChunkAnswer<Result> | Promise<ChunkAnswer<Result>>;
  }[] = [];
  let [size, taken, doneMs, itemMs] = [firstChunk, 0, 0, 0];
  const oldest = async () => {
    const { chunk, answer } = expectDefined(pending.shift(), 'chunk');
    const { results, workMs } = await answer;
    // The first chunk may load word lists, and a later one may collect garbage. Neither must make a small job look large.
    const countedMs = itemMs === 0 ? Math.min(workMs, chunkMs) : workMs;
    doneMs += countedMs;
    workerPool.workedMs += countedMs;
    itemMs = Math.min(workMs / chunk.length, 4 * itemMs || Infinity);
    size = Math.min(maxChunk, 4 * size, Math.ceil(chunkMs / itemMs));
    throwIfCancelled(signal);
    onHeartbeat?.();
    return { chunk, results };
  };
  const team = new Team(job, context);
  let sums: readonly Promise<IntegerSums>[];
  try {
    for await (const chunk of chunksOf(items, () => size)) {
      const forecastMs = taken <= firstChunk ? 0 : maxForecast * workerPool.workedMs;
      const leftMs = 'length' in items ? Math.min(forecastMs, itemMs * (items.length - taken)) : null;
      await team.growTo(startCost === Infinity ? 0 : workerPool.sizeFor(doneMs, leftMs, startCost));
      // A chunk on this thread blocks the event loop, so yield to it first.
      if (team.size === 0) await turn();
      const inputs = chunk.map((item) => inputOf(item, taken++));
      pending.push({ chunk, answer: team.size === 0 ? doChunk(here, inputs) : team.send(inputs) });
      while (pending.length > team.capacity) yield await oldest();
    }
    while (pending.length > 0) yield await oldest();
  } finally {
    sums = team.close();
  }
  return sums;
}

/** Yields each item with its result, in order. @throws What the job throws; Failure cancelled, engine-failed. */
export async function* mapInParallel<Context, Item, Input, Result>(
  job: Job<Context, Input, Result>,
  context: NoInfer<Context>,
  items: Items<Item, NoInfer<Input>>,
): AsyncGenerator<readonly [Item, Result], void, void> {
  for await (const { chunk, results } of inChunks(job, context, await job.open(context), items))
    for (const [at, result] of results.entries()) yield [expectDefined(chunk[at], 'item'), result];
}

/** Works like `mapInParallel`, and returns what `keep` makes of each result. */
export async function listInParallel<Context, Item, Input, Result, Kept>(
  job: Job<Context, Input, Result>,
  context: NoInfer<Context>,
  items: Items<Item, NoInfer<Input>>,
  keep: (result: Result) => Kept,
): Promise<Kept[]> {
  const kept: Kept[] = [];
  for await (const [, result] of mapInParallel(job, context, items)) kept.push(keep(result));
  return kept;
}

/** Adds `part` to `total`. Returns false if a number is too large to be exact. */
function addExactly(total: IntegerSums[number], part: IntegerSums[number]): boolean {
  for (let at = 0; at < total.length; at++) {
    const [before, added] = [total[at] ?? 0, part[at] ?? 0];
    if (!(Math.abs(before) + Math.abs(added) < maxExact)) return false;
    total[at] = before + added;
  }
  return true;
}

/** Returns the job's sums over all items. @throws As `mapInParallel` does. */
export async function sumInParallel<Context, Item, Input, Sums extends IntegerSums>(
  job: Job<Context, Input, void, Sums>,
  context: NoInfer<Context>,
  items: Items<Item, NoInfer<Input>> & { readonly items: readonly Item[] },
): Promise<Sums> {
  const here = await job.open(context);
  const chunks = inChunks(job, context, here, items);
  let next = await chunks.next();
  while (next.done !== true) next = await chunks.next();
  const totals = expectDefined(here.sums?.(), 'sums');
  for (const ofWorker of next.value) {
    const parts = await ofWorker;
    // A hospital must respond to a repeated request with the same bits, even if the server's weights make the sums overflow.
    if (!totals.every((total, at) => addExactly(total, expectDefined(parts[at], 'sums'))))
      return await sumInParallel({ ...job, startCost: () => Infinity }, context, items);
  }
  return totals;
}
