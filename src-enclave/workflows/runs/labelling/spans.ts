// Pools the built-in encoder's token states into one vector for each window and one for each span of eight tokens. A finding is a few words
// long, so its description resembles a span more closely than it resembles a whole window.

import type { TextTokenizer } from '../../../ml/model/tokenizer/text-tokenizer.ts';

export type Spans = {
  /** The direction of each span, with the shape [spans, width]. Eight bits are enough for a cosine and keep thousands of texts in memory. */
  readonly directions: Int8Array;
  /** The offset in the text of each span's middle token, or -1 if it is unknown. */
  readonly offsets: Int32Array;
};

const tokensInSpan = 8;

/** Returns the offset of the word that each token belongs to. It returns none for a pair, whose windows mix the tokens of two texts. */
export function tokenOffsets(source: readonly string[], tokenizer: TextTokenizer): readonly number[] {
  const [text = '', second] = source;
  if (second !== undefined) return [];
  return [...text.matchAll(/\S+/g)].flatMap(({ 0: word, index }) =>
    tokenizer.encode(word, { addSpecialTokens: false }).ids.map(() => index),
  );
}

/** Returns the mean of the rows `from` to `to` (exclusive) of a matrix. */
export function meanOfRows(matrix: Float32Array, width: number, from = 0, to = matrix.length / width): Float32Array {
  const mean = new Float32Array(width);
  for (let row = from; row < to; row++)
    for (let at = 0; at < width; at++) mean[at] = (mean[at] ?? 0) + (matrix[row * width + at] ?? 0) / (to - from);
  return mean;
}

/**
 * @param states The last layer's output for one text, with the shape [tokens, width].
 * @param windows The number of tokens in each window, including the special token at each end.
 * @param offsets The result of `tokenOffsets`, or null to compute no spans.
 */
export function poolStates(
  states: Float32Array,
  windows: readonly number[],
  width: number,
  offsets: readonly number[] | null,
): { readonly vectors: Float32Array; readonly spans?: Spans } {
  const vectors = new Float32Array(windows.length * width);
  const ranges: { readonly from: number; readonly to: number; readonly offset: number }[] = [];
  let start = 0;
  for (const [window, tokens] of windows.entries()) {
    vectors.set(meanOfRows(states, width, start, start + tokens), window * width);
    const [first, count] = [start + 1, Math.max(1, Math.round((tokens - 2) / tokensInSpan))];
    const edge = (span: number): number => first + Math.round((span * (tokens - 2)) / count);
    for (let span = 0; span < count; span++) {
      const [from, to] = [edge(span), edge(span + 1)];
      // The offsets count no special tokens, of which each earlier window has two and this one has one so far.
      ranges.push({ from, to, offset: offsets?.[((from + to) >> 1) - 2 * window - 1] ?? -1 });
    }
    start += tokens;
  }
  if (offsets === null) return { vectors };
  const directions = new Int8Array(ranges.length * width);
  for (const [span, { from, to }] of ranges.entries()) {
    const mean = meanOfRows(states, width, from, to);
    const largest = mean.reduce((most, value) => Math.max(most, Math.abs(value)), 1e-12);
    for (let at = 0; at < width; at++) directions[span * width + at] = Math.round((127 * (mean[at] ?? 0)) / largest);
  }
  return { vectors, spans: { directions, offsets: Int32Array.from(ranges, ({ offset }) => offset) } };
}
