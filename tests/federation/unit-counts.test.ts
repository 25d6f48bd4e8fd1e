// The hospital and the patient as units of a study's results.

import { expect, it } from 'vitest';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { sayAurocGap, sayLead, sayOmissions } from '../../src-enclave/common/i18n/unit-messages.ts';
import { readTestCounts } from '../../src-enclave/federation/counts/test-counts.ts';
import { counted, countScores, judgeScores, poolScores, type ScoredRow } from '../support/pooled-scores.ts';
import { countLines } from '../../src-enclave/reports/describe-counts.ts';
import { studyView } from '../support/screens/study-views.ts';

/** The second model knows only the hospital's prevalence, and the first also separates the labels by `distance`. */
function hospital(positives: number, distance: number, length = 100): ScoredRow[] {
  const [random, prior] = [createRandom(positives, 'hospital'), Math.log(positives / (length - positives))];
  return Array.from({ length }, (_, row) => ({
    isCase: row < positives,
    score: prior + 0.2 * (random.normal() + (row < positives ? distance : 0)),
    other: prior + 0.2 * random.normal(),
  }));
}
const perfect = (positives: number, length = 20): ScoredRow[] =>
  Array.from({ length }, (_, row) => ({ isCase: row < positives, score: (row < positives ? 8 : -8) + row / 100 }));

it('warns of a model that only recognises the hospital', () => {
  const hospitals = [5, 10, 60].map((positives) => hospital(positives, 0));
  const [ash = 0, birch = 0, cedar = 0] = hospitals.map((rows) => judgeScores(rows).metrics.auroc ?? 0);
  const { model, alone = model } = poolScores(hospitals);
  expect(model.withinHospitals?.auroc).toBeCloseTo((475 * ash + 900 * birch + 2400 * cedar) / 3775, 12);
  expect(model.withinHospitals?.interval?.low).toBeLessThan(0.5);
  expect(sayAurocGap(model, 'en')).toMatch(/^The pooled AUROC is 0\.[78]\d\d, but within hospitals it is only 0\.[45]/);
  const count = { topic: 'results', state: 'done', fewest: 3, deadline: null, pooled: { model } } as const;
  const [heading, warning] = countLines(
    { ...count, awaited: [], hospitals: ['a', 'b', 'c'], byHospital: [] },
    studyView().terms,
  );
  expect([heading, warning]).toEqual([
    expect.stringContaining('not clearly better than chance'),
    `warning: ${sayAurocGap(model, 'en')}`,
  ]);
  expect(sayLead('Local-only', alone, 'en')).toContain('shows no clear gain');
});

it('compares models within hospitals, where pooling hides most of the gain', () => {
  const { model, alone } = poolScores([5, 10, 60].map((positives) => hospital(positives, 1.5)));
  expect((model.auroc ?? 1) - (alone?.auroc ?? 0)).toBeLessThan(0.12);
  expect(alone?.withinHospitals?.lead?.low).toBeGreaterThan(0.15);
  expect(sayAurocGap(poolScores([30, 31, 32].map((positives) => hospital(positives, 1.5))).model, 'en')).toBeNull();
});

it('withholds what grouping has made meaningless, and keeps the exact AUROC within hospitals', () => {
  const { model } = poolScores([1, 2, 3, 2, 1, 3, 2, 2, 1, 3].map((positives) => perfect(positives)));
  expect(model).toMatchObject({ auroc: null, calibration: [], withinHospitals: { auroc: 1 }, finding: { found: 20 } });
  expect(sayOmissions(model, 'en')).toEqual([
    expect.stringContaining('AUROC is withheld'),
    expect.stringContaining('bins and curves are withheld'),
  ]);
});

it('gives a single hospital its exact AUROC, however many rows it has', () => {
  for (const rows of [hospital(5, 1, 15), hospital(3000, 1, 6000)])
    expect(poolScores([rows]).model.auroc).toBeCloseTo(judgeScores(rows).metrics.auroc ?? 0, 12);
});

it('counts five letters of a patient as one patient', () => {
  const once = [30, 40, 50].map((positives) => hospital(positives, 1.5));
  const repeated = once.map((rows) =>
    rows.flatMap((row, at) => Array.from({ length: 5 }, () => ({ ...row, person: `p${at}` }))),
  );
  const [{ model: one }, { model: five }] = [poolScores(once), poolScores(repeated)];
  expect([one.patients, five.patients, five.examples]).toEqual([undefined, 300, 1500]);
  for (const name of ['sensitivity', 'specificity', 'ppv', 'npv'] as const)
    expect(five.finding?.[name]?.low).toBeCloseTo(one.finding?.[name]?.low ?? 0, 6);
  expect(five.withinHospitals?.interval?.low).toBeCloseTo(one.withinHospitals?.interval?.low ?? 0, 2);
});

it('sends no small number of leaked rows, and states a range', () => {
  const rows = perfect(10);
  expect(countScores(rows, 1)).toEqual(countScores(rows, 4));
  expect(poolScores([rows, rows, rows], [30, 2, 0]).model.leftOut).toEqual({ min: 31, max: 34, isChecked: true });
  expect(poolScores([rows, rows, rows], [0, 0]).model.leftOut?.isChecked).toBe(false);
});

it('sends the same sums for one to four positives that are ranked equally well', () => {
  const [first, ...others] = [1, 2, 3, 4].map(
    (positives) => readTestCounts(counted, countScores(perfect(positives)), 'model').units,
  );
  for (const units of others) expect(units).toEqual(first);
});
