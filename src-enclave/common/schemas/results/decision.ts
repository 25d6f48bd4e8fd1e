// The calibration and decision thresholds that turn a classifier's logits into probabilities and a label. They are fitted on held-out rows
// after training, and saved as decision.json next to the adapter (see docs/output-formats.md). A model without them uses the plain softmax
// and predicts the most probable label.

import { z } from 'zod';

const count = z.int().nonnegative();
const probability = z.number().min(0).max(1);

/** A threshold, with the numbers of true positives (`found`) and false positives (`falseAlarms`) at or above it. */
export const operatingPointSchema = z.object({ threshold: probability, found: count, falseAlarms: count });
export type OperatingPoint = z.infer<typeof operatingPointSchema>;

/** The lowest target sensitivity, in per cent, that a user can move the threshold to. */
export const minTargetSensitivity = 50;
export const targetSensitivitySchema = z.int().min(minTargetSensitivity).max(100);
export const targetSensitivities: readonly number[] = [50, 60, 70, 80, 90, 95, 99, 100];

/**
 * Returns the operating point with the fewest false positives that reaches a sensitivity of `find` per cent. Ties go to the lowest
 * threshold, since a higher one would miss positives for no gain. `points` must be sorted by descending threshold.
 */
export function pointAtSensitivity<Point extends Pick<OperatingPoint, 'found' | 'falseAlarms'>>(
  points: readonly Point[],
  cases: number,
  find: number,
): Point | undefined {
  const enough = points.filter(({ found }) => 100 * found >= find * cases);
  return enough.findLast(({ falseAlarms }) => falseAlarms === enough[0]?.falseAlarms);
}

const curveSchema = z
  .array(z.tuple([z.number(), z.number()]))
  .min(2)
  .max(100)
  .refine(
    (points) =>
      points.every((point, at) => point.every((value, axis) => value > (points[at - 1]?.[axis] ?? -Infinity))),
    'must rise',
  );
export type CalibrationCurve = z.infer<typeof curveSchema>;

export const decisionSchema = z.object({
  schema: z.literal(1),
  /** The number of held-out rows that the decision was fitted on. */
  rows: count,
  /** The factor that the logits are multiplied by, which is the inverse of the temperature. */
  scale: z.number().positive(),
  /** The decision rule for the positive label of a binary task. Null with more labels, where the most probable one is predicted. */
  finding: z
    .object({
      /** The index of the positive label. */
      label: z.int().min(0).max(1),
      /** The bias added to the positive label's scaled logit (Platt scaling). */
      shift: z.number(),
      /** The positive label is predicted if its probability is at least this value. */
      threshold: probability,
      /** The threshold that training chose. */
      fitted: probability,
      /** The target sensitivity in per cent, if a user has moved the threshold. */
      movedToFind: targetSensitivitySchema.optional(),
      /** The sensitivity in per cent for which training chose its threshold, if a study's terms state one. */
      fittedToFind: targetSensitivitySchema.optional(),
      /** The number of positives among the held-out rows. */
      cases: count,
      /** The selectable thresholds with their results on the held-out rows, highest threshold first. */
      points: z.array(operatingPointSchema).max(100),
      /**
       * The threshold, true positives and false positives on the held-out rows at each whole per cent and at the fitted threshold. They are
       * tuples because a study sends them with its model. Without them, only `points` can be selected.
       */
      steps: z
        .array(z.tuple([probability, count, count]))
        .max(100)
        .optional(),
    })
    .nullable(),
  /** For multi-label tasks: each label is predicted if sigmoid(scale · logit + shift) is at least its threshold. */
  labels: z.array(z.object({ scale: z.number(), shift: z.number(), threshold: probability })).optional(),
  /**
   * With many labels: points that map scale · logit + shift to the logit of the reported probability. The thresholds in `labels` apply
   * before it, so a reader that does not know the curve predicts the same labels.
   */
  curve: curveSchema.optional(),
});
export type Decision = z.infer<typeof decisionSchema>;

type Finding = NonNullable<Decision['finding']>;

/** Returns every threshold whose results on the held-out rows are known, highest first. */
export function selectablePoints({ points, steps = [] }: Finding): readonly OperatingPoint[] {
  const all = [...steps.map(([threshold, found, falseAlarms]) => ({ threshold, found, falseAlarms })), ...points];
  return [...new Map(all.map((point) => [point.threshold, point])).values()].toSorted(
    (a, b) => b.threshold - a.threshold,
  );
}

/** Returns the decision for an export. Its `steps` would show the label and the score of single held-out rows. */
export function withoutSteps(decision: Decision): Decision {
  if (decision.finding === null) return decision;
  const { steps: _steps, ...finding } = decision.finding;
  return { ...decision, finding };
}

/** Describes how a user moved the threshold, for the metrics. The result is empty if it is the one that training chose. */
export function thresholdMove({ threshold, fitted, movedToFind }: Finding): { movedToFind?: number; movedTo?: number } {
  if (movedToFind !== undefined) return { movedToFind };
  return threshold === fitted ? {} : { movedTo: threshold };
}

/** Returns the decision with its threshold reset to the one that training chose. */
export function asTrained(decision: Decision | null): Decision | null {
  if (decision === null || decision.finding === null) return decision;
  const { movedToFind: _moved, ...finding } = decision.finding;
  return { ...decision, finding: { ...finding, threshold: finding.fitted } };
}

/** A label counts as rare below this fraction of the rows, because always predicting the other label would then score well. */
export const rareBelow = 0.4;

const yesWords = /^(?:1|1\.0|y|yes|true|pos|positive?|present|j|ja|wahr|positiv|vorhanden)$/i;

/** Returns the index of the label that says yes, or null unless there are two labels and exactly one of them does. */
export function affirmativeLabel(labels: readonly string[]): 0 | 1 | null {
  const [isFirstYes, isSecondYes] = labels.map((label) => yesWords.test(label.trim()));
  if (labels.length !== 2 || isFirstYes === isSecondYes) return null;
  return isFirstYes === true ? 0 : 1;
}

/**
 * Returns the index of the positive label of two. In order of preference it is a label on less than a quarter of the rows, the label that
 * means yes, a rare label, or the second label.
 * @param counts The number of rows with each label.
 */
export function findingLabel(labels: readonly string[], counts: readonly number[]): 0 | 1 {
  const [first = 0, second = 0] = counts;
  const rarer = first < second ? 0 : 1;
  const share = Math.min(first, second) / Math.max(1, first + second);
  const affirmative = affirmativeLabel(labels);
  if (share >= 1 / 4 && affirmative !== null) return affirmative;
  return share < rareBelow ? rarer : 1;
}
