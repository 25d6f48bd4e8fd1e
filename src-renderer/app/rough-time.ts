// Times that are estimated are not said to the second.

/** Up to so many times the shortest time, one number is said. */
const alike = 1.3;

/** Rounded up: to 10 seconds within two minutes, to minutes within an hour, then to quarters of an hour. */
function rough(seconds: number): number {
  const step = seconds <= 120 ? 10 : seconds <= 3600 ? 60 : 900;
  return step * Math.max(1, Math.ceil(seconds / step));
}

/** In seconds; `least` is null where it is about the same as `most`. */
export function roughRange(least: number, most: number): { readonly least: number | null; readonly most: number } {
  return { least: rough(most) <= alike * rough(least) ? null : rough(least), most: rough(most) };
}
