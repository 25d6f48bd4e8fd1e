// A hook that returns the current time and updates it at an interval. Use it only in small components that show elapsed time, so that the
// whole page does not re-render.

import { useEffect, useState } from 'react';

export function useNow(intervalMs = 1000): number {
  const [nowMs, setNowMs] = useState(() => Date.now());
  useEffect(() => {
    const timer = window.setInterval(() => setNowMs(Date.now()), intervalMs);
    return () => window.clearInterval(timer);
  }, [intervalMs]);
  return nowMs;
}
