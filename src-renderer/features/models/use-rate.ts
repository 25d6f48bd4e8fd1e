// A hook that measures a transfer rate while the component is mounted, so that bytes from an earlier attempt do not count.

import { useEffect, useState } from 'react';
import { addSample, rateOf, type RateSample } from './job-rate.ts';

type Moving = {
  /** The transfer's current phase. The measurement restarts when it changes. */
  readonly state: string;
  readonly doneBytes: number;
};

/** Returns the rate in bytes per second, or null until there are enough samples. */
export function useRate({ state, doneBytes }: Moving): number | null {
  const [seen, setSeen] = useState<{ readonly state: string; readonly samples: readonly RateSample[] }>({
    state,
    samples: [],
  });
  useEffect(() => {
    setSeen((before) => ({
      state,
      samples: addSample(before.state === state ? before.samples : [], { atMs: Date.now(), bytes: doneBytes }),
    }));
  }, [state, doneBytes]);
  return seen.state === state ? rateOf(seen.samples) : null;
}
