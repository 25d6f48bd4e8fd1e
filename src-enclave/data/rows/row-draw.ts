// Draws a uniform random sample of a source's rows in one pass, holding only the sampled rows in memory (Vitter, Random sampling with a
// reservoir, 1985, algorithm R).

import type { Random } from '../../common/base/random.ts';

export class RowReservoir<Row extends { readonly row: number }> {
  readonly #maxRows: number;
  readonly #random: Random;
  readonly #drawn: Row[] = [];
  #seen = 0;

  /** @param most The sample size. Null to keep every row. */
  constructor(most: number | null, random: Random) {
    this.#maxRows = most ?? Number.POSITIVE_INFINITY;
    this.#random = random;
  }

  add(row: Row): void {
    this.#seen++;
    if (this.#drawn.length < this.#maxRows) {
      this.#drawn.push(row);
      return;
    }
    const place = this.#random.integer(this.#seen);
    if (place < this.#maxRows) this.#drawn[place] = row;
  }

  replace(change: (row: Row) => Row): void {
    for (const [place, row] of this.#drawn.entries()) this.#drawn[place] = change(row);
  }

  get seen(): number {
    return this.#seen;
  }

  /** The sampled rows, in the order of the source. */
  get rows(): readonly Row[] {
    return this.#seen === this.#drawn.length ? this.#drawn : this.#drawn.toSorted((a, b) => a.row - b.row);
  }
}
