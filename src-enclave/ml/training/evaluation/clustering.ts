// Several rows of one patient carry less information than as many patients. An interval allows for that through the design effect, the
// factor by which the variance exceeds that of independent rows (Korn and Graubard, Survey Methodology 24, 1998).

import { meanOf, sumBy } from '../../../common/base/sums.ts';

export type OfPerson = { readonly person?: string | undefined };

/** Returns the indices of each patient's rows. A row without a patient ID counts as a patient of its own. */
export const rowsByPatient = (rows: readonly OfPerson[]): readonly (readonly number[])[] => [
  ...Map.groupBy([...rows.keys()], (row) => rows[row]?.person ?? row).values(),
];

/** Returns the number of patients as a metric, or an empty object without patient IDs. */
export const patientsIn = (rows: readonly OfPerson[]): { readonly patients?: number } =>
  rows.some(({ person }) => person !== undefined) ? { patients: rowsByPatient(rows).length } : {};

/** Returns the design effect if all rows of a patient were copies of each other. */
export const largestDesignEffect = (rows: readonly OfPerson[]): number =>
  sumBy(rowsByPatient(rows), ({ length }) => length ** 2) / Math.max(1, rows.length);

/**
 * Returns how far to trust a variance from these residuals, from 0 to 1. A good model's variance rests on a few patients with errors, and is
 * too low exactly if the test set was lucky. Their number is estimated as in Satterthwaite's approximation.
 * tests/bench/interval-coverage.ts measures the result.
 */
export function trustIn(residuals: readonly number[]): number {
  const patients = sumBy(residuals, (residual) => residual ** 2) ** 2 / sumBy(residuals, (residual) => residual ** 4);
  return 1 - 1 / patients || 0;
}

/**
 * Returns the ratio of an observed variance to an assumed one, shrunk towards a cautious value.
 * @param residuals Each patient's summed deviation from the estimate. Their squares add up to the observed variance.
 */
export function varianceRatio(residuals: readonly number[], assumed: number, cautious: number): number {
  const observed = sumBy(residuals, (residual) => residual ** 2);
  if (!(assumed > 0 && observed > 1e-9 * assumed)) return cautious;
  return cautious + trustIn(residuals) * (observed / assumed - cautious);
}

/** Returns the design effect of the mean of `valueOf` over the rows. It is 1 if no patient has several. */
export function designEffectOf<Row extends OfPerson>(rows: readonly Row[], valueOf: (row: Row) => number): number {
  const patients = rowsByPatient(rows);
  if (patients.length === rows.length) return 1;
  const [values, largest] = [rows.map(valueOf), largestDesignEffect(rows)];
  const mean = meanOf(values);
  const residuals = patients.map((own) => sumBy(own, (row) => (values[row] ?? 0) - mean));
  const independent = sumBy(values, (value) => (value - mean) ** 2) * (1 - 1 / patients.length);
  return Math.max(1, Math.min(largest, varianceRatio(residuals, independent, largest)));
}
