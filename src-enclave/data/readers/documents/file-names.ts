// Finds the documents of a folder that a table cell names, and tells how certain that is.

/**
 * `exact` is a file's name with its extension, and `stem` has no extension or another one. `counter` is a stem that is a short number,
 * which any numbered column would match as well. `elsewhere` is a name in a folder that does not hold the document.
 */
export type NameMatch = 'exact' | 'stem' | 'counter' | 'elsewhere';

const plain = (name: string): string => name.trim().replaceAll('\\', '/').normalize('NFC').toLowerCase();
/** Also removes the `.0` that pandas adds to whole numbers. */
const stemOf = (name: string): string => name.replace(/\.(?:[a-z][a-z0-9]{0,4}|0)$/, '');
const lastPart = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const isSamePlace = (left: string, right: string): boolean =>
  `/${left}`.endsWith(`/${right}`) || `/${right}`.endsWith(`/${left}`);

/** Returns `a/b/c`, `b/c` and `c`. Only the last parts of a very long path are used. */
function endsOf(path: string): readonly string[] {
  const parts = path.split('/').slice(-10);
  return parts.map((_, start) => parts.slice(start).join('/'));
}

type Index = ReadonlyMap<string, readonly { readonly file: string; readonly name: string }[]>;

const indexOf = (files: readonly string[], nameOf: (file: string) => string): Index =>
  Map.groupBy(
    files.flatMap((file) => endsOf(nameOf(file)).map((end) => ({ file, name: nameOf(file), end }))),
    ({ end }) => end,
  );

export class FileNames {
  readonly #whole: Index;
  readonly #stems: Index;

  /** @param files Relative paths with forward slashes. */
  constructor(files: readonly string[]) {
    this.#whole = indexOf(files, plain);
    this.#stems = indexOf(files, (file) => stemOf(plain(file)));
  }

  /** Returns null if the cell names no document, or documents in several folders. A stem names each format of its document. */
  find(cell: string): { readonly files: readonly string[]; readonly match: NameMatch } | null {
    const typed = plain(cell);
    for (const [index, name] of [
      [this.#whole, typed],
      [this.#stems, typed],
      [this.#stems, stemOf(typed)],
    ] as const) {
      const all = endsOf(name)
        .map((end) => index.get(end))
        .find((found) => found !== undefined);
      if (all === undefined) continue;
      const inPlace = all.length > 20 ? [] : all.filter((one) => one.name === name);
      const [first, ...others] = inPlace.length > 0 ? inPlace : all;
      if (first === undefined || others.some((other) => other.name !== first.name)) return null;
      const alike = [first, ...others].map(({ file }) => file);
      // Some file systems keep A.txt and a.txt apart.
      const spelt = alike.filter((file) => lastPart(file) === lastPart(cell.trim()));
      const files = spelt.length > 0 ? spelt : alike;
      if (!isSamePlace(first.name, name)) return { files, match: 'elsewhere' };
      if (index === this.#whole) return { files, match: 'exact' };
      return { files, match: /^\d{1,4}(?:\.0)?$/.test(typed) ? 'counter' : 'stem' };
    }
    return null;
  }
}
