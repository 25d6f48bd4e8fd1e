// Word counts as an input of a classifier: TF-IDF of words and pairs of words (sublinear, smoothed and of length 1, as scikit-learn's
// TfidfVectorizer), by their hashes, and a linear layer over them. Its terms tell which words occurred in the training rows: it never
// goes to a server, and is not made under DP-SGD.

import { crc32 } from 'node:zlib';
import { expectDefined } from '../../base/expect.ts';

/** Terms are whole numbers that float32 holds, as all tensors of an adapter are. */
const termBits = 24;
const termMask = 2 ** termBits - 1;
/** Chinese has no spaces: each character counts as a word. */
const wordPattern = /[\u3400-\u9FFF]|(?:(?![\u3400-\u9FFF])[\p{L}\p{N}])+/gu;

export type WordCounts = {
  /** Ascending. */
  readonly terms: Float32Array;
  readonly idf: Float32Array;
};

export type WordHead = WordCounts & {
  /** [terms, classes] */
  readonly weight: Float32Array;
  readonly bias: Float32Array;
};

/** Places among the terms, and their TF-IDF. */
export type SparseRow = { readonly places: Int32Array; readonly values: Float32Array };

/** CRC-32 of each word in lower case, begun with the number of its text: a word of the second text of a pair is another word. */
export function wordsOf(...texts: readonly string[]): Uint32Array {
  return Uint32Array.from(
    texts.flatMap((text, number) => (text.toLowerCase().match(wordPattern) ?? []).map((word) => crc32(word, number))),
  );
}

/** How often each word, and each word with the one before it, occurs. */
export function termCounts(words: Uint32Array): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  const count = (term: number): unknown => counts.set(term, (counts.get(term) ?? 0) + 1);
  for (const [place, word] of words.entries()) {
    count(word & termMask);
    if (place > 0) count((31 * (words[place - 1] ?? 0) + word + 1) & termMask);
  }
  return counts;
}

function placeOf(terms: Float32Array, term: number): number {
  let [low, high] = [0, terms.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((terms[middle] ?? 0) < term) low = middle + 1;
    else high = middle;
  }
  return terms[low] === term ? low : -1;
}

export function tfIdf({ terms, idf }: WordCounts, words: Uint32Array): SparseRow {
  const [places, values]: [number[], number[]] = [[], []];
  for (const [term, count] of termCounts(words)) {
    const place = placeOf(terms, term);
    if (place < 0) continue;
    places.push(place);
    values.push((1 + Math.log(count)) * (idf[place] ?? 0));
  }
  const length = Math.sqrt(values.reduce((sum, value) => sum + value * value, 0));
  return { places: Int32Array.from(places), values: Float32Array.from(values, (value) => value / length) };
}

export function wordLogits(head: WordHead, words: Uint32Array): Float64Array {
  const { places, values } = tfIdf(head, words);
  const classes = head.bias.length;
  return Float64Array.from(head.bias, (bias, label) =>
    places.reduce((sum, place, at) => sum + (values[at] ?? 0) * (head.weight[place * classes + label] ?? 0), bias),
  );
}

/** A text's logits with those of its words, where there is a head for them. */
export function plusWords(logits: Float64Array, head: WordHead | null, words: Uint32Array | undefined): Float64Array {
  if (head === null) return logits;
  return wordLogits(head, expectDefined(words, 'words')).map((logit, label) => logit + (logits[label] ?? 0));
}
