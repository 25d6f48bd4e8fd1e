// A hook that returns the current time and updates it every second. Use it only in small components that show elapsed time, so that the
// whole page does not re-render.

import { useEffect, useState } from 'react';

export function useNow(): number {
  const [nowMs, setNowMs] = useState(() => Date.now());
  useEffect(() => {
    const timer = window.setInterval(() => setNowMs(Date.now()), 1000);
    return () => window.clearInterval(timer);
  }, []);
  return nowMs;
}
