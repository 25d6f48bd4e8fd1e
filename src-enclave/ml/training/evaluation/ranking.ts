// Estimates how precise an AUROC is, from each patient's share in it (DeLong et al. 1988; for several rows of a patient, Obuchowski,
// Biometrics 53, 1997). The interval is Newcombe's score interval, with its variance scaled to that estimate.

import { sumBy } from '../../../common/base/sums.ts';
import { aurocInterval, modelVariance } from '../../../common/schemas/results/auroc.ts';
import {
  differenceBetween,
  type Difference,
  type Estimate,
} from '../../../common/schemas/results/confidence-intervals.ts';
import { largestDesignEffect, rowsByPatient, trustIn, varianceRatio, type OfPerson } from './clustering.ts';

export type RankedRow = OfPerson & { readonly score: number; readonly isCase: boolean };

export type Ranking = Estimate & {
  readonly cases: number;
  readonly others: number;
  /** The numbers of patients that those rows belong to. */
  readonly patients: { readonly cases: number; readonly others: number };
  /** The factor by which the variance exceeds `modelVariance`. */
  readonly varianceRatio: number;
  /** Each patient's share of the sampling error. Their squares add up to Obuchowski's variance. */
  readonly residuals: readonly number[];
};

/** Returns, for each row, the number of rows with the other label that it is ranked correctly against. A tie counts half. */
function pairsWon(rows: readonly RankedRow[], cases: number): Float64Array {
  const won = new Float64Array(rows.length);
  let [casesAbove, othersBelow] = [cases, 0];
  const byScore = Map.groupBy([...rows.entries()], ([, { score }]) => score);
  for (const [, tied] of [...byScore].toSorted(([a], [b]) => a - b)) {
    const tiedCases = tied.filter(([, { isCase }]) => isCase).length;
    const tiedOthers = tied.length - tiedCases;
    for (const [row, { isCase }] of tied) won[row] = isCase ? othersBelow + tiedOthers / 2 : casesAbove - tiedCases / 2;
    casesAbove -= tiedCases;
    othersBelow += tiedOthers;
  }
  return won;
}

function describeSide(rows: readonly RankedRow[]) {
  const patients = rowsByPatient(rows).length;
  return {
    rows: rows.length,
    patients,
    correction: Math.sqrt(patients / Math.max(1, patients - 1)),
    largest: largestDesignEffect(rows),
  };
}

/** Returns null unless there are both positives and negatives. */
export function rankingOf(rows: readonly RankedRow[]): Ranking | null {
  const positives = describeSide(rows.filter(({ isCase }) => isCase));
  const negatives = describeSide(rows.filter(({ isCase }) => !isCase));
  const [cases, others] = [positives.rows, negatives.rows];
  if (cases === 0 || others === 0) return null;
  const won = pairsWon(rows, cases);
  const value = won.reduce((sum, pairs) => sum + pairs, 0) / (2 * cases * others);
  const residualOf = (row: number): number => {
    const [own, other] = rows[row]?.isCase ? [positives, negatives] : [negatives, positives];
    return (own.correction * ((won[row] ?? 0) / other.rows - value)) / own.rows;
  };
  const residuals = rowsByPatient(rows).map((own) => sumBy(own, residualOf));
  const cautious = (others * positives.largest + cases * negatives.largest) / rows.length;
  const estimated = varianceRatio(residuals, modelVariance(value, cases, others), cautious);
  const patients = { cases: positives.patients, others: negatives.patients };
  // A label's only patient has no residual, although the AUROC depends mostly on that patient.
  const ratio = estimated + (cautious - estimated) / Math.min(patients.cases, patients.others);
  return {
    value,
    ...aurocInterval(value, cases, others, ratio),
    cases,
    others,
    patients,
    varianceRatio: ratio,
    residuals,
  };
}

/** Returns the correlation of two AUROCs that were measured on the same rows. It is shrunk towards 0, which widens a paired interval. */
export function correlationOf({ residuals: first }: Ranking, { residuals: second }: Ranking): number {
  const product = (a: readonly number[], b: readonly number[]): number => sumBy(a, (value, at) => value * (b[at] ?? 0));
  const observed = product(first, second) / Math.sqrt(product(first, first) * product(second, second)) || 0;
  return observed * Math.min(trustIn(first), trustIn(second));
}

/** Returns the first AUROC minus the second, both on the same rows. */
export const rankingDifference = (first: Ranking, second: Ranking): Difference =>
  differenceBetween(first, second, correlationOf(first, second));
