// Reads and writes the lists of hospitals' names in options such as `--hospitals`. Commas separate the names, unless the list has
// semicolons or line breaks, which allows a name such as “St. Mary’s Hospital, Leeds”.

import { tidyName } from './real-names.ts';

/** Returns the names of a text that has one on each line, as the app's form does. A semicolon also ends a name. */
export const namesOnLines = (text: string): string[] =>
  text
    .split(/[;\n]/)
    .map((name) => tidyName(name))
    .filter((name) => name !== '');

export function splitNames(list: string): string[] {
  if (/[;\n]/.test(list)) return namesOnLines(list);
  return list === '' ? [] : list.split(',').map((name) => tidyName(name));
}

/** Returns a list from which `splitNames` reads the same names. */
export const joinNames = (names: readonly string[]): string =>
  names.some((name) => name.includes(',')) ? `${names.join(';')};` : names.join(',');

/** True if only some of the separating commas are followed by a space, which suggests that those belong to a name. */
export const hasAmbiguousCommas = (list: string): boolean => !/[;\n]/.test(list) && /, /.test(list) && /,\S/.test(list);

/** Quotes a name that a reader would otherwise take for two names of a list. */
export const nameInList = (name: string): string => (name.includes(',') ? `“${name}”` : name);
