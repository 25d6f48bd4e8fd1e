// A multiplier that runs in a thread of the enclave. It is trusted with the one-time pads, and multiplies them by the public matrices.

import { expectDefined } from '../../../common/base/expect.ts';
import { asError } from '../../../common/base/failure.ts';
import { ownModule } from '../../../common/base/source-program.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { startRuntimeThread, type RuntimeThread } from '../runtime-thread.ts';
import type { Multiplier, RingMatrix } from './multiplier.ts';

export type ThreadRequest =
  | { readonly kind: 'load'; readonly id: number; readonly matrix: RingMatrix }
  | { readonly kind: 'multiply'; readonly id: number; readonly rows: Uint8Array; readonly answer: Uint8Array };
export type ThreadOptions = { readonly threads: number };
export type ThreadReply = { readonly error: string | null };

type Pending = { readonly resolve: () => void; readonly reject: (error: Error) => void };

const workerFile = ownModule(import.meta.url, './ring-worker.ts', 'ring-worker');

export class RingThread implements Multiplier {
  readonly name = 'this process';
  readonly #thread: RuntimeThread;
  readonly #pending: Pending[] = [];
  /** Resolves when the latest request has finished, whether it succeeded or failed. */
  #lastRequest: Promise<void> = Promise.resolve();
  #fault: Error | null = null;

  constructor(threads: number) {
    const options: ThreadOptions = { threads };
    this.#thread = startRuntimeThread(workerFile, 'masks', options);
    const { worker } = this.#thread;
    worker.on('message', ({ error }: ThreadReply) => {
      const pending = expectDefined(this.#pending.shift(), 'request');
      if (this.#pending.length === 0) worker.unref();
      if (error === null) pending.resolve();
      else pending.reject(failureFor('engine-failed', 'padsNotPrepared', { reason: error }));
    });
    const fail = (error: unknown): void => {
      this.#fault ??= asError(error);
      for (const pending of this.#pending.splice(0)) pending.reject(this.#fault);
    };
    worker.on('error', fail);
    worker.on('messageerror', fail);
    worker.on('exit', () => fail(failureFor('engine-failed', 'padThreadStopped')));
    worker.unref();
  }

  async #ask(request: ThreadRequest): Promise<void> {
    if (this.#fault) throw this.#fault;
    const answered = new Promise<void>((resolve, reject) => {
      this.#pending.push({ resolve, reject });
      this.#thread.worker.ref();
      this.#thread.worker.postMessage(request);
    });
    this.#lastRequest = answered.catch(() => undefined);
    await answered;
  }

  load(id: number, matrix: RingMatrix): Promise<void> {
    return this.#ask({ kind: 'load', id, matrix });
  }

  multiply(id: number, rows: Uint8Array, answer: Uint8Array): Promise<void> {
    return this.#ask({ kind: 'multiply', id, rows, answer });
  }

  async dispose(): Promise<void> {
    this.#fault ??= failureFor('cancelled', 'engineClosed');
    await this.#lastRequest;
    await this.#thread.end();
  }
}
