// Evaluates a single-label classifier: accuracy, F1, calibration and the confusion matrix.

import { expectDefined } from '../../../common/base/expect.ts';
import { casesIn, withConfusion } from '../../../common/schemas/results/case-figures.ts';
import type { CaseFigures, Confusion } from '../../../common/schemas/results/metrics.ts';
import { macroF1OfOccurring } from '../../training/evaluation/confusion.ts';
import { softmax } from '../../../common/base/softmax.ts';
import { decide, fitDecision, fitHistogram } from './decision.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { findingCurves } from './finding-curves.ts';
import { classificationMetrics } from '../../training/evaluation/metrics.ts';
import { byGroup, confidentPredictions, type ScoredPrediction } from './slice-metrics.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { unreadOf, type Evaluator, type Judgement } from '../../training/evaluation/evaluation.ts';
import { classOf } from '../../model/objectives/objective.ts';

function crossEntropy(logits: ArrayLike<number>, label: number): number {
  return -Math.log(Math.max(Number.MIN_VALUE, softmax(logits)[label] ?? 0));
}

function findingIn(
  confusion: Confusion,
  probabilities: readonly Float64Array[],
  truth: readonly number[],
  decision: Decision | null,
  positive: number | undefined,
): CaseFigures {
  const figures = casesIn(confusion, decision?.finding?.label ?? positive);
  const label = confusion.labels.indexOf(figures.label);
  const rows = probabilities.map((ofText, row) => ({ probability: ofText[label] ?? 0, isCase: truth[row] === label }));
  return { ...figures, ...findingCurves(rows, decision) };
}

/**
 * Computes the metrics from one list of logits per text.
 * @param positive The positive label of a model without a decision rule. By default it is inferred from these texts.
 * @throws RangeError if there are no texts.
 */
export function judgeLogits(
  logits: readonly ArrayLike<number>[],
  texts: readonly EncodedText[],
  labels: readonly string[],
  decision: Decision | null,
  loss = logits.reduce((sum, row, at) => sum + crossEntropy(row, classOf(expectDefined(texts[at], 'text'))), 0) /
    texts.length,
  positive?: number,
): Judgement {
  const decided = logits.map((row) => decide(row, decision));
  const probabilities = decided.map((one) => one.probabilities);
  const said = decided.map((one) => one.label);
  const truth = texts.map(classOf);
  const { accuracy, matthews, auroc, expectedCalibrationError, brier, confusion } = classificationMetrics(
    probabilities,
    truth,
    labels.length,
    said,
  );
  const answered = decided.map(({ label, probabilities: ofText }, index): ScoredPrediction => ({
    isRight: label === truth[index],
    sure: ofText[label] ?? 0,
    group: texts[index]?.group,
  }));
  const matrix = { labels: [...labels], counts: confusion.map((row) => [...row]) };
  const metrics = {
    examples: texts.length,
    loss,
    accuracy,
    macroF1: macroF1OfOccurring(confusion),
    matthews,
    auroc,
    expectedCalibrationError,
    brier,
    ...confidentPredictions(answered),
    ...byGroup(answered),
    ...(labels.length === 2 ? { finding: findingIn(matrix, probabilities, truth, decision, positive) } : {}),
    ...unreadOf(texts),
  };
  return {
    metrics: withConfusion(metrics, matrix),
    confusion: matrix,
    logits,
    probabilities,
    said,
  };
}

/** @param positive The positive label of two, if it must not depend on how common each is. A model's own decision rule overrides it. */
export const singleLabelEvaluator = (labels: readonly string[], positive?: number): Evaluator => ({
  labels,
  judge: (logits, texts, decision, loss) => judgeLogits(logits, texts, labels, decision, loss, positive),
  fitDecision: (logits, texts) => fitDecision(logits, texts.map(classOf), labels, positive),
  fitHistograms: ([histogram = []], scored) => fitHistogram(histogram, scored ?? 1, labels),
});
