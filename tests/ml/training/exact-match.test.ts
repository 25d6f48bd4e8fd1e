// Exact match and the F1 by field keep what changes a clinical statement.

import { expect, it } from 'vitest';
import { writtenMetrics } from '../../../src-enclave/ml/training/evaluation/generation-metrics.ts';
import { exactMatch } from '../../../src-enclave/ml/training/evaluation/text-metrics.ts';

it.each([
  ['2.5 mg', '25 mg'],
  ['{"creatinine": 1.2}', '{"creatinine": 12}'],
  ['base excess -4', 'base excess 4'],
  ['HER2-', 'HER2+'],
  ['>5', '<5'],
  ['hepatitis A', 'hepatitis'],
  ['2,5 mg', '25 mg'],
  ['.5 mg', '5 mg'],
  ['<=5', '<5'],
  ['1-0-1', '101'],
  ['1/2 tablet', '12 tablet'],
  ['5%', '5'],
  ['10⁹/l', '109/l'],
  ['embolism?', 'embolism'],
  ['{"her2": "+"}', '{"her2": "-"}'],
  ['{"doses": [1, 0]}', '{"doses": [0, 1]}'],
  ['{"id": 12345678901234567}', '{"id": 12345678901234568}'],
  ['{"dose": null}', '{"dose": NaN}'],
])('tells %s from %s', (wanted, written) => {
  expect([exactMatch(written, [wanted]), exactMatch(wanted, [written])]).toEqual([0, 0]);
});

it.each([
  ['Take 2.5 mg.', ' take  2.5\nMG '],
  ['Übelkeit', 'U\u0308belkeit.'],
  ['{"drug": "Iron", "dose": {"mg": 1.20}}', '```json\n{"dose":{"mg":1.2},"drug":"iron"}\n```'],
  ['', ''],
])('takes %s and %s as equal', (wanted, written) => {
  expect(exactMatch(written, ['something else', wanted])).toBe(1);
});

it('counts a wrong sign or decimal point against its field', () => {
  const row = {
    input: '',
    wanted: '{"her2":"2+","mg":2.5,"drug":"Iron"}',
    written: '{"her2":"2-","mg":25,"drug":"iron"}',
  };
  const { exactMatch: exact, json } = writtenMetrics([row, row, row], null);
  expect([exact, json?.fields.map(({ f1 }) => f1)]).toEqual([0, [0, 0, 1]]);
});
