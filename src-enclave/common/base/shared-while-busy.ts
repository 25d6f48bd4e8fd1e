// Shares something that is slow to open, such as a built-in model, within a process. Closing it when it is idle also erases the last text
// from its memory.

import { createSerialQueue } from './serial-queue.ts';

const idleMs = 10_000;

/** Returns a function that runs one piece of work at a time with the shared value, which it opens if necessary. */
export function sharedWhileBusy<Value>(open: () => Value, close: (value: Value) => Promise<void>) {
  const inTurn = createSerialQueue();
  let shared: Value | undefined;
  let idle: NodeJS.Timeout | undefined;
  const closeShared = async (): Promise<void> => {
    const value = shared;
    shared = undefined;
    if (value !== undefined) await close(value);
  };
  return async <Result>(work: (value: Value) => Promise<Result>): Promise<Result> =>
    await inTurn(async () => {
      clearTimeout(idle);
      try {
        return await work((shared ??= open()));
      } finally {
        idle = setTimeout(() => void inTurn(closeShared), idleMs).unref();
      }
    });
}
