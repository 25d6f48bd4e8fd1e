// Detects labels that a hospital seems to have coded the other way round, from how a shared model ranks rows that it was not fitted on.
// Predicted labels and label shares alone prove nothing, because they also differ at an honest hospital with other patients.

import { sumBy } from '../../../common/base/sums.ts';
import { labelsOf, type Targeted } from '../../model/objectives/objective.ts';
import { binaryAuroc } from './metrics.ts';

/** `logits` has the shape [models, labels]. Rows are compared only within a `fold`, because each fold has its own models. */
type RankedRow = Targeted & { readonly logits: readonly ArrayLike<number>[]; readonly fold?: number };

/** A row in a choice between two labels. */
type Choice = { readonly scores: readonly number[]; readonly isPositive: boolean; readonly fold: number | undefined };

/** With many rows, a model that does not suit a hospital's texts can be significantly below chance, but not by this much. */
const maxAuroc = 0.42;
/** The levels for `criticalZ`. With two classes they give 3.3, and 2.0 if the hospital's share of a label mirrors the study's. */
const [level, levelIfMirrored] = [0.005, 0.14];
/** A share is mirrored if it lies at least this far on one side of a half, and the study's share on the other side. */
const minMajority = 0.15;

/** Returns the AUROC within folds, and the z statistic of the stratified Mann-Whitney test. */
function ranking(choices: readonly Choice[], model: number): { readonly auroc: number; readonly z: number } {
  let [excess, pairs, variance] = [0, 0, 0];
  for (const rows of Map.groupBy(choices, ({ fold }) => fold).values()) {
    const truths = rows.map(({ isPositive }) => isPositive);
    const positives = sumBy(truths, Number);
    const own = positives * (rows.length - positives);
    const auroc = binaryAuroc(
      rows.map(({ scores }) => scores[model] ?? 0),
      truths,
    );
    excess += own * ((auroc ?? 0.5) - 0.5);
    pairs += own;
    variance += (own * (rows.length + 1)) / 12;
  }
  return { auroc: 0.5 + excess / pairs, z: excess / Math.sqrt(variance) };
}

/** The z statistic at which the tail bound exp(-z² / 2) reaches a level, with Bonferroni's correction. */
const criticalZ = (significance: number, comparisons: number): number =>
  Math.sqrt(2 * Math.log(comparisons / significance));

function isReversed(choices: readonly Choice[], comparisons: number, studyShare = 0.5): boolean {
  const majority = sumBy(choices, ({ isPositive }) => Number(isPositive)) / choices.length - 0.5;
  const isMirrored = Math.abs(majority) >= minMajority && majority * (studyShare - 0.5) < 0;
  // The model with the strongest evidence decides, so that a good ranking overrules a model that has learned nothing.
  const rankings = choices[0]?.scores.map((_, model) => ranking(choices, model)) ?? [];
  const [{ auroc, z } = { auroc: 0.5, z: 0 }] = rankings.toSorted((a, b) => Math.abs(b.z) - Math.abs(a.z));
  return auroc < maxAuroc && -z > criticalZ(isMirrored ? levelIfMirrored : level, comparisons);
}

/** Keeps one row of each person, because the test assumes independent rows. */
export const onePerPerson = <Row extends { readonly person?: string | undefined }>(rows: readonly Row[]): Row[] => [
  ...new Map(rows.map((row) => [row.person ?? row, row])).values(),
];

/**
 * Returns the labels that seem to be swapped with another, or inverted in a multi-label task. Other tasks have none.
 * @param shares Each label's share of the rows in the whole study, if it is known.
 */
export function swappedLabels(
  rows: readonly RankedRow[],
  classes: number,
  shares: ArrayLike<number> = [],
): readonly number[] {
  const [labels, kind] = [Array.from({ length: classes }, (_, label) => label), rows[0]?.target.kind];
  const choice = (row: RankedRow, label: number, other?: number): Choice => ({
    scores: row.logits.map((own) => (own[label] ?? 0) - (other === undefined ? 0 : (own[other] ?? 0))),
    isPositive: labelsOf(row).includes(label),
    fold: row.fold,
  });
  if (kind === 'labels')
    return labels.filter((label) =>
      isReversed(
        rows.map((row) => choice(row, label)),
        classes,
        shares[label],
      ),
    );
  if (kind !== 'class') return [];
  const pairs = (classes * (classes - 1)) / 2;
  // A class of n rows cannot give a z beyond √(3n). Skipping such classes saves most pairs if there are many.
  const minRows = classes === 2 ? 1 : criticalZ(level, pairs) ** 2 / 3;
  const groups = [...Map.groupBy(rows, (row) => labelsOf(row)[0] ?? 0)].filter(([, own]) => own.length >= minRows);
  const swapped = groups.flatMap(([one, own], at) =>
    groups.slice(0, at).flatMap(([other, others]) => {
      const choices = [...own, ...others].map((row) => choice(row, one, other));
      return isReversed(choices, pairs, classes === 2 ? shares[one] : undefined) ? [one, other] : [];
    }),
  );
  return [...new Set(swapped)].toSorted((a, b) => a - b);
}
