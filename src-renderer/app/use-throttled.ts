// A hook that throttles a value, so that expensive components do not re-render on every update.

import { useEffect, useRef, useState } from 'react';

/**
 * Returns `value`, updated at most once per interval. An interval of 0 disables throttling, and a change of `subject` shows the new value
 * immediately.
 */
export function useThrottled<T>(value: T, intervalMs: number, subject: string): T {
  const key = `${intervalMs} ${subject}`;
  const [shown, setShown] = useState(() => ({ value, key }));
  const shownAtMs = useRef(Number.NEGATIVE_INFINITY);
  const isAtOnce = intervalMs === 0 || shown.key !== key;
  useEffect(() => {
    if (intervalMs === 0) return undefined;
    const waitMs = isAtOnce ? 0 : shownAtMs.current + intervalMs - performance.now();
    const timer = window.setTimeout(
      () => {
        shownAtMs.current = performance.now();
        setShown({ value, key });
      },
      Math.max(0, waitMs),
    );
    return () => window.clearTimeout(timer);
  }, [value, key, intervalMs, isAtOnce]);
  return isAtOnce ? value : shown.value;
}
