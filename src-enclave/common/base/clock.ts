// An injectable clock, so that tests need not wait and a run can be replayed. Code whose result depends on the time should use it instead
// of the system clock.

export type Clock = {
  /** Returns the wall-clock time in milliseconds since 1970-01-01 UTC. It may jump. */
  readonly now: () => number;
  /** Returns monotonic time in milliseconds since a fixed moment in this process. Use it to measure durations. */
  readonly elapsed: () => number;
};

export const systemClock: Clock = {
  now: () => Date.now(),
  elapsed: () => performance.now(),
};
