// Chooses thresholds for the sensitivity that a study's terms state. It applies to the models that the study's is compared with, too.

import { pointAtSensitivity, type Decision } from '../../../common/schemas/results/decision.ts';
import { positiveByName } from '../../../common/schemas/study/positive-label.ts';
import type { Evaluator } from '../../training/evaluation/evaluation.ts';
import { fitHistogram, fixedDecision } from './decision.ts';
import { singleLabelEvaluator } from './evaluator.ts';

function atTarget(decision: Decision | null, target: number): Decision | null {
  if (!decision?.finding) return decision;
  const { finding } = decision;
  const threshold = pointAtSensitivity(finding.points, finding.cases, target)?.threshold ?? 0;
  return { ...decision, finding: { ...finding, threshold, fitted: threshold, fittedToFind: target } };
}

/** The positive label follows from the names alone, so that the terms can state it. */
export function targetedEvaluator(labels: readonly string[], target: number): Evaluator {
  const positive = positiveByName(labels);
  const evaluator = singleLabelEvaluator(labels, positive);
  return {
    ...evaluator,
    fitDecision: (logits, texts) => atTarget(evaluator.fitDecision(logits, texts), target),
    fitHistograms: ([histogram = []], scored, fixed) => {
      const decision =
        fixed === undefined
          ? fitHistogram(histogram, scored ?? 1, labels, positive)
          : fixedDecision(histogram, scored ?? 1, fixed, positive);
      return atTarget(decision, target);
    },
  };
}
