// Defines work on rows that any thread can do, and the messages of the worker threads that do it (programs/support/job-worker.ts).
//
// To add a job, name it here and in programs/support/row-worker.ts (job-worker.ts if a server runs it), and test it with
// `expectSameWithWorkers`.

import type { PlainFailure } from '../failure.ts';

export type JobName =
  | 'encode'
  | 'findings'
  | 'redact'
  | 'terms'
  | 'bag-terms'
  | 'features'
  | 'overlap'
  | 'candidates'
  | 'profile'
  | 'ratios'
  | 'gradient'
  | 'word-logits'
  | 'column-gradient'
  | 'column-blend';

export type IntegerSums = readonly (Float64Array | Int32Array)[];

export type OpenJob<Input, Result, Sums extends IntegerSums = IntegerSums> = {
  /** The result must depend only on the input and the context. */
  each(input: Input): Result;
  /** Ends the job and returns what `each` has added up on this thread. Sums must be whole numbers, so that their order does not matter. */
  sums?(): Sums;
};

/** The context, the inputs and the results are copied between threads, so they must be plain data. */
export type Job<Context, Input, Result, Sums extends IntegerSums = IntegerSums> = {
  readonly name: JobName;
  /** Prepares one thread for the job. */
  open(context: Context): OpenJob<Input, Result, Sums> | Promise<OpenJob<Input, Result, Sums>>;
  /** Converts a context that is not plain data. It is called only if workers are used. */
  portable?(context: Context): Context;
  /** How many times the usual time and memory a worker needs to open the job. Infinity keeps the job on the calling thread. */
  startCost?(context: Context): number;
};

/** `call` identifies one use of a job, since several can share a worker. */
export type WorkerRequest = { readonly call: number } & (
  | { readonly kind: 'open'; readonly name: JobName; readonly context: unknown }
  | { readonly kind: 'chunk'; readonly inputs: readonly unknown[] }
  | { readonly kind: 'close' }
);

export type ChunkAnswer<Result> = { readonly results: readonly Result[]; readonly workMs: number };

/** A worker replies in the order of the requests. */
export type WorkerReply = { readonly answer: unknown } | { readonly error: Error } | { readonly failure: PlainFailure };

/** Processes a chunk on this thread. On a busy computer, the CPU time bounds its duration, so that waiting does not count as work. */
export function doChunk<Input, Result>(job: OpenJob<Input, Result>, inputs: readonly Input[]): ChunkAnswer<Result> {
  const [startMs, before] = [performance.now(), process.cpuUsage()];
  const results = inputs.map((input) => job.each(input));
  const { user, system } = process.cpuUsage(before);
  // Windows counts CPU time in steps of 16 ms, which is too coarse for a chunk.
  const cpuMs = process.platform === 'win32' ? Infinity : (user + system) / 1000;
  return { results, workMs: Math.min(performance.now() - startMs, cpuMs) };
}
