// Converts between spans and one tag per word in the IOB2 scheme (Tjong Kim Sang and Veenstra 1999). Tag 0 is O. Label n has the tag 2n + 1
// for the first word of a span (B), and 2n + 2 for its other words (I).

import { softmax } from '../../../common/base/softmax.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';

/** A span whose `label` is an index into the labels. `start` and `end` are offsets in characters or in words, depending on the caller. */
export type NumberedSpan = TextRange & { readonly label: number };

export const isInside = (tag: number): boolean => tag > 0 && tag % 2 === 0;
const labelOf = (tag: number): number => (tag - 1) >> 1;

/** Returns each word's tag. A word belongs to the first span that overlaps it. @param spans They must be sorted and must not overlap. */
export function tagsOf(words: readonly TextRange[], spans: readonly NumberedSpan[]): readonly number[] {
  let [next, begun] = [0, -1];
  return words.map(({ start, end }) => {
    while ((spans[next]?.end ?? Infinity) <= start) next++;
    const span = spans[next];
    if (span === undefined || span.start >= end) return 0;
    const tag = 2 * span.label + (begun === next ? 2 : 1);
    begun = next;
    return tag;
  });
}

/**
 * Returns the spans, with offsets in words. An I tag that does not continue a span of its label starts a new one, as in conlleval and
 * seqeval.
 */
export function spansOf(tags: readonly number[]): readonly NumberedSpan[] {
  const spans: { start: number; end: number; label: number }[] = [];
  for (const [word, tag] of tags.entries()) {
    if (tag === 0) continue;
    const last = spans.at(-1);
    if (isInside(tag) && last?.end === word && last.label === labelOf(tag)) last.end++;
    else spans.push({ start: word, end: word + 1, label: labelOf(tag) });
  }
  return spans;
}

/** Returns the logits with the probability of each I tag moved to its B tag at the given words. */
function withNewSpansAt(words: Iterable<number>, logits: Float32Array, classes: number): Float32Array {
  const moved = logits.slice();
  for (const word of words) {
    const row = moved.subarray(word * classes, (word + 1) * classes);
    for (let tag = 1; tag < row.length; tag += 2) {
      const [begin = 0, inside = 0] = row.subarray(tag);
      row[tag] = Math.max(begin, inside) + Math.log1p(Math.exp(-Math.abs(begin - inside)));
      row[tag + 1] = -Infinity;
    }
  }
  return moved;
}

/**
 * Returns the most likely tag sequence in which every I continues a span of its label (Viterbi decoding), and each tag's probability.
 * @param given The logits, with the shape [words, classes].
 * @param itemStarts The words that no span may continue into.
 */
export function decodeTags(
  given: Float32Array,
  classes: number,
  itemStarts: Iterable<number> = [],
): { readonly tags: readonly number[]; readonly probabilities: readonly number[] } {
  const logits = withNewSpansAt(itemStarts, given, classes);
  const words = logits.length / classes;
  const before = new Int32Array(logits.length);
  let scores = Float64Array.from({ length: classes }, (_, tag) => (tag === 0 ? 0 : -Infinity));
  const best = (): number => scores.indexOf(Math.max(...scores));
  for (let word = 0; word < words; word++) {
    const [last, any] = [scores, best()];
    scores = last.map((score, tag) => {
      const from = !isInside(tag) ? any : score > (last[tag - 1] ?? 0) ? tag : tag - 1;
      before[word * classes + tag] = from;
      return (last[from] ?? 0) + (logits[word * classes + tag] ?? 0);
    });
  }
  const tags = Array.from({ length: words }, () => 0);
  for (let word = words - 1, tag = best(); word >= 0; tag = before[word-- * classes + tag] ?? 0) tags[word] = tag;
  const probabilities = tags.map(
    (tag, word) => softmax(logits.subarray(word * classes, (word + 1) * classes))[tag] ?? 0,
  );
  return { tags, probabilities };
}
