// Computes an 88-byte signature for each row, to find duplicates and near-duplicates. Duplicates have the same words in the same order,
// ignoring case, Unicode normalisation and punctuation. Near-duplicates are found by a one-permutation MinHash over word trigrams (Li,
// Owen, Zhang, NIPS 2012); texts of fewer than 24 words are only compared exactly.
// The hashes are fast and not cryptographic. Anyone who could craft colliding texts could just as well leave them out of the file.

export const sketchBins = 64;
export const signatureBins = 8;
const minWords = 24;
const empty = 0xffffffff;

export type Signature = {
  /** With `low`, a 64-bit hash of the words. */
  readonly high: number;
  readonly low: number;
  /** One byte of each bin's minimum, or 0 for an empty bin. Null if the text is too short. */
  readonly sketch: Uint8Array | null;
  /** The same MinHash in eight bins of 16 bits. An import groups rows by it, so changing it would change the split of a repeated import. */
  readonly bins: Uint16Array | null;
};

const wordPattern = /\p{Script=Han}|[\p{L}\p{N}]+/gu;

export function signatureOf(first: string, second: string | null): Signature {
  const text = second === null ? first : `${first} \u0000 ${second}`;
  const words = text.normalize('NFKC').toLowerCase().match(wordPattern) ?? [];
  const minima = new Uint32Array(sketchBins).fill(empty);
  let [high, low, before, last] = [words.length, words.length, 0, 0];
  for (const word of words) {
    const hash = textHash(word);
    high = mixed(high ^ hash);
    low = mixed(Math.imul(low, 0x9e3779b1) ^ textHash(word, 0x5bd1e995));
    const run = mixed(Math.imul(before, 0x9e3779b1) ^ Math.imul(last, 0x85ebca77) ^ hash);
    const bin = run >>> 26;
    if (run < (minima[bin] ?? 0)) minima[bin] = run;
    [before, last] = [last, hash];
  }
  if (words.length < minWords) return { high, low, sketch: null, bins: null };
  const [sketch, bins] = [new Uint8Array(sketchBins), new Uint16Array(signatureBins).fill(empty)];
  // The bins are ranges of the hash, so a coarse bin's minimum is that of its first fine bin that is not empty.
  for (let bin = sketchBins - 1; bin >= 0; bin--) {
    const minimum = minima[bin] ?? empty;
    if (minimum === empty) continue;
    sketch[bin] = 1 + (minimum % 255);
    bins[minimum >>> 29] = minimum;
  }
  return { high, low, sketch, bins };
}

/** Computes a 52-bit hash of an ID. */
export const idHash = (id: string): number => (mixed(textHash(id)) >>> 12) * 2 ** 32 + mixed(textHash(id, 0x5bd1e995));

/** Computes a 32-bit FNV-1a hash. A different odd `factor` gives a different hash function. */
export function textHash(word: string, factor = 0x01000193): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < word.length; index++) hash = Math.imul(hash ^ word.charCodeAt(index), factor);
  return hash;
}

/** The MurmurHash3 finaliser, which makes every input bit affect the result. */
export function mixed(value: number): number {
  let hash = value ^ (value >>> 16);
  hash = Math.imul(hash, 0x85ebca6b);
  hash ^= hash >>> 13;
  hash = Math.imul(hash, 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
