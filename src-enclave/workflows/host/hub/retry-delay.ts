// Decides how long to wait before retrying a hub request. The hub may specify this with `Retry-After` (RFC 9110, 10.2.3), in seconds or as
// a date, or with `RateLimit: "resolvers";r=0;t=55`, where t is the seconds until the limit resets (huggingface.co, hub rate limits).

import { setTimeout as sleep } from 'node:timers/promises';

import { throwIfCancelled } from '../../../common/base/failure.ts';

/** The longest delay that the hub may request. Its rate limit windows last five minutes. */
const maxWaitMs = 330_000;
/** The first and the maximum delay if the hub requests none. The delay doubles with each retry. */
const [firstWaitMs, maxBackoffMs] = [1000, 60_000];

/** The statuses of a hub that is busy or restarting. These requests are retried. */
export const BUSY: ReadonlySet<number> = new Set([429, 500, 502, 503, 504]);

type HubWait = { readonly seconds: number; readonly status: number | null };

export type RetryPolicy = {
  /** The maximum number of consecutive retries before giving up. */
  readonly maxRetries: number;
  readonly wait: (ms: number, signal: AbortSignal | undefined) => Promise<void>;
  readonly onWait: (wait: HubWait) => void;
};

export const patient: RetryPolicy = {
  maxRetries: 6,
  wait: async (ms, signal) => await sleep(ms, undefined, signal === undefined ? {} : { signal }),
  onWait: () => undefined,
};

/** Returns the delay that the hub requests, in milliseconds, or null if it requests none. */
function requestedWaitMs(headers: Headers, nowMs: number = Date.now()): number | null {
  const after = headers.get('retry-after')?.trim();
  const limit = /(?:^|;)\s*t=(\d{1,6})\b/.exec(headers.get('ratelimit') ?? '')?.[1];
  const seconds = after !== undefined && /^\d{1,6}$/.test(after) ? after : null;
  if (seconds !== null) return 1000 * Number(seconds);
  const date = after === undefined ? Number.NaN : Date.parse(after);
  if (!Number.isNaN(date)) return Math.max(0, date - nowMs);
  return limit === undefined ? null : 1000 * Number(limit);
}

/**
 * Waits before the next retry.
 * @param tries The number of retries so far.
 * @throws Failure cancelled.
 */
export async function waitForHub(
  { wait, onWait }: RetryPolicy,
  tries: number,
  { status, headers }: { readonly status: number | null; readonly headers: Headers | null },
  signal: AbortSignal | undefined,
): Promise<void> {
  const own = Math.min(maxBackoffMs, firstWaitMs * 2 ** tries);
  const ms = Math.min(maxWaitMs, (headers && requestedWaitMs(headers)) ?? own);
  if (ms >= 1000) onWait({ seconds: Math.round(ms / 1000), status });
  try {
    await wait(ms, signal);
  } catch (error) {
    throwIfCancelled(signal);
    throw error;
  }
  throwIfCancelled(signal);
}
