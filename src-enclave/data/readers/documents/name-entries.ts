// The readers' tables give many names of a format one meaning.

/** Entries of a map, from names with spaces between them. */
export const all = <Value>(names: string, value: Value): (readonly [string, Value])[] =>
  names.split(' ').map((name) => [name, value]);
