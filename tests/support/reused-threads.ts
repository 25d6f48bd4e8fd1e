// Starting a thread for ONNX Runtime takes longer than most work on a tiny model, and the tests open thousands of executors. So an
// executor here takes over the thread of one that has been disposed of. Programs that tests start are not affected.

import { afterAll, beforeAll } from 'vitest';
import { Failure } from '../../src-enclave/common/base/failure.ts';
import { EngineThread } from '../../src-enclave/ml/engine/engine-thread.ts';
import type { WorkerAnswer, WorkerRequest } from '../../src-enclave/ml/engine/onnx/messages.ts';
import { sharedFloats } from '../../src-enclave/ml/engine/parameter-layout.ts';

type Thread = EngineThread<WorkerRequest, WorkerAnswer>;

const prototype: Thread = EngineThread.prototype;
// oxlint-disable-next-line typescript/unbound-method -- Each is called with a thread as `this`.
const { ask, end } = prototype;

/** A thread keeps the weights that it was sent, so it ends with its executor if they are large. */
const maxWeightBytes = 16e6;
const maxIdleThreads = 8;
const idleThreads: Thread[] = [];

/** One executor's use of a thread. */
class Lease {
  readonly #thread: Thread;
  readonly #programs = new Set<number>();
  #gradients = sharedFloats(0);
  #weightBytes = 0;
  /** The requests that are pending or have failed. */
  #unanswered = 0;
  #hasEnded = false;

  constructor(own: Thread) {
    const place = idleThreads.findLastIndex(({ options }) => JSON.stringify(options) === JSON.stringify(own.options));
    const [idle] = place < 0 ? [] : idleThreads.splice(place, 1);
    this.#thread = idle ?? own;
  }

  async ask(request: WorkerRequest, signal?: AbortSignal): Promise<WorkerAnswer> {
    if (this.#hasEnded) throw new Failure('cancelled', 'The engine was closed.');
    if (request.kind === 'weight') this.#weightBytes += request.values.byteLength;
    if (request.kind === 'compile') this.#programs.add(request.program);
    if (request.kind === 'release') this.#programs.delete(request.program);
    this.#unanswered++;
    const answer = await ask.call(this.#thread, request, signal);
    this.#unanswered--;
    if (answer.kind !== 'ran') return answer;
    // As in the product, only the same executor's next run overwrites the gradients.
    const { length } = answer.gradients;
    if (length > this.#gradients.length) this.#gradients = sharedFloats(length);
    this.#gradients.set(answer.gradients);
    return { ...answer, gradients: this.#gradients.subarray(0, length) };
  }

  async end(): Promise<void> {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    if (this.#unanswered > 0 || this.#weightBytes > maxWeightBytes) return await end.call(this.#thread);
    for (const program of this.#programs) await ask.call(this.#thread, { kind: 'release', program });
    idleThreads.push(this.#thread);
    for (const oldest of idleThreads.splice(0, idleThreads.length - maxIdleThreads)) await end.call(oldest);
  }
}

const leases = new WeakMap<Thread, Lease>();

function leaseOf(thread: Thread): Lease {
  const lease = leases.get(thread) ?? new Lease(thread);
  leases.set(thread, lease);
  return lease;
}

let isReusing = false;
const isLeased = (thread: Thread): boolean => leases.has(thread) || (isReusing && thread.name === 'onnx');

prototype.ask = function (request, signal, handedOver) {
  return isLeased(this) ? leaseOf(this).ask(request, signal) : ask.call(this, request, signal, handedOver);
};
prototype.end = function () {
  return isLeased(this) ? leaseOf(this).end() : end.call(this);
};

/** Reuses threads in the current test file. */
export function reuseEngineThreads(): void {
  beforeAll(() => void (isReusing = true));
  afterAll(() => void (isReusing = false));
}
