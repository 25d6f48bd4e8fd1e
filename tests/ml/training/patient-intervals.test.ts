// Intervals, comparisons and subgroups at one site.

import { expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { sumBy } from '../../../src-enclave/common/base/sums.ts';
import { subgroupTable } from '../../../src-enclave/common/i18n/unit-messages.ts';
import { withPositiveLabel } from '../../../src-enclave/common/schemas/results/case-figures.ts';
import { labelMetrics } from '../../../src-enclave/ml/training/evaluation/label-metrics.ts';
import { pairedWith } from '../../../src-enclave/ml/training/evaluation/paired.ts';
import { rankingOf } from '../../../src-enclave/ml/training/evaluation/ranking.ts';
import { factsOfOffice } from '../../../src-enclave/reports/journal/facts-of-study.ts';
import { publishable } from '../../../src-enclave/reports/journal/publishable.ts';
import { gainOnOwnLabels } from '../../../src-enclave/workflows/simulation/own-labels.ts';
import { atOneSite, coverageOf } from '../../support/interval-coverage.ts';
import { judgeScores, scoredTexts, type ScoredRow } from '../../support/pooled-scores.ts';
import { officeSource } from '../../support/screens/paper-samples.ts';

const random = createRandom(1, 'patients');
const once: ScoredRow[] = Array.from({ length: 60 }, (_, row) => ({
  person: `p${row}`,
  isCase: row < 20,
  score: random.normal() + (row < 20 ? 1 : -1),
  other: random.normal(),
}));
const fiveTimes = once.flatMap((row) => [row, row, row, row, row]);
const answersOf = (rows: readonly ScoredRow[]) => ({
  ...judgeScores(rows),
  labels: ['no', 'yes'],
  texts: scoredTexts(rows),
});

it('has DeLong’s variance', () => {
  // The placements are 3/4, 1, 1, 1/2 of the positives and 1, 1, 3/4, 1/2 of the negatives, each with a variance of 11/192.
  const { value, residuals = [] } =
    rankingOf([1, 2, 4, 6, 5, 7, 8, 3].map((score, row) => ({ score, isCase: row >= 4 }))) ?? {};
  expect([value, sumBy(residuals, (one) => one ** 2)]).toEqual([13 / 16, expect.closeTo(11 / 192 / 2, 12)]);
});

it('gains no precision from copies of a patient’s letter', () => {
  const [one, five] = [judgeScores(once).metrics, judgeScores(fiveTimes).metrics];
  expect(five).toMatchObject({ examples: 300, patients: 60, designEffect: 5 });
  expect(five.finding?.sensitivity).toEqual(one.finding?.sensitivity);
  expect(withPositiveLabel(five, 'no').finding?.npv).toEqual(one.finding?.ppv);
  expect(five.aurocInterval?.low).toBeCloseTo(one.aurocInterval?.low ?? 0, 2);
  const microF1Of = (rows: readonly ScoredRow[]) =>
    labelMetrics(
      [],
      rows.map(({ score }) => ({ right: Number(score > 0), given: 1, wanted: 1 })),
      rows,
    ).microF1Interval;
  expect(microF1Of(fiveTimes).low).toBeCloseTo(microF1Of(once).low, 9);
});

it.each(['accuracy', 'f1', 'macroF1'] as const)('compares by %s with the patient as the unit', (measure) => {
  const [one, five] = [once, fiveTimes].map((rows) =>
    pairedWith(answersOf(rows), judgeScores(rows, 'other').said, measure),
  );
  expect(five).toEqual(one);
});

it('covers an AUROC of 0.98 with 20 positives', () => {
  const coverage = coverageOf({ positives: 20, patients: 200, rowsPerPatient: 1, auroc: 0.98 }, atOneSite, 200);
  expect(Math.min(...coverage.values())).toBeGreaterThan(0.9);
  expect(coverage.get('AUROC')).toBeGreaterThan(0.92);
});

it('is not sure of a difference in F1 because both models found the same four positives', () => {
  const rows = Array.from({ length: 100 }, (_, row) => ({
    isCase: row < 4,
    score: row < 4 ? 3 : -3,
    other: row < 4 ? 3 : -3,
  }));
  const { difference, low, high } = pairedWith(answersOf(rows), judgeScores(rows, 'other').said, 'f1');
  expect(difference).toBe(0);
  expect(low).toBeLessThan(-0.1);
  expect(high).toBeGreaterThan(0.1);
});

const subgroup = (group: string, positives: number, flagged: number, length = 400): ScoredRow[] =>
  Array.from({ length }, (_, row) => ({ group, isCase: row < positives, score: row < flagged ? 3 : -3 }));

it('tells apart subgroups with the same accuracy', () => {
  const { metrics } = judgeScores([...subgroup('female', 20, 0), ...subgroup('male', 20, 40)]);
  expect(subgroupTable(metrics, 'en')?.rows.map((row) => row.map((cell) => cell.split(' ')[0]))).toEqual([
    ['female', '400', '20', '0.0%', '100.0%', '95.0%'],
    ['male', '400', '20', '100.0%', '94.7%', '95.0%'],
  ]);
});

it('publishes no subgroup with few positives, nor one from which their number can be derived', () => {
  const { metrics } = judgeScores([
    ...subgroup('a', 20, 20),
    ...subgroup('b', 10, 10, 100),
    ...subgroup('c', 2, 2, 50),
  ]);
  const evaluations = [{ kind: 'test', hospitals: [], model: metrics, others: [] } as const];
  const [shown] = publishable({ ...factsOfOffice(officeSource()), evaluations }).evaluations;
  expect(shown?.model.groups).toMatchObject([{ group: 'a' }]);
});

it('finds no gain for a virtual hospital where a constant prediction is right for every patient', () => {
  const rows = subgroup('all', 100, 100).map((row) => ({ ...row, other: -1 }));
  const hospitals = [{ labelCounts: [200, 0] }, { labelCounts: [100, 100] }];
  expect(
    hospitals.map((hospital) => gainOnOwnLabels(answersOf(rows), judgeScores(rows, 'other'), hospital, hospitals)),
  ).toMatchObject([
    { measure: 'accuracy', score: 1, difference: 0 },
    { measure: 'accuracy', score: expect.closeTo(0.5, 9), difference: expect.closeTo(0.5, 9) },
  ]);
});
