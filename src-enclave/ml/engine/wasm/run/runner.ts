// Executes one thread's part of a run, with work stealing. Each thread first does its own share of a step's tasks (mostly rows that are
// still in its cache) and then takes what is left of the other shares, so none waits for a thread that is late or has no core.

import { expectDefined } from '../../../../common/base/expect.ts';
import type { Step } from '../plan/steps.ts';
import { DecodedSteps } from './stored-plans.ts';
import { doTask } from './tasks.ts';
import { startOf, type Kernel, type RunContext } from './thread-state.ts';

/** A command that is sent to every thread. Kernels and banks are numbered in order of arrival. */
export type Command =
  | { readonly kind: 'kernel'; readonly module: WebAssembly.Module; readonly bank: number }
  | { readonly kind: 'bank'; readonly memory: WebAssembly.Memory }
  | {
      readonly kind: 'plan';
      readonly plan: number;
      /** See `encodeSteps`. */
      readonly steps: Uint8Array;
      readonly kernels: readonly number[];
    }
  | { readonly kind: 'release'; readonly plan: number }
  | ({
      readonly kind: 'run';
      readonly plan: number;
      readonly progress: Int32Array;
      /** The address of each thread's scratch memory. */
      readonly scratches: readonly number[];
    } & Pick<RunContext, 'addresses' | 'dropout'>);

/** The indices of the task counters, each in its own cache lines: finished tasks, failed tasks, and the next task of each share. */
const [done, failed] = [0, 32];
const nextOf = (share: number): number => 32 * (2 + share);
/** How often a thread polls the counter before sleeping. This takes 0.1 to 0.2 ms, about as long as waking the thread would. */
const spinCount = 20_000;

export const startProgress = (threads: number): Int32Array =>
  new Int32Array(new SharedArrayBuffer(4 * nextOf(threads)));
export const hasFailed = (progress: Int32Array): boolean => Atomics.load(progress, failed) > 0;

function waitUntilDone(progress: Int32Array, tasks: number): void {
  for (let look = 0, seen = 0; (seen = Atomics.load(progress, done)) < tasks; look++)
    if (look > spinCount) Atomics.wait(progress, done, seen);
}

/** Claims the next free task from `start` to `end`, with tasks numbered across all steps. Returns null if none is left. */
function claim(progress: Int32Array, share: number, start: number, end: number): number | null {
  for (;;) {
    const seen = Atomics.load(progress, nextOf(share));
    const task = Math.max(seen, start);
    if (task >= end) return null;
    if (Atomics.compareExchange(progress, nextOf(share), seen, task + 1) === seen) return task;
  }
}

/** Works on the steps' tasks and returns once all of them have been finished by some thread. */
function takePart(at: RunContext, steps: readonly Step[], progress: Int32Array, thread: number, threads: number): void {
  let first = 0;
  for (const step of steps) {
    const all = first + step.tasks;
    for (let turn = 0; turn < threads; turn++) {
      const share = (thread + turn) % threads;
      const [start, end] = [
        first + startOf(share, threads, step.tasks),
        first + startOf(share + 1, threads, step.tasks),
      ];
      for (let task: number | null; (task = claim(progress, share, start, end)) !== null;) {
        try {
          if (!hasFailed(progress)) doTask(at, step, task - first);
        } catch {
          Atomics.add(progress, failed, 1);
        }
        if (Atomics.add(progress, done, 1) + 1 === all) Atomics.notify(progress, done);
      }
    }
    waitUntilDone(progress, all);
    first = all;
  }
}

const isKernel = (value: unknown): value is Kernel => typeof value === 'function';

export class Runner {
  readonly #memory: WebAssembly.Memory;
  readonly #thread: number;
  readonly #banks: WebAssembly.Memory[] = [];
  readonly #kernels: Kernel[] = [];
  readonly #plans = new Map<number, { readonly steps: Uint8Array; readonly kernels: readonly Kernel[] }>();
  readonly #decoded = new DecodedSteps();

  constructor(memory: WebAssembly.Memory, thread: number) {
    this.#memory = memory;
    this.#thread = thread;
  }

  obey(order: Command): void {
    switch (order.kind) {
      case 'bank':
        this.#banks.push(order.memory);
        return;
      case 'kernel': {
        const imports = { memory: this.#memory, bank: this.#banks[order.bank] ?? this.#memory };
        const { run } = new WebAssembly.Instance(order.module, { Runner: imports }).exports;
        if (!isKernel(run)) throw new TypeError('a kernel must export a function named run');
        this.#kernels.push(run);
        return;
      }
      case 'plan': {
        const kernels = order.kernels.map((kernel) => expectDefined(this.#kernels[kernel], 'kernel'));
        this.#plans.set(order.plan, { steps: order.steps, kernels });
        return;
      }
      case 'release':
        this.#decoded.forget(expectDefined(this.#plans.get(order.plan), 'plan').steps);
        this.#plans.delete(order.plan);
        return;
      case 'run': {
        const { steps, kernels } = expectDefined(this.#plans.get(order.plan), 'plan');
        const { addresses, dropout, scratches, progress } = order;
        const scratch = expectDefined(scratches[this.#thread], 'scratch');
        takePart(
          {
            memory: this.#memory.buffer,
            banks: this.#banks.map(({ buffer }) => buffer),
            kernels,
            addresses,
            scratch,
            dropout,
          },
          this.#decoded.of(steps),
          progress,
          this.#thread,
          scratches.length,
        );
      }
    }
  }
}
