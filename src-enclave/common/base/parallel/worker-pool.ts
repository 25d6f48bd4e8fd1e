// The worker threads that a process uses for work on rows. They start only when there is enough work, and end when it has stopped, which
// frees their memory. A process reads rows only after it has confined itself, so its workers inherit the confinement.
//
// The engine's threads cannot serve instead: an import has no engine, and they would keep the word lists in memory for a whole run.

import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { Failure, failureFromRecord, translatable } from '../failure.ts';
import { memoryBytes } from '../memory.ts';
import { ownModule, sourceOptions } from '../source-program.ts';
import type { WorkerReply, WorkerRequest } from './job.ts';

const workerFile = ownModule(import.meta.url, '../../../programs/support/row-worker.ts', 'row-worker');

/** The work that pays for starting one worker, and for giving a running worker a part in a job. */
const [msPerStart, msPerPart] = [1000, 25];
const idleMs = 3000;
/** The memory of a worker that has loaded the identifier detectors. All workers together stay within an eighth of the computer's memory. */
const workerBytes = 120e6;

export class RowWorker {
  hasFailed = false;
  readonly #waiting: ((reply: WorkerReply) => void)[] = [];
  readonly #thread = new Worker(workerFile, {
    name: 'rows',
    execArgv: [...sourceOptions],
    resourceLimits: { maxYoungGenerationSizeMb: 12 },
  });

  constructor() {
    this.#thread.on('message', (reply: WorkerReply) => {
      this.#waiting.shift()?.(reply);
      if (this.load === 0) this.#thread.unref();
    });
    for (const event of ['error', 'messageerror', 'exit']) this.#thread.on(event, (cause) => this.#fail(cause));
    this.#thread.unref();
  }

  /** The number of requests that have no reply yet. */
  get load(): number {
    return this.#waiting.length;
  }

  #fail(cause?: unknown): void {
    this.hasFailed = true;
    const message = translatable(
      'A worker thread stopped unexpectedly, possibly for lack of memory. Close other programs, and try again.',
      'workerStopped',
    );
    for (const settle of this.#waiting.splice(0)) settle({ error: new Failure('engine-failed', message, { cause }) });
  }

  /** @throws What the job throws, or Failure engine-failed. */
  async ask<Answer>(request: WorkerRequest): Promise<Answer> {
    this.#thread.postMessage(request);
    this.#thread.ref();
    const reply = await new Promise<WorkerReply>((resolve) => {
      this.#waiting.push(resolve);
      if (this.hasFailed) this.#fail();
    });
    if ('error' in reply) throw reply.error;
    if ('failure' in reply) throw failureFromRecord(reply.failure);
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the worker runs the caller's own job
    return reply.answer as Answer;
  }

  end(): void {
    void this.#thread.terminate();
  }
}

class WorkerPool {
  /** The maximum number of workers. A run or study sets it to its `--threads`. With 1, all work stays on the calling thread. */
  threads = availableParallelism();
  /** The work done since the pool was last idle. Many short jobs, such as the sums of a fit, together pay for the workers. */
  workedMs = 0;
  #workers: RowWorker[] = [];
  #calls = 0;
  #running = 0;
  #idle: NodeJS.Timeout | undefined;

  /** Returns how many workers are worth using for a job that has done and still has this much work. One would gain nothing. */
  sizeFor(doneMs: number, leftMs: number | null, startCost: number): number {
    const count = Math.min(
      this.threads,
      memoryBytes() / 8 / (startCost * workerBytes),
      ((startCost > 1 ? doneMs : this.workedMs) + (leftMs ?? 0)) / (startCost * msPerStart),
      (leftMs ?? doneMs) / msPerPart,
    );
    return count >= 2 ? Math.floor(count) : 0;
  }

  worker(index: number): RowWorker {
    const known = this.#workers[index];
    return known?.hasFailed === false ? known : (this.#workers[index] = new RowWorker());
  }

  /** Keeps the workers until `leave` is called. Returns a number that identifies the call. */
  enter(): number {
    clearTimeout(this.#idle);
    this.#running++;
    return this.#calls++;
  }

  leave(): void {
    if (--this.#running > 0) return;
    this.#idle = setTimeout(() => {
      for (const worker of this.#workers.splice(0)) worker.end();
      this.workedMs = 0;
    }, idleMs).unref();
  }
}

/** There is one pool, because all jobs of a process share the same cores. */
export const workerPool = new WorkerPool();
