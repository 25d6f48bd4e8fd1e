// A linear classifier over the TF-IDF of hashed words and character n-grams (sublinear, smoothed and L2-normalised, as in scikit-learn's
// TfidfVectorizer). Its logits are added to the model's. No term of a newly trained head spans two words, so its terms cannot be chained
// into sentences; a head without `chars` does contain word pairs.

import { crc32 } from 'node:zlib';
import { expectDefined } from '../../../common/base/expect.ts';
import { addKeywordLogits, type KeywordHead } from './keyword-head.ts';
import { wordLists, type WordSource } from './word-scopes.ts';
import { remembering } from '../../../common/base/remembering.ts';

/** Terms are whole numbers that float32 holds exactly, because all tensors of an adapter are float32. */
export const termBits = 24;
const termMask = 2 ** termBits - 1;
const gramSizes = [4, 5];

export const termKinds = ['words', 'chars'] as const;
export type TermKind = (typeof termKinds)[number];

/** `terms` is in ascending order. */
export type Vocabulary = { readonly terms: Float32Array; readonly idf: Float32Array };

export type TermWeights = Vocabulary & {
  /** The shape is [terms, classes], unless the weights are sparse. */
  readonly weight: Float32Array;
  /** Compressed sparse rows: term t has the weights from `starts[t]` up to `starts[t + 1]`, and `labels` has the label of each. */
  readonly sparse?: { readonly starts: Float32Array; readonly labels: Float32Array } | undefined;
};

export const noTerms = { terms: new Float32Array(0), idf: new Float32Array(0), weight: new Float32Array(0) };

/** Returns true if all values are indices into a list of this length. */
export const arePlaces = (values: Float32Array, length: number): boolean =>
  values.every((value) => Number.isInteger(value) && value >= 0 && value < length);

/** Returns true if the values divide a list of this length into consecutive ranges. */
export const areStarts = (values: Float32Array, length: number): boolean =>
  values[0] === 0 &&
  values.at(-1) === length &&
  values.every((value, at) => Number.isInteger(value) && value >= (values[at - 1] ?? 0));

/** Multiplies each weight by the factor of its label. */
export const timesByLabel = (
  { weight, sparse }: Pick<TermWeights, 'weight' | 'sparse'>,
  factors: ArrayLike<number>,
): Float32Array => weight.map((value, at) => value * (factors[(sparse?.labels[at] ?? at) % factors.length] ?? 0));

/** `scoped` tells denied words and those about a relative from affirmed ones (./word-scopes.ts). `plain` counts every mention alike. */
export const countings = ['scoped', 'plain'] as const;
export type Counting = (typeof countings)[number];

export const profileWidth = 3;

/** What a linear extractor knows about each field's training examples (training/fields/profile.ts). */
export type ReviewProfile = {
  /** How familiar each term is beside each field's values. The shape is [terms, fields]. */
  readonly traits: Float32Array;
  /** The lowest and the highest usual size, and a bit for each check that applies. The shape is [fields, profileWidth]. */
  readonly fields: Float32Array;
};

export type WordHead = TermWeights & {
  readonly bias: Float32Array;
  /** Null in a head whose `terms` hold pairs of words as well as words. */
  readonly chars: TermWeights | null;
  /** Absent for the baseline and for heads that count plainly and have weights for all terms. */
  readonly counting?: Counting;
  /** True if terms are hashed with salts. Those of a linear extractor never are. */
  readonly isSalted?: true;
  /** For a pair, the weights of `overlapOf`, with the shape [overlapWidth, classes]. */
  readonly overlap?: Float32Array;
  /** Present if labels have descriptions whose keywords the model reads. */
  readonly keywords?: KeywordHead;
  /** Only a linear extractor can have it. Without it, no value is marked as unfamiliar. */
  readonly profile?: ReviewProfile;
  /** Present with `profile`. It has the bits of the usual assertions of each value (training/fields/usual-assertions.ts). */
  readonly usualAssertions?: Float32Array;
  /** True for a linear extractor that uses the reader of notes (training/fields/layout.ts). */
  readonly readsStatements?: true;
};

