// A serial queue for asynchronous tasks that must not overlap. Tasks run in the order in which they were submitted.

/** Runs `work` once all earlier tasks have succeeded or failed, and resolves or rejects as `work` does. */
export type SerialQueue = <T>(work: () => Promise<T>) => Promise<T>;

export function createSerialQueue(): SerialQueue {
  let last: Promise<unknown> = Promise.resolve();
  return async (work) => {
    const mine = last.then(work);
    last = mine.catch(() => undefined);
    return await mine;
  };
}
