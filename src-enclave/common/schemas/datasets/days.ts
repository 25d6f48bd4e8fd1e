// Formats calendar dates in the form that governance records use.

/** Returns the date of a timestamp in this computer's time zone, such as 2026-12-31. */
export function dayOf(atMs: number): string {
  const date = new Date(atMs);
  const two = (value: number): string => String(value).padStart(2, '0');
  return `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
}
