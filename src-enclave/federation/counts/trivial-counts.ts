// Encodes how the responses that need no model score at one hospital, and computes their pooled scores from the sum. The hospitals' test
// sets are independent, so the squared margins of their intervals add up, weighted by their rows.

import type { Interval } from '../../common/schemas/results/confidence-intervals.ts';
import type { OverlapScores, TrivialResponses } from '../../common/schemas/results/generation-metrics.ts';
import type { Metrics } from '../../common/schemas/results/metrics.ts';

export const generationMetricNames = ['exactMatch', 'rouge1', 'rouge2', 'rougeL'] as const;

/** A trivial response has its scores and the squared margin of the model's lead over it. */
const responseLength = generationMetricNames.length + 1;
/** The squared margin of the model's ROUGE-1 is followed by the sums of the copy and of the commonest response. */
export const trivialSumsLength = 1 + 2 * responseLength;

/** An interval may have been cut off at one end. Without one, the margin is the largest that a score can have. */
const marginOf = (value: number, interval: Interval | undefined): number =>
  interval ? Math.max(value - interval.low, interval.high - value) : 1;

export function trivialSums({ answers = 0, rouge1 = 0, rouge1Interval, trivialResponses }: Partial<Metrics>): number[] {
  if (trivialResponses === undefined) return [];
  // If no reference repeats, the copy stands in. Zeros could leave one hospital's own scores in the sum.
  const { copy, commonest = copy } = trivialResponses;
  const ofResponses = [copy, commonest].flatMap((scores) => [
    ...generationMetricNames.map((name) => answers * scores[name]),
    (answers * marginOf(rouge1 - scores.rouge1, scores.lead)) ** 2,
  ]);
  return [(answers * marginOf(rouge1, rouge1Interval)) ** 2, ...ofResponses];
}

/** @param rouge1 The model's pooled score on these `answers` responses. */
export function pooledTrivial(
  sums: readonly number[],
  answers: number,
  rouge1: number,
): { readonly rouge1Interval: Interval; readonly trivialResponses: TrivialResponses } {
  const around = (value: number, squared: number, lowest: number): Interval => {
    const margin = Math.sqrt(squared) / answers;
    return { low: Math.max(lowest, value - margin), high: Math.min(1, value + margin) };
  };
  const responseAt = (start: number) => {
    const [exactMatch = 0, own = 0, rouge2 = 0, rougeL = 0] = sums.slice(start).map((sum) => sum / answers);
    const scores: OverlapScores = { exactMatch, rouge1: own, rouge2, rougeL };
    return { ...scores, lead: around(rouge1 - own, sums[start + responseLength - 1] ?? 0, -1) };
  };
  const [copy, commonest] = [responseAt(1), responseAt(1 + responseLength)];
  const hasCommonest = generationMetricNames.some((name) => commonest[name] !== copy[name]);
  return {
    rouge1Interval: around(rouge1, sums[0] ?? 0, 0),
    trivialResponses: { copy, ...(hasCommonest && { commonest }) },
  };
}
