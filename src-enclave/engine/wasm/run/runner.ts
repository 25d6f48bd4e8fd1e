// One thread's share of a run. Threads take the next task from a common counter, so nobody waits for one that is late or was not given a
// core: the first thread alone gets through as well.

import { expectDefined } from '../../../base/expect.ts';
import type { Step } from '../plan/steps.ts';
import { doTask, type Kernel, type Workplace } from './tasks.ts';

/** Told to every thread. Kernels are numbered in the order in which they come. */
export type Order =
  | { readonly kind: 'kernel'; readonly module: WebAssembly.Module }
  | {
      readonly kind: 'plan';
      readonly plan: number;
      readonly steps: readonly Step[];
      readonly kernels: readonly number[];
    }
  | { readonly kind: 'release'; readonly plan: number }
  | ({
      readonly kind: 'run';
      readonly plan: number;
      readonly progress: Int32Array;
      /** By thread. */
      readonly scratches: readonly number[];
    } & Pick<Workplace, 'addresses' | 'dropout'>);

/** Counters of tasks, each in a cache line of its own. */
const [taken, done, failed] = [0, 16, 32];
/** Looks at the counter before a thread sleeps: a tenth of a millisecond or two, which waking it would take as well. */
const looks = 20_000;

export const startProgress = (): Int32Array => new Int32Array(new SharedArrayBuffer(4 * (failed + 1)));
export const hasFailed = (progress: Int32Array): boolean => Atomics.load(progress, failed) > 0;

function waitUntilDone(progress: Int32Array, tasks: number): void {
  for (let look = 0, seen = 0; (seen = Atomics.load(progress, done)) < tasks; look++)
    if (look > looks) Atomics.wait(progress, done, seen);
}

/** Returns when all tasks are done, by whoever. */
function takePart(at: Workplace, steps: readonly Step[], progress: Int32Array): void {
  let first = 0;
  for (const step of steps) {
    const end = first + step.tasks;
    for (let next = 0; (next = Atomics.load(progress, taken)) < end;) {
      if (Atomics.compareExchange(progress, taken, next, next + 1) !== next) continue;
      try {
        if (!hasFailed(progress)) doTask(at, step, next - first);
      } catch {
        Atomics.add(progress, failed, 1);
      }
      if (Atomics.add(progress, done, 1) + 1 === end) Atomics.notify(progress, done);
    }
    waitUntilDone(progress, end);
    first = end;
  }
}

const isKernel = (value: unknown): value is Kernel => typeof value === 'function';

export class Runner {
  readonly #memory: WebAssembly.Memory;
  readonly #thread: number;
  readonly #kernels: Kernel[] = [];
  readonly #plans = new Map<number, { readonly steps: readonly Step[]; readonly kernels: readonly Kernel[] }>();

  constructor(memory: WebAssembly.Memory, thread: number) {
    this.#memory = memory;
    this.#thread = thread;
  }

  obey(order: Order): void {
    switch (order.kind) {
      case 'kernel': {
        const { run } = new WebAssembly.Instance(order.module, { host: { memory: this.#memory, log: Math.log } })
          .exports;
        if (!isKernel(run)) throw new TypeError('a kernel exports run');
        this.#kernels.push(run);
        return;
      }
      case 'plan': {
        const kernels = order.kernels.map((kernel) => expectDefined(this.#kernels[kernel], 'kernel'));
        this.#plans.set(order.plan, { steps: order.steps, kernels });
        return;
      }
      case 'release':
        this.#plans.delete(order.plan);
        return;
      case 'run': {
        const { steps, kernels } = expectDefined(this.#plans.get(order.plan), 'plan');
        const { addresses, dropout, scratches, progress } = order;
        const scratch = expectDefined(scratches[this.#thread], 'scratch');
        takePart({ memory: this.#memory.buffer, kernels, addresses, scratch, dropout }, steps, progress);
      }
    }
  }
}
