// Computes the precision, recall and F1 of entity spans. An exact match has the same words and label, as in conlleval and seqeval. An
// overlapping match has the same label and at least one word in common, and each span is matched at most once.

import { countedTags, tagCount, wordsAfterSeparators } from '../../model/objectives/token-tags.ts';
import { unreadOf, type Evaluator } from '../../training/evaluation/evaluation.ts';
import { labelMetrics, microF1, type Matches } from '../../training/evaluation/label-metrics.ts';
import { decodeTags, spansOf, type NumberedSpan } from './tags.ts';

type Spans = readonly NumberedSpan[];

/** Counts exact and overlapping matches. Both lists must be sorted and have spans of a single label. */
function partners(wanted: Spans, given: Spans): { readonly exact: number; readonly overlapping: number } {
  const ends = new Map(wanted.map(({ start, end }) => [start, end]));
  let [next, overlapping] = [0, 0];
  for (const { start, end } of given) {
    while ((wanted[next]?.end ?? Infinity) <= start) next++;
    if ((wanted[next]?.start ?? Infinity) < end) [next, overlapping] = [next + 1, overlapping + 1];
  }
  return { exact: given.filter(({ start, end }) => ends.get(start) === end).length, overlapping };
}

export const spansEvaluator = (labels: readonly string[]): Evaluator => ({
  labels,
  fitDecision: () => null,
  judge: (logits, texts, _, loss = 0) => {
    const byLabel = labels.map((label) => ({ label, cases: 0, found: 0, falseAlarms: 0 }));
    const [said, overlapping]: [Matches[], Matches[]] = [[], []];
    for (const [place, text] of texts.entries()) {
      const wanted = spansOf(countedTags(text));
      const given = spansOf(
        decodeTags(Float32Array.from(logits[place] ?? []), tagCount(labels.length), wordsAfterSeparators(text)).tags,
      );
      const right = { exact: 0, overlapping: 0 };
      for (const [number, counts] of byLabel.entries()) {
        const isOwn = ({ label }: NumberedSpan): boolean => label === number;
        const [cases, own] = [wanted.filter(isOwn), given.filter(isOwn)];
        const met = partners(cases, own);
        counts.cases += cases.length;
        counts.found += met.exact;
        counts.falseAlarms += own.length - met.exact;
        right.exact += met.exact;
        right.overlapping += met.overlapping;
      }
      said.push({ right: right.exact, given: given.length, wanted: wanted.length });
      overlapping.push({ right: right.overlapping, given: given.length, wanted: wanted.length });
    }
    const figures = { ...labelMetrics(byLabel, said, texts), overlapF1: microF1(overlapping) };
    const metrics = { examples: texts.length, loss, ...figures, ...unreadOf(texts) };
    return { metrics, confusion: null, logits, probabilities: [], said };
  },
});
