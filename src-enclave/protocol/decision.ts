// How a classifier's logits become probabilities and a label: what was fitted on held-out rows after training. Plain data, saved as
// decision.json beside the adapter (docs/adapter-format.md). A model without one gives the softmax of its logits, and the likeliest label.

import { z } from 'zod';

const count = z.int().nonnegative();
const probability = z.number().min(0).max(1);

/** What a threshold gives on some rows: cases at or above it, and other rows. */
export const operatingPointSchema = z.object({ threshold: probability, found: count, falseAlarms: count });
export type OperatingPoint = z.infer<typeof operatingPointSchema>;

export const decisionSchema = z.object({
  schema: z.literal(1),
  /** Logits are multiplied by it: the inverse of a temperature. */
  scale: z.number().positive(),
  /** Held-out rows that it was fitted on. */
  rows: count,
  /** Of two labels, the one that is looked for. Null with more labels: the likeliest is given. */
  finding: z
    .object({
      /** Its place among the labels. */
      label: z.int().min(0).max(1),
      /** Added to its scaled logit (Platt scaling). */
      shift: z.number(),
      /** It is given where its probability is at least this. */
      threshold: probability,
      /** The threshold that training chose: `threshold` differs where a person has moved it. */
      fitted: probability,
      /** Among the held-out rows. */
      cases: count,
      /** Where the threshold can be moved to, on the held-out rows: the highest first. */
      points: z.array(operatingPointSchema).max(100),
    })
    .nullable(),
});
export type Decision = z.infer<typeof decisionSchema>;

/** Below this share of the rows a label is rare: always giving the other one would look like skill. */
export const rareBelow = 0.4;

const yesWords = /^(?:1|1\.0|y|yes|true|pos|positive?|present|j|ja|wahr|positiv|vorhanden)$/i;

/**
 * Which of two labels is looked for: a clearly rarer one, else the one that says yes, else the rarer if it is rare, else the second.
 * @param counts Rows of each label.
 */
export function findingLabel(labels: readonly string[], counts: readonly number[]): 0 | 1 {
  const [first = 0, second = 0] = counts;
  const rarer = first < second ? 0 : 1;
  const share = Math.min(first, second) / Math.max(1, first + second);
  const [isFirstYes, isSecondYes] = labels.map((label) => yesWords.test(label.trim()));
  if (share >= 1 / 4 && isFirstYes !== isSecondYes) return isFirstYes === true ? 0 : 1;
  return share < rareBelow ? rarer : 1;
}
