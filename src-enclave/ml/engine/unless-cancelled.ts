// Lets a caller stop waiting for a promise when its signal is aborted.

import { cancellation } from '../../common/base/failure.ts';

/**
 * Returns the result of `work` unless the signal aborts first. The work itself is not stopped.
 * @throws Failure cancelled, or whatever `work` throws.
 */
export async function unlessCancelled<Result>(work: Promise<Result>, signal?: AbortSignal): Promise<Result> {
  if (!signal) return await work;
  let onAbort = (): void => {};
  const cancelled = new Promise<never>((_, reject) => {
    onAbort = () => reject(cancellation());
    if (signal.aborted) onAbort();
    signal.addEventListener('abort', onAbort, { once: true });
  });
  try {
    return await Promise.race([work, cancelled]);
  } finally {
    signal.removeEventListener('abort', onAbort);
    work.catch(() => {});
  }
}
