// A helper for the readers' lookup tables, in which many names of a format share one meaning.

/** Returns map entries that assign `value` to each of the space-separated names. */
export const all = <Value>(names: string, value: Value): (readonly [string, Value])[] =>
  names.split(' ').map((name) => [name, value]);
