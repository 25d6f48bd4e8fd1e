// Splits a command line that a test wrote as one string.

import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Every absolute path in a test begins with one of these folders, whose names the test does not choose. */
const folders = [join(import.meta.dirname, '../..'), realpathSync.native(tmpdir()), tmpdir()].toSorted(
  (a, b) => b.length - a.length,
);

/** Splits at spaces, except those in the path of the checkout or of the temporary folder. */
export function wordsOf(line: string): string[] {
  let marked = line;
  for (const folder of folders) marked = marked.replaceAll(folder, () => folder.replaceAll(' ', '\0'));
  return (marked.match(/[^ ]+/g) ?? []).map((word) => word.replaceAll('\0', ' '));
}
