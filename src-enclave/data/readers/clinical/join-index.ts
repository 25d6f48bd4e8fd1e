// An in-memory index of short values by ID, for joining tables. Each distinct value is stored once, so that a million people fit in memory.

import { invalid } from '../source-failure.ts';
import { maximumJoinRows } from '../limits.ts';

export class JoinIndex {
  readonly #what: string;
  readonly #facts: string[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #byId = new Map<string, number | number[]>();
  #rows = 0;

  /** @param what The name of the table or resource type for messages, such as PERSON or Patient. */
  constructor(what: string) {
    this.#what = what;
  }

  has(id: string): boolean {
    return this.#byId.has(id);
  }

  /**
   * Adds a value for `id`. At most 200 distinct values are kept for one ID.
   * @throws Failure data-invalid after more than `maximumJoinRows` rows.
   */
  add(id: string, fact: string): void {
    if (++this.#rows > maximumJoinRows) throw invalid('joinTooLarge', { limit: maximumJoinRows, table: this.#what });
    const number = this.#numbers.get(fact) ?? this.#facts.push(fact) - 1;
    this.#numbers.set(fact, number);
    const known = this.#byId.get(id);
    if (known === undefined) this.#byId.set(id, number);
    else if (typeof known === 'number') {
      if (known !== number) this.#byId.set(id, [known, number]);
    } else if (!known.includes(number) && known.length < 200) known.push(number);
  }

  /** Returns the distinct values for `id`, in the order in which they were added. */
  of(id: string): readonly string[] {
    const known = this.#byId.get(id);
    if (known === undefined) return [];
    return (typeof known === 'number' ? [known] : known).map((number) => this.#facts[number] ?? '');
  }
}
