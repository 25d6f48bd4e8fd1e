// Throttles progress notifications to at most ten per second across all runs. The first one after a quiet period is sent immediately, and
// the last update is always followed by a notification.

/** A clock and a timer, which tests can replace. */
export type Pace = {
  /** Returns a monotonic time in milliseconds. */
  now(): number;
  /** Calls `action` once after `delayMs`. Returns a function that cancels the call. */
  later(action: () => void, delayMs: number): () => void;
};

export type ProgressNotices = {
  moved(id: string): void;
  flush(): void;
};

/** Slightly more than 100 ms, so that ten gaps exceed one second even if a timer fires a little early. */
const minGapMs = 105;
/** Redrawing the live screen at that rate takes a fifth of a core from training, so the gap grows with each notification until a flush. */
const [gapGrowthMs, maxGapMs] = [20, 1000];

const realPace: Pace = {
  now: () => performance.now(),
  later: (action, delayMs) => {
    const timer = setTimeout(action, delayMs);
    return () => clearTimeout(timer);
  },
};

export function createProgressNotices(notify: (id: string) => void, pace: Pace = realPace): ProgressNotices {
  /** The runs with a pending notification, in order of arrival so that none is starved. */
  const waiting = new Set<string>();
  let cancel: (() => void) | null = null;
  let lastMs = -Infinity;
  let gapMs = minGapMs;

  const send = (id: string): void => {
    waiting.delete(id);
    lastMs = pace.now();
    gapMs = Math.min(maxGapMs, gapMs + gapGrowthMs);
    notify(id);
  };
  const plan = (): void => {
    if (cancel !== null || waiting.size === 0) return;
    cancel = pace.later(
      () => {
        cancel = null;
        const [first] = waiting;
        if (first !== undefined) send(first);
        plan();
      },
      Math.max(0, lastMs + gapMs - pace.now()),
    );
  };
  return {
    moved(id) {
      waiting.add(id);
      plan();
    },
    flush() {
      cancel?.();
      cancel = null;
      for (const id of waiting) send(id);
      gapMs = minGapMs;
    },
  };
}
