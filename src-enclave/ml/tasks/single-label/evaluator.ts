// Evaluates a single-label classifier: accuracy, F1, calibration and the confusion matrix.

import { expectDefined } from '../../../common/base/expect.ts';
import { withConfusion } from '../../../common/schemas/results/case-figures.ts';
import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import { macroF1OfOccurring } from '../../training/evaluation/confusion.ts';
import { softmax } from '../../../common/base/softmax.ts';
import { decide, fitDecision, fitHistogram, fixedDecision } from './decision.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { findingCurves } from './finding-curves.ts';
import { classificationMetrics } from '../../training/evaluation/metrics.ts';
import {
  accuracyEffect,
  byGroup,
  confidentPredictions,
  findingAmong,
  type Positive,
  type ScoredPrediction,
} from './slice-metrics.ts';
import { findingLabel, type Decision } from '../../../common/schemas/results/decision.ts';
import { unreadOf, type Evaluator, type Judgement } from '../../training/evaluation/evaluation.ts';
import { classOf } from '../../model/objectives/objective.ts';
import { sumOf } from '../../../common/base/sums.ts';
import { patientsIn } from '../../training/evaluation/clustering.ts';
import { rankingOf } from '../../training/evaluation/ranking.ts';

function crossEntropy(logits: ArrayLike<number>, label: number): number {
  return -Math.log(Math.max(Number.MIN_VALUE, softmax(logits)[label] ?? 0));
}

function binaryMetrics(
  answers: readonly ScoredPrediction[],
  probabilities: readonly Float64Array[],
  positive: Positive,
  decision: Decision | null,
): Pick<Metrics, 'finding' | 'aurocInterval'> {
  const rows = answers.map(({ truth }, row) => ({
    probability: probabilities[row]?.[positive.index] ?? 0,
    isCase: truth === positive.index,
  }));
  // The AUROC is that of the second label, whose probabilities can round to other ties than those of the first.
  const ranking = rankingOf(
    answers.map(({ person, truth }, row) => ({ person, score: probabilities[row]?.[1] ?? 0, isCase: truth === 1 })),
  );
  return {
    ...(ranking && { aurocInterval: { low: ranking.low, high: ranking.high } }),
    finding: { ...findingAmong(answers, positive), ...findingCurves(rows, decision) },
  };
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
  const answered = decided.map(({ label, probabilities: ofText }, index) => ({
    person: texts[index]?.person,
    truth: truth[index] ?? 0,
    isRight: label === truth[index],
    sure: ofText[label] ?? 0,
    group: texts[index]?.group,
  }));
  const matrix = { labels: [...labels], counts: confusion.map((row) => [...row]) };
  const index =
    decision?.finding?.label ??
    positive ??
    findingLabel(
      labels,
      confusion.map((row) => sumOf(row)),
    );
  const sought = labels.length === 2 ? { label: labels[index] ?? '', index } : null;
  const metrics = {
    examples: texts.length,
    ...patientsIn(texts),
    ...accuracyEffect(answered),
    loss,
    accuracy,
    macroF1: macroF1OfOccurring(confusion),
    matthews,
    auroc,
    expectedCalibrationError,
    brier,
    ...confidentPredictions(answered),
    ...byGroup(answered, sought),
    ...(sought && binaryMetrics(answered, probabilities, sought, decision)),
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
  fitHistograms: ([histogram = []], scored, fixed) =>
    fixed === undefined ? fitHistogram(histogram, scored ?? 1, labels) : fixedDecision(histogram, scored ?? 1, fixed),
});
