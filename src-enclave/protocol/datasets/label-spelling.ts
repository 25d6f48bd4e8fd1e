// Labels that are the same word in another case, or in letters of another width: typed by hand, they come about by themselves.

/** A label as a cell of a table has it: signs that nobody sees, and blanks of another kind or number, make no other one. */
export const labelOf = (cell: string): string =>
  cell
    .replaceAll(/[\u00ad\u200b\u200e\u200f\u2060]/gu, '')
    .replaceAll(/\s+/gu, ' ')
    .trim();

/** Programs write 1 as 1.0 where its column has gaps, and Excel as 1. */
export const numberSpelling = (label: string): string => label.replace(/^(-?\d{1,15})[.,]0+$/, '$1');

const plain = (label: string): string => numberSpelling(labelOf(label)).normalize('NFKC').toLowerCase();

export class LabelSpelling {
  readonly #known: ReadonlySet<string>;
  readonly #first = new Map<string, string>();

  readonly #plain: (label: string) => string;

  /** `known` are meant as they are. Labels are alike whose `plainOf` is the same. */
  constructor(known: readonly string[] = [], plainOf = plain) {
    this.#known = new Set(known);
    this.#plain = plainOf;
    for (const label of known) this.#first.set(plainOf(label), label);
  }

  /** The first label that was alike. */
  of(label: string): string {
    if (this.#known.has(label)) return label;
    const first = this.#first.get(this.#plain(label)) ?? label;
    this.#first.set(this.#plain(label), first);
    return first;
  }
}
