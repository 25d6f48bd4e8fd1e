// Decides from two rows' sketches whether they are near-duplicates. They must share most of their word trigrams, and also half of those
// that are not boilerplate, so that letters of different patients do not match merely because they were written from one template.
//
// An index of all trigrams would be exact, but would take as much memory as the texts, and quadratic time if letters share sentences.

import type { RowIndex } from './row-index.ts';
import { sketchBins } from './text-signatures.ts';

/** The minimum Jaccard similarity of all trigrams. */
const minSimilarity = 0.75;
/** One shared word gives three trigrams, which is not enough evidence of copying. */
const minSharedBins = 5;
/** A trigram is boilerplate if its sketch value occurs in more than this many rows, and in more than this share of all rows. */
const boilerplate = { rows: 10, share: 1 / 8 };

const binsPerBand = 4;
export const bands = sketchBins / binsPerBand;
const binValues = 256;

export class NearDuplicates {
  readonly #sketches: Uint8Array;
  readonly #bands: Uint32Array;
  /** For each bin and value: 1 unless the value is boilerplate or marks an empty bin. */
  readonly #isSpecific: Uint32Array;

  constructor({ sketches, hasBins }: RowIndex) {
    this.#sketches = sketches;
    this.#bands = new Uint32Array(sketches.buffer);
    const counts = new Uint32Array(sketchBins * binValues);
    let rows = 0;
    for (let row = 0; row < hasBins.length; row++) {
      if (hasBins[row] === 0) continue;
      rows++;
      for (let bin = 0; bin < sketchBins; bin++) {
        const at = bin * binValues + (sketches[row * sketchBins + bin] ?? 0);
        counts[at] = (counts[at] ?? 0) + 1;
      }
    }
    const limit = Math.max(boilerplate.rows, boilerplate.share * rows);
    this.#isSpecific = counts.map((count, at) => (at % binValues > 0 && count <= limit ? 1 : 0));
  }

  /** Returns the key under which similar rows meet in a band (locality-sensitive hashing), or 0 if the band holds only boilerplate. */
  keyOf(row: number, band: number): number {
    for (let bin = band * binsPerBand; bin < (band + 1) * binsPerBand; bin++)
      if (this.#isSpecific[bin * binValues + (this.#sketches[row * sketchBins + bin] ?? 0)] === 1)
        return this.#bands[row * bands + band] ?? 0;
    return 0;
  }

  matches(a: number, b: number): boolean {
    let same = 0;
    let specific = 0;
    let different = 0;
    for (let bin = 0; bin < sketchBins; bin++) {
      const value = this.#sketches[a * sketchBins + bin] ?? 0;
      if (value !== this.#sketches[b * sketchBins + bin]) {
        if (++different > (1 - minSimilarity) * sketchBins) return false;
      } else if (value > 0) {
        same++;
        specific += this.#isSpecific[bin * binValues + value] ?? 0;
      }
    }
    return same >= minSimilarity * (same + different) && specific >= Math.max(minSharedBins, different);
  }
}
