// Counts a site's terms (words and character n-grams) so that a vocabulary can be chosen. For any model that is saved or sent, only
// redacted text is counted. In a study the terms' hashes are permuted with a key that the server does not have, so it cannot look up a rare
// word, and it learns the real hashes only for the final vocabulary.

import { createCipheriv, createHmac } from 'node:crypto';
import { termBits, type SparseRow, type TermKind } from '../../model/heads/word-head.ts';
import type { SiteRow } from './site-gradients.ts';
import { bucketCount, folds, termsInBucket, toWide } from './sums.ts';

const halfBits = termBits / 2;
const halfMask = 2 ** halfBits - 1;
const feistelRounds = 10;

type Permutation = { readonly disguise: (term: number) => number; readonly reveal: (disguised: number) => number };

/** A balanced Feistel network whose round functions are tables of AES-CTR output (Luby and Rackoff 1988). */
export function keyedPermutation(key: Uint8Array | null): Permutation {
  if (key === null) return { disguise: (term) => term, reveal: (term) => term };
  const own = createHmac('sha256', key).update('cloister/1 terms').digest();
  const tables = createCipheriv('aes-256-ctr', own, new Uint8Array(16)).update(
    new Uint8Array(2 * (feistelRounds << halfBits)),
  );
  const through = (rounds: readonly number[]) => (term: number) => {
    let [left, right] = [term >>> halfBits, term & halfMask];
    for (const round of rounds)
      [left, right] = [right, left ^ (tables.readUInt16LE(2 * ((round << halfBits) + right)) & halfMask)];
    return (right << halfBits) | left;
  };
  const rounds = Array.from({ length: feistelRounds }, (_, round) => round);
  return { disguise: through(rounds), reveal: through(rounds.toReversed()) };
}

export class SiteTerms {
  readonly #permutation: Permutation;
  /** For words and for character n-grams, the number of people whose texts contain each term. */
  readonly #people: Readonly<Record<TermKind, Map<number, number>>> = { words: new Map(), chars: new Map() };

  constructor(key: Uint8Array | null) {
    this.#permutation = keyedPermutation(key);
  }

  /** Counts the distinct terms of one person. */
  addTerms(kind: TermKind, terms: Int32Array): void {
    const people = this.#people[kind];
    for (const term of terms) people.set(term, (people.get(term) ?? 0) + 1);
  }

  byBucket(kind: TermKind): Int32Array {
    const counts = new Int32Array(bucketCount);
    for (const [term, people] of this.#people[kind]) {
      const bucket = this.#permutation.disguise(term) % bucketCount;
      counts[bucket] = (counts[bucket] ?? 0) + people;
    }
    return counts;
  }

  /** Returns the number of people who use each term in the given hash buckets, with the shape [buckets, termsInBucket]. */
  inBuckets(kind: TermKind, buckets: Float32Array): Int32Array {
    const places = new Map(Array.from(buckets, (bucket, place) => [bucket, place]));
    const counts = new Int32Array(buckets.length * termsInBucket);
    for (const [term, people] of this.#people[kind]) {
      const disguised = this.#permutation.disguise(term);
      const place = places.get(disguised % bucketCount);
      if (place !== undefined) counts[place * termsInBucket + Math.floor(disguised / bucketCount)] = people;
    }
    return counts;
  }

  reveal(disguised: Float32Array): readonly number[] {
    return Array.from(disguised, this.#permutation.reveal);
  }
}

/** Counts the terms of a vocabulary by label, for ./fit-ratios.ts. */
export class LabelTerms {
  /** The summed squares of each term's TF-IDF. */
  readonly squares: Float64Array;
  /** Counts of the shape [terms + 1, fold, outputs + 1]. The last term is in every row, and every row has the last output. */
  readonly rows: Int32Array;
  /** The same counts as `rows`, in which each person counts at most once. */
  readonly people: Int32Array;
  readonly #outputs: number;

  constructor(terms: number, outputs: number) {
    this.squares = new Float64Array(terms);
    this.rows = new Int32Array((terms + 1) * folds * (outputs + 1));
    this.people = this.rows.slice();
    this.#outputs = outputs;
  }

  addPerson(own: readonly (SiteRow & SparseRow)[]): void {
    const { squares, rows, people } = this;
    const cells = new Set<number>();
    for (const { places, values, fold, targets } of own) {
      for (const [at, place] of places.entries())
        squares[place] = (squares[place] ?? 0) + toWide((values[at] ?? 0) ** 2);
      for (const output of [...targets, this.#outputs])
        for (const place of [...places, squares.length]) {
          const cell = (place * folds + fold) * (this.#outputs + 1) + output;
          rows[cell] = (rows[cell] ?? 0) + 1;
          cells.add(cell);
        }
    }
    for (const cell of cells) people[cell] = (people[cell] ?? 0) + 1;
  }
}
