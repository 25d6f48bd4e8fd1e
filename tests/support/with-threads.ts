// Makes small jobs run on worker threads, which the product reserves for large ones.

import { expect, vi } from 'vitest';
import { RowWorker, workerPool } from '../../src-enclave/common/base/parallel/worker-pool.ts';

/** Runs `work` with this many workers, or with none, and checks that they opened exactly the named jobs. */
export async function withWorkers<Result>(
  count: number,
  jobs: readonly string[],
  work: () => Promise<Result>,
): Promise<Result> {
  // As in the product, the calling thread does the first rows.
  const size = vi.spyOn(workerPool, 'sizeFor').mockImplementation((doneMs) => (doneMs > 0 ? count : 0));
  const asked = vi.spyOn(RowWorker.prototype, 'ask');
  try {
    const result = await work();
    const opened = asked.mock.calls.flatMap(([request]) => (request.kind === 'open' ? [request.name] : []));
    expect(new Set(opened)).toEqual(new Set(jobs));
    return result;
  } finally {
    size.mockRestore();
    asked.mockRestore();
  }
}

/** Checks that `work` has the same result with two workers as with none, and returns it. */
export async function expectSameWithWorkers<Result>(
  jobs: readonly string[],
  work: () => Promise<Result>,
): Promise<Result> {
  const alone = await withWorkers(0, [], work);
  expect(await withWorkers(2, jobs, work)).toEqual(alone);
  return alone;
}
