// The warnings about leaked test rows, the score without them, and what a model card may say of it.

import { expect, it } from 'vitest';
import { leaks } from '../../../src-enclave/data/rows/leakage/find-leakage.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { sayLeakage } from '../../../src-enclave/common/i18n/leakage-messages.ts';
import { leakageMetrics, leakageWarnings } from '../../../src-enclave/workflows/runs/evaluation/leakage-result.ts';
import { describeFinding } from '../../../src-enclave/workflows/runs/release/run-result.ts';
import { judgeLogits } from '../../../src-enclave/ml/tasks/single-label/evaluator.ts';

const firstOf = (rows: number, all: number, flag: number = leaks.duplicate) => ({
  flags: new Uint8Array(all).fill(flag, 0, rows),
});

it('warns if more than 2% of the test rows are affected', () => {
  expect(leakageWarnings(firstOf(2, 100))).toEqual([]);
  expect(leakageWarnings(firstOf(3, 100))).toEqual([
    { code: 'test-rows-repeated', message: expect.stringMatching(/^3 of 100 test rows duplicate a training row,/) },
  ]);
  const [warning] = leakageWarnings({ ...firstOf(1, 3, leaks.samePatient), patientColumn: 'mrn' });
  expect(warning?.message).toMatch(
    /^1 of 3 test rows belongs to patients who are also in the training set.*--person "mrn"/,
  );
});

// Every tenth row is positive, and the model finds those among the first 150.
const texts = Array.from({ length: 200 }, (_, row) => ({
  ids: [],
  typeIds: [],
  target: classTarget(row % 10 === 0 ? 1 : 0),
}));
const judged = judgeLogits(
  texts.map((_, row) => [0, row % 10 === 0 && row < 150 ? 1 : -1]),
  texts,
  ['no', 'yes'],
  null,
);
const withLeaked = (rows: number) => ({ ...judged.metrics, ...leakageMetrics(firstOf(rows, 200), judged, texts) });

it('scores a rare finding by its F1, if the other rows have a positive', () => {
  expect(sayLeakage(withLeaked(100), 'en')).toEqual([
    'This result may be too optimistic: 100 of 200 test rows overlap with the training set (same text: 100). On the other 100 rows, the result is F1 66.7%.',
  ]);
  expect(sayLeakage(withLeaked(195), 'de')[0]).toContain('keinen positiven Fall');
  expect(withLeaked(0)).toEqual(judged.metrics);
});

it('scores structured extraction by whole forms', () => {
  const form = { right: 2, baselineRight: 0, toReview: 0, wrongUnmarked: 1, fields: [] };
  const said = [2, 2, 1].map((right) => ({ right, given: 2, wanted: 2 }));
  const tested = { metrics: { examples: 3, loss: 0, form }, confusion: null, said };
  const { leakage } = leakageMetrics(firstOf(1, 3), tested, texts.slice(0, 3));
  expect(leakage?.without).toEqual({ examples: 2, measure: 'wholeForms', score: 0.5 });
});

it('publishes no small count, and nothing beside a privacy guarantee', () => {
  expect(describeFinding({ test: withLeaked(100) })[0]).toContain('training set. On the other 100 rows');
  for (const rows of [3, 20, 180]) {
    const [card] = describeFinding({ test: withLeaked(rows) });
    expect(card).toContain('The figures are suppressed');
    expect(card).not.toContain('of 200 test rows overlap');
  }
  expect(describeFinding({ test: withLeaked(100), hiding: {} })[0]).not.toContain('optimistic');
});
