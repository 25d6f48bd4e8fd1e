// Times that are estimated are not said to the second.

/** Rounded up: to 10 seconds within a minute, to minutes within an hour, then to quarters of an hour. */
export function roughMs(seconds: number): number {
  const step = seconds <= 60 ? 10 : seconds <= 3600 ? 60 : 900;
  return 1000 * step * Math.max(1, Math.ceil(seconds / step));
}
