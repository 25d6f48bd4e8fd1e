// Detects labels that a hospital seems to have coded the other way round, from a shared model's probabilities on its held-out rows. It
// ignores predicted labels, because a swap can move the shared threshold so far that they are wrong at the honest hospitals instead.

import { groupBy } from '../../base/group-by.ts';
import type { EncodedText } from '../batching/encode.ts';
import { countLabels } from '../collapse-detection.ts';
import { binaryAuroc } from './metrics.ts';
import { z95 } from '../../protocol/results/confidence-intervals.ts';
import { sumBy } from '../../base/sums.ts';

/** A row in a choice between two labels. `score` is the model's probability of the positive one. */
type Row = { readonly score: number; readonly isPositive: boolean };

/** A probability this close to 0.5 favours neither label, so a model that has learned nothing raises no suspicion. */
const undecidedMargin = 0.05;
/** Hospitals' shares of a label often differ by less than this for clinical reasons. */
const minShareGap = 0.3;

/** The hospital's numbers of training rows with the positive label and with the other one. */
type Counts = readonly [positives: number, negatives: number];

/**
 * True if the label that prevails at this hospital is the rarer one according to the model, by a wide and significant gap. The training rows
 * make the hospital's share precise, so this works with a weak model and few held-out rows.
 */
function isShareMirrored(rows: readonly Row[], [positives, negatives]: Counts, comparisons: number): boolean {
  const held = rows.filter(({ isPositive }) => isPositive).length;
  const own = (positives + held + 1) / (positives + negatives + rows.length + 2);
  const expected = Math.min(0.99, Math.max(0.01, sumBy(rows, ({ score }) => score) / rows.length));
  const standardError = Math.sqrt(sumBy(rows, ({ score }) => (score - expected) ** 2)) / rows.length;
  const margin = Math.max(undecidedMargin, 3 * standardError);
  const side = Math.sign(own - 0.5);
  if (side * (2 * held - rows.length) <= 0 || side * (0.5 - expected) < margin) return false;
  // By the Chernoff bound, a calibrated model shows such a gap with a probability of at most exp(-rows · divergence).
  const divergence = expected * Math.log(expected / own) + (1 - expected) * Math.log((1 - expected) / (1 - own));
  return Math.abs(own - expected) > minShareGap && rows.length * divergence > Math.log(comparisons / 0.01);
}

/** True if the model ranks the rows below chance, favours the other label in most of them, or expects the opposite shares. */
function isContradicted(rows: readonly Row[], training: Counts, comparisons: number): boolean {
  // This is the tail bound exp(-z² / 2), with Bonferroni's correction.
  const limit = (level: number): number => Math.sqrt(2 * Math.log(comparisons / level));
  const positives = rows.filter(({ isPositive }) => isPositive).length;
  const area = binaryAuroc(
    rows.map(({ score }) => score),
    rows.map(({ isPositive }) => isPositive),
  );
  // The z statistic of the Mann-Whitney test.
  const ranking = ((area ?? 0.5) - 0.5) * Math.sqrt((12 * positives * (rows.length - positives)) / (rows.length + 1));
  // A good ranking shows that the labels are right, however much their shares differ from those at other hospitals.
  if (ranking > z95) return false;
  if (isShareMirrored(rows, training, comparisons)) return true;
  const against = rows.filter(({ score, isPositive }) => (isPositive ? 0.5 - score : score - 0.5) > undecidedMargin);
  return -ranking > limit(0.01) || (2 * against.length - rows.length) / Math.sqrt(rows.length) > limit(0.05);
}

/** Returns the labels that seem to be swapped with another, or inverted in a multi-label task. Other tasks have none. */
export function swappedLabels(
  probabilities: readonly ArrayLike<number>[],
  texts: readonly Pick<EncodedText, 'target'>[],
  labels: readonly string[],
  train: typeof texts = [],
): readonly string[] {
  const rows = texts.map(({ target }, at) => ({ target, of: (label: number) => probabilities[at]?.[label] ?? 0.5 }));
  const ofLabel = (label: number): Row[] =>
    rows.flatMap(({ target, of }) =>
      target.kind === 'labels' ? { score: of(label), isPositive: target.labels.includes(label) } : [],
    );
  const counts = countLabels(train, labels.length);
  const count = (label: number): number => counts[label] ?? 0;
  const kind = texts[0]?.target.kind;
  if (kind === 'labels')
    return labels.filter((_, label) =>
      isContradicted(ofLabel(label), [count(label), train.length - count(label)], labels.length),
    );
  if (kind !== 'class') return [];
  const byClass = groupBy(rows, ({ target }) => (target.kind === 'class' ? target.label : null));
  const ofPair = (one: number, other: number): Row[] =>
    [one, other].flatMap((label) =>
      (byClass.get(label) ?? []).map(({ of }) => ({
        score: of(one) === of(other) ? 0.5 : of(one) / (of(one) + of(other)),
        isPositive: label === one,
      })),
    );
  const pairs = (labels.length * (labels.length - 1)) / 2;
  // Among many classes, a rare one loses to a common one even if its labels are right, so both must occur here.
  const compared = [...labels.keys()].filter((label) => labels.length === 2 || byClass.has(label));
  const swapped = new Set(
    compared.flatMap((one, at) =>
      compared
        .slice(0, at)
        .flatMap((other) =>
          isContradicted(ofPair(one, other), [count(one), count(other)], pairs) ? [one, other] : [],
        ),
    ),
  );
  return labels.filter((_, label) => swapped.has(label));
}
