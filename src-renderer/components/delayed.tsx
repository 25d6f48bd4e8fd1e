// Renders its children after a delay (300 ms by default), so that placeholders do not flash for content that loads quickly.

import { useEffect, useState, type ReactElement, type ReactNode } from 'react';

type DelayedProps = { readonly children: ReactNode; readonly afterMs?: number };

export function Delayed({ children, afterMs = 300 }: DelayedProps): ReactElement | null {
  const [isDue, setIsDue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setIsDue(true), afterMs);
    return () => clearTimeout(timer);
  }, [afterMs]);
  return isDue ? <>{children}</> : null;
}
