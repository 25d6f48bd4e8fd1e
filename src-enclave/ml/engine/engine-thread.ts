// A request-and-reply handle for the worker thread in which an executor computes. The thread keeps the process alive only while requests
// are pending.

import type { Worker } from 'node:worker_threads';
import { expectDefined } from '../../common/base/expect.ts';
import { asError, throwIfCancelled } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { startRuntimeThread, type RuntimeThread } from './runtime-thread.ts';
import { unlessCancelled } from './unless-cancelled.ts';

export type ThreadRequest<Request> = { readonly id: number; readonly request: Request };
export type Reply<Answer> = { readonly id: number } & ({ readonly answer: Answer } | { readonly error: string });

type Pending<Answer> = { readonly resolve: (answer: Answer) => void; readonly reject: (error: Error) => void };

export class EngineThread<Request, Answer> {
  readonly name: string;
  readonly options: object;
  readonly #file: URL;
  #thread: RuntimeThread | null = null;
  readonly #pending = new Map<number, Pending<Answer>>();
  readonly #inFlight = new Set<Promise<Answer>>();
  #nextId = 0;
  #fault: Error | null = null;

  /** @param options Passed to the thread as its `workerData`. */
  constructor(file: URL, name: string, options: object) {
    this.name = name;
    this.options = options;
    this.#file = file;
  }

  /** Starts the thread at its first use. A model is often opened only for its shapes or its tokenizer. */
  #worker(): Worker {
    if (this.#thread) return this.#thread.worker;
    this.#thread = startRuntimeThread(this.#file, this.name, this.options);
    const { worker } = this.#thread;
    worker.on('message', (reply: Reply<Answer>) => {
      const pending = expectDefined(this.#pending.get(reply.id), 'request');
      this.#pending.delete(reply.id);
      if (this.#pending.size === 0) worker.unref();
      if ('answer' in reply) pending.resolve(reply.answer);
      else pending.reject(failureFor('engine-failed', 'engineCannotRun', { reason: reply.error }));
    });
    worker.on('error', (error) => this.#fail(error));
    worker.on('messageerror', (error) => this.#fail(error));
    worker.on('exit', () => this.#fail(failureFor('engine-failed', 'engineStopped')));
    return worker;
  }

  #fail(error: unknown): void {
    this.#fault ??= asError(error);
    for (const pending of this.#pending.values()) pending.reject(this.#fault);
    this.#pending.clear();
  }

  /**
   * Sends a request to the thread and waits for the reply.
   * @param handedOver Buffers to transfer to the thread. The caller can no longer use them.
   * @throws Failure engine-failed, cancelled.
   */
  async ask(request: Request, signal?: AbortSignal, handedOver: readonly ArrayBuffer[] = []): Promise<Answer> {
    if (this.#fault) throw this.#fault;
    const id = this.#nextId++;
    throwIfCancelled(signal);
    const worker = this.#worker();
    const answer = new Promise<Answer>((resolve, reject) => {
      this.#pending.set(id, { resolve, reject });
      worker.ref();
      worker.postMessage({ id, request } satisfies ThreadRequest<Request>, handedOver);
    });
    this.#inFlight.add(answer);
    const settled = (): boolean => this.#inFlight.delete(answer);
    answer.then(settled, settled);
    return await unlessCancelled(answer, signal);
  }

  /** Stops the thread once the pending requests have finished. */
  async end(): Promise<void> {
    this.#fault ??= failureFor('cancelled', 'engineClosed');
    await Promise.allSettled(this.#inFlight);
    await this.#thread?.end();
  }
}
