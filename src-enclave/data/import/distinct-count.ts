// Counts the distinct values among millions of numbers exactly, using about eight to sixteen bytes for each distinct value.

export class DistinctCount {
  /** Only the first `#length` entries are in use. Those added before the last `#settle` are sorted and unique. */
  #numbers = new Float64Array(1024);
  #length = 0;

  add(value: number): void {
    if (this.#length === this.#numbers.length) {
      this.#settle();
      if (this.#length > this.#numbers.length / 2) {
        const grown = new Float64Array(this.#numbers.length * 2);
        grown.set(this.#numbers);
        this.#numbers = grown;
      }
    }
    this.#numbers[this.#length++] = value;
  }

  get size(): number {
    this.#settle();
    return this.#length;
  }

  #settle(): void {
    const sorted = this.#numbers.subarray(0, this.#length).sort();
    let kept = 0;
    for (let at = 0; at < sorted.length; at++)
      if (at === 0 || sorted[at] !== sorted[kept - 1]) sorted[kept++] = sorted[at] ?? 0;
    this.#length = kept;
  }
}
