// Rounds estimated durations, so that they are not shown with false precision.

/** A range is shown as a single number if its upper bound is at most this multiple of its lower bound. */
const alike = 1.3;

/** Rounds up: to 10 seconds for up to two minutes, to a minute for up to an hour, and to 15 minutes beyond that. */
function rough(seconds: number): number {
  const step = seconds <= 120 ? 10 : seconds <= 3600 ? 60 : 900;
  return step * Math.max(1, Math.ceil(seconds / step));
}

/** Rounds a range given in seconds. The returned `least` is null if it is about the same as `most`. */
export function roughRange(least: number, most: number): { readonly least: number | null; readonly most: number } {
  return { least: rough(most) <= alike * rough(least) ? null : rough(least), most: rough(most) };
}
