// Sorts row numbers by keys held in typed arrays. A comparator would box the numbers and take a minute for millions of rows, so each key
// and position are packed into a 64-bit word (the key in the upper half) and sorted natively. The buffer takes eight bytes a row and is
// reused.

type KeyOf = (row: number) => number;

export class RowSorter {
  readonly #pairs: BigUint64Array;
  /** A view of `#pairs` as 32-bit halves. The lower half comes first, because every supported platform is little-endian. */
  readonly #halves: Uint32Array;

  constructor(mostRows: number) {
    this.#pairs = new BigUint64Array(mostRows);
    this.#halves = new Uint32Array(this.#pairs.buffer);
  }

  /** Sorts `rows` in place by unsigned 32-bit keys, the first key being the most significant. The sort is stable. */
  sort(rows: Uint32Array, ...keys: readonly KeyOf[]): Uint32Array {
    const halves = this.#halves;
    for (const keyOf of keys.toReversed()) {
      for (let place = 0; place < rows.length; place++) {
        halves[2 * place] = place;
        halves[2 * place + 1] = keyOf(rows[place] ?? 0);
      }
      this.#pairs.subarray(0, rows.length).sort();
      for (let place = 0; place < rows.length; place++) halves[2 * place + 1] = rows[halves[2 * place] ?? 0] ?? 0;
      for (let place = 0; place < rows.length; place++) rows[place] = halves[2 * place + 1] ?? 0;
    }
    return rows;
  }
}
