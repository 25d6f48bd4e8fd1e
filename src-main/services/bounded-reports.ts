// Rate-limits repeated reports so that they cannot flood the log. The first reports in each time window pass through; the rest are counted,
// and the count is reported when the next window begins.

import type { Clock } from '../../src-enclave/common/base/clock.ts';

type BoundedReports = {
  readonly clock: Clock;
  readonly windowMs: number;
  readonly maxInWindow: number;
  readonly onLeftOut: (count: number) => void;
};

/** Wraps `report` so that it is called at most `maxInWindow` times per window. */
export function rateLimitReports<T>(
  report: (value: T) => void,
  { clock, windowMs, maxInWindow, onLeftOut }: BoundedReports,
): (value: T) => void {
  let startedMs = -Infinity;
  let count = 0;
  return (value) => {
    const now = clock.elapsed();
    if (now - startedMs >= windowMs) {
      if (count > maxInWindow) onLeftOut(count - maxInWindow);
      startedMs = now;
      count = 0;
    }
    count++;
    if (count <= maxInWindow) report(value);
  };
}