/** Returns false for a head that has only keywords, which come from no patient's text. */
export const listsTerms = (head: WordHead | null): boolean =>
  head !== null && (head.keywords === undefined || head.terms.length + (head.chars?.terms.length ?? 0) > 0);

/** The positions of a text's terms in a vocabulary, and their TF-IDF. */
export type SparseRow = { readonly places: Uint16Array | Int32Array; readonly values: Float32Array };

/** Hashes each word with CRC-32, seeded with the text's index, so that the same word gets different hashes in the two texts of a pair. */
export function wordsOf(...texts: readonly WordSource[]): Uint32Array {
  return Uint32Array.from(
    texts.flatMap((text, number) =>
      wordLists(text, false)
        .flat()
        .map((word) => crc32(word, number)),
    ),
  );
}

/**
 * Hashes the character 4-grams and 5-grams of a word that is padded with a space on each side. If the padded word is shorter than an
 * n-gram, it is hashed whole.
 */
function gramsOf(word: string, number: number): readonly number[] {
  const padded = ` ${word} `;
  // The offset of each code point. Slicing the string is much faster than joining its characters.
  const offsets = [0];
  for (const letter of padded) offsets.push((offsets.at(-1) ?? 0) + letter.length);
  const hashes: number[] = [];
  for (const size of gramSizes)
    for (let start = 0; start < Math.max(1, offsets.length - size); start++)
      hashes.push(crc32(padded.slice(offsets[start], offsets[start + size]), number));
  return hashes;
}

/** There are at most six seeds, with and without the salt. */
const gramsBySeed = new Map<number, (word: string) => readonly number[]>();

function gramReader(seed: number): (word: string) => readonly number[] {
  const read = gramsBySeed.get(seed) ?? remembering((word) => gramsOf(word, seed));
  gramsBySeed.set(seed, read);
  return read;
}

function counted(hashes: Iterable<number>, counts = new Map<number, number>()): Map<number, number> {
  for (const hash of hashes) counts.set(hash & termMask, (counts.get(hash & termMask) ?? 0) + 1);
  return counts;
}

/** Counts words and pairs of neighbouring words, which are the terms of a head without character n-grams. */
export function termCounts(words: Uint32Array): ReadonlyMap<number, number> {
  return counted(
    Array.from(words).flatMap((word, place) => (place === 0 ? word : [word, 31 * (words[place - 1] ?? 0) + word + 1])),
  );
}

export type TermRules = {
  /** If true, a word that is denied or about a relative has other hashes than the affirmed word. */
  readonly isScoped?: boolean | undefined;
  readonly isSalted?: boolean | undefined;
};

/**
 * CRC-32 combines its seed with the first four bytes by XOR, so a small seed merely changes the first letter: "ct" with the seed 2 has the
 * hash of "at". Any two of the multiples of this number that are used differ in the highest bit of a byte, which no ASCII letter has.
 */
const salt = 0x9e3779b9;

/** Counts the terms of one kind in a text, or in the two texts of a pair. */
export function countTerms(
  kind: TermKind,
  texts: readonly WordSource[],
  { isScoped = false, isSalted = false }: TermRules = {},
): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const [number, text] of texts.entries())
    for (const [scope, words] of wordLists(text, isScoped).entries()) {
      const seed = ((number + 2 * scope) * (isSalted ? salt : 1)) >>> 0;
      const hashesOf = kind === 'words' ? (word: string) => [crc32(word, seed)] : gramReader(seed);
      for (const word of words) counted(hashesOf(word), counts);
    }
  return counts;
}

export const overlapWidth = 2 * termKinds.length;
const overlapPlaces = Uint16Array.from({ length: overlapWidth }, (_, place) => place);

/**
 * Returns the share of each text's distinct words, and then of its n-grams, that the other text of a pair has too. Rare words count although
 * they are in no vocabulary, because a share does not reveal them.
 */
