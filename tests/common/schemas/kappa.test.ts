import { expect, it } from 'vitest';
import { cohensKappa } from '../../../src-enclave/common/schemas/results/kappa.ts';

/** Expands a contingency table, whose rows are the first annotator's categories, into pairs. */
const pairsOf = (table: readonly (readonly number[])[]) =>
  table.flatMap((row, a) => row.flatMap((count, b) => Array.from({ length: count }, () => [a, b] as const)));

// κ is from scikit-learn 1.9.1 (cohen_kappa_score). The intervals are from the delta method with a numerical gradient, in NumPy. The
// table with three categories is the example of Fleiss, Cohen and Everitt (1969).
it.each([
  {
    table: [
      [20, 5],
      [10, 15],
    ],
    observed: 0.7,
    value: 0.4,
    low: 0.151092,
    high: 0.648908,
  },
  {
    table: [
      [106, 10, 4],
      [22, 28, 10],
      [2, 12, 6],
    ],
    observed: 0.7,
    value: 0.42857143,
    low: 0.3233,
    high: 0.533843,
  },
  {
    table: [
      [2, 3],
      [1, 94],
    ],
    observed: 0.96,
    value: 0.48051948,
    low: 0.047349,
    high: 0.91369,
  },
  {
    table: [
      [1, 9],
      [8, 2],
    ],
    observed: 0.15,
    value: -0.7,
    low: -1,
    high: -0.388588,
  },
])('gives κ = $value and its interval', ({ table, observed, value, low, high }) => {
  const kappa = { value: expect.closeTo(value, 7), low: expect.closeTo(low, 5), high: expect.closeTo(high, 5) };
  expect(cohensKappa(pairsOf(table))).toEqual({ n: pairsOf(table).length, observed, kappa });
});

it('never gives an interval of width zero', () => {
  // Wilson's lower limit for 50 of 50 is 0.92865, and the chance agreement is 0.68.
  const perfect = cohensKappa(
    pairsOf([
      [10, 0],
      [0, 40],
    ]),
  )?.kappa;
  expect(perfect).toEqual({ value: 1, low: expect.closeTo((0.92865 - 0.68) / 0.32, 4), high: 1 });
  const oneConstant = cohensKappa(
    pairsOf([
      [0, 0],
      [4, 46],
    ]),
  )?.kappa;
  expect(oneConstant).toEqual({ value: expect.closeTo(0, 9), low: -1, high: expect.closeTo(0.6056, 3) });
});

it('leaves κ undefined without rows, or if only one category occurs', () => {
  expect(cohensKappa([])).toBeNull();
  expect(cohensKappa(pairsOf([[7]]))).toEqual({ n: 7, observed: 1, kappa: null });
});
