// Merges labels that differ only in case, character width or number format, as hand-typed labels often do.

/** Normalises a label from a table cell by removing invisible characters and collapsing white space. */
export const labelOf = (cell: string): string =>
  cell
    .replaceAll(/[\u00ad\u200b\u200e\u200f\u2060]/gu, '')
    .replaceAll(/\s+/gu, ' ')
    .trim();

/** Normalises `1.0` to `1`. Some programs write whole numbers that way if a column has empty cells, whereas Excel writes `1`. */
export const numberSpelling = (label: string): string => label.replace(/^(-?\d{1,15})[.,]0+$/, '$1');

const plain = (label: string): string => numberSpelling(labelOf(label)).normalize('NFKC').toLowerCase();

export class LabelSpelling {
  readonly #known: ReadonlySet<string>;
  readonly #first = new Map<string, string>();

  readonly #plain: (label: string) => string;

  /** Labels in `known` are kept exactly as spelt. Two labels count as the same if `plainOf` gives the same result for both. */
  constructor(known: readonly string[] = [], plainOf = plain) {
    this.#known = new Set(known);
    this.#plain = plainOf;
    for (const label of known) this.#first.set(plainOf(label), label);
  }

  /** Returns the canonical spelling of a label, which is the first equivalent label that was seen. */
  of(label: string): string {
    if (this.#known.has(label)) return label;
    const first = this.#first.get(this.#plain(label)) ?? label;
    this.#first.set(this.#plain(label), first);
    return first;
  }
}
