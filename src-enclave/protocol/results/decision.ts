// How a classifier's logits become probabilities and a label: what was fitted on held-out rows after training. Plain data, saved as
// decision.json beside the adapter (docs/adapter-format.md). A model without one gives the softmax of its logits, and the likeliest label.

import { z } from 'zod';

const count = z.int().nonnegative();
const probability = z.number().min(0).max(1);

/** What a threshold gives on some rows: cases at or above it, and other rows. */
export const operatingPointSchema = z.object({ threshold: probability, found: count, falseAlarms: count });
export type OperatingPoint = z.infer<typeof operatingPointSchema>;

/** A threshold can be moved to find so many of 100 cases. */
export const fewestToFind = 50;
export const toFindSchema = z.int().min(fewestToFind).max(100);
export const usualToFind: readonly number[] = [50, 60, 70, 80, 90, 95, 99, 100];

/**
 * Of points with falling thresholds, the lowest that finds so many of 100 cases with the fewest false alarms: a higher one would miss
 * cases and spare no alarm.
 */
export function pointToFind<Point extends Pick<OperatingPoint, 'found' | 'falseAlarms'>>(
  points: readonly Point[],
  cases: number,
  find: number,
): Point | undefined {
  const enough = points.filter(({ found }) => 100 * found >= find * cases);
  return enough.findLast(({ falseAlarms }) => falseAlarms === enough[0]?.falseAlarms);
}

export const decisionSchema = z.object({
  schema: z.literal(1),
  /** Held-out rows that it was fitted on. */
  rows: count,
  /** Logits are multiplied by it: the inverse of a temperature. */
  scale: z.number().positive(),
  /** Of two labels, the one that is looked for. Null with more labels: the likeliest is given. */
  finding: z
    .object({
      /** Its place among the labels. */
      label: z.int().min(0).max(1),
      /** Added to its scaled logit (Platt scaling). */
      shift: z.number(),
      /** It is given where its probability is at least this. */
      threshold: probability,
      /** The threshold that training chose. */
      fitted: probability,
      /** A person has moved it, to find so many of 100 cases. */
      movedToFind: toFindSchema.optional(),
      /** Among the held-out rows. */
      cases: count,
      /** Where the threshold can be moved to, on the held-out rows: the highest first. */
      points: z.array(operatingPointSchema).max(100),
    })
    .nullable(),
  /** Where a text may have several labels: each is given where sigmoid(scale · logit + shift) is at least its threshold. */
  labels: z.array(z.object({ scale: z.number(), shift: z.number(), threshold: probability })).optional(),
});
export type Decision = z.infer<typeof decisionSchema>;

/** With the threshold that training chose, where a person has moved it. */
export function asTrained(decision: Decision | null): Decision | null {
  if (decision === null || decision.finding === null) return decision;
  const { movedToFind: _moved, ...finding } = decision.finding;
  return { ...decision, finding: { ...finding, threshold: finding.fitted } };
}

/** Below this share of the rows a label is rare: always giving the other one would look like skill. */
export const rareBelow = 0.4;

const yesWords = /^(?:1|1\.0|y|yes|true|pos|positive?|present|j|ja|wahr|positiv|vorhanden)$/i;

/** Returns the index of the label that says yes, or null unless there are two labels and exactly one of them does. */
export function affirmativeLabel(labels: readonly string[]): 0 | 1 | null {
  const [isFirstYes, isSecondYes] = labels.map((label) => yesWords.test(label.trim()));
  if (labels.length !== 2 || isFirstYes === isSecondYes) return null;
  return isFirstYes === true ? 0 : 1;
}

/**
 * Which of two labels is looked for: a clearly rarer one, else the one that says yes, else the rarer if it is rare, else the second.
 * @param counts Rows of each label.
 */
export function findingLabel(labels: readonly string[], counts: readonly number[]): 0 | 1 {
  const [first = 0, second = 0] = counts;
  const rarer = first < second ? 0 : 1;
  const share = Math.min(first, second) / Math.max(1, first + second);
  const affirmative = affirmativeLabel(labels);
  if (share >= 1 / 4 && affirmative !== null) return affirmative;
  return share < rareBelow ? rarer : 1;
}