export function overlapOf(pair: readonly WordSource[]): SparseRow {
  const values = termKinds.flatMap((kind) => {
    const [first = new Set(), second = new Set()] = pair.map((text) => new Set(countTerms(kind, [text]).keys()));
    const shared = [...first].filter((term) => second.has(term)).length;
    return [first, second].map(({ size }) => shared / Math.max(1, size));
  });
  return { places: overlapPlaces, values: Float32Array.from(values) };
}

/** Returns the place of a term in a vocabulary, or −1 if it has none. */
export function placeOf(terms: Float32Array, term: number): number {
  let [low, high] = [0, terms.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((terms[middle] ?? 0) < term) low = middle + 1;
    else high = middle;
  }
  return terms[low] === term ? low : -1;
}

export function tfIdf({ terms, idf }: Vocabulary, counts: ReadonlyMap<number, number>): SparseRow {
  const [places, values]: [number[], number[]] = [[], []];
  for (const [term, count] of counts) {
    const place = placeOf(terms, term);
    if (place < 0) continue;
    places.push(place);
    values.push((1 + Math.log(count)) * (idf[place] ?? 0));
  }
  const length = Math.sqrt(values.reduce((sum, value) => sum + value * value, 0));
  return {
    places: terms.length <= 2 ** 16 ? new Uint16Array(places) : new Int32Array(places),
    values: new Float32Array(values.map((value) => value / length)),
  };
}

/** Adds the product of a row and a matrix [features, columns] to `sums`, which has one entry for each column. */
export function addProduct({ places, values }: SparseRow, matrix: Float32Array, sums: Float64Array): void {
  const columns = sums.length;
  let column = 0;
  // Three independent sums stay in registers, and the processor can run them in parallel.
  for (; column + 3 <= columns; column += 3) {
    let [a, b, c] = [sums[column] ?? 0, sums[column + 1] ?? 0, sums[column + 2] ?? 0];
    for (let at = 0; at < places.length; at++) {
      const cell = (places[at] ?? 0) * columns + column;
      const value = values[at] ?? 0;
      a += value * (matrix[cell] ?? 0);
      b += value * (matrix[cell + 1] ?? 0);
      c += value * (matrix[cell + 2] ?? 0);
    }
    [sums[column], sums[column + 1], sums[column + 2]] = [a, b, c];
  }
  for (; column < columns; column++)
    for (let at = 0; at < places.length; at++)
      sums[column] = (sums[column] ?? 0) + (values[at] ?? 0) * (matrix[(places[at] ?? 0) * columns + column] ?? 0);
}

function addTerms(model: TermWeights, counts: ReadonlyMap<number, number>, logits: Float64Array): void {
  const [row, { weight, sparse }] = [tfIdf(model, counts), model];
  if (sparse === undefined) return addProduct(row, weight, logits);
  for (const [at, place] of row.places.entries())
    for (let cell = sparse.starts[place] ?? 0; cell < (sparse.starts[place + 1] ?? 0); cell++) {
      const label = sparse.labels[cell] ?? 0;
      logits[label] = (logits[label] ?? 0) + (row.values[at] ?? 0) * (weight[cell] ?? 0);
    }
}

export function wordLogits(head: WordHead, texts: readonly WordSource[]): Float64Array {
  const { chars, overlap, keywords, counting, isSalted } = head;
  const rules = { isScoped: counting === 'scoped', isSalted };
  const logits = Float64Array.from(head.bias);
  if (keywords) addKeywordLogits(keywords, expectDefined(texts[0], 'text'), logits);
  if (head.terms.length > 0)
    addTerms(head, chars === null ? termCounts(wordsOf(...texts)) : countTerms('words', texts, rules), logits);
  if (chars !== null && chars.terms.length > 0) addTerms(chars, countTerms('chars', texts, rules), logits);
  if (overlap) addProduct(overlapOf(texts), overlap, logits);
  return logits;
}

/** Adds the logits of a text's words to the model's, if the model has a word head. */
export function plusWords(
  logits: Float64Array,
  head: WordHead | null,
  texts: readonly WordSource[] | undefined,
): Float64Array {
  if (head === null) return logits;
  return wordLogits(head, expectDefined(texts, 'source text')).map((logit, label) => logit + (logits[label] ?? 0));
}
