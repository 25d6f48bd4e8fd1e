import { describe, expect, it } from 'vitest';
import { findingOf } from '../../../src-enclave/common/schemas/results/run-finding.ts';
import { findingLines } from '../../../src-enclave/common/i18n/finding-messages.ts';
import { jsonScores } from '../../../src-enclave/ml/training/evaluation/json-fields.ts';
import { rougeN } from '../../../src-enclave/ml/training/evaluation/text-metrics.ts';
import { unsupportedIn } from '../../../src-enclave/ml/training/evaluation/unsupported.ts';
import { writtenMetrics } from '../../../src-enclave/ml/training/evaluation/generation-metrics.ts';

describe('what an answer has and its input does not', () => {
  it.each([
    ['I am seventy six years old.', 'A 76-year-old.', []],
    ['I am seventy six years old.', 'A 67-year-old.', ['number 67']],
    ['Sie ist sechsundsiebzig.', '76 Jahre, seit drei Tagen Husten.', ['number drei']],
    ['Surgery in nineteen eighty five, and in two thousand and four.', 'Operated in 1985 and 2004.', []],
    ['Metformin five hundred milligrams.', 'Metformin 500mg.', []],
    ['Metformin 500 mg for 5 days.', 'Metformin 5 mg, then 500 mcg.', ['dose 5 mg', 'dose 500 mcg']],
    ['Bisoprolol 2,5 mg, Heparin 5.000 IE', 'Bisoprolol 2.5 mg, heparin 5000 units', []],
    ['Takes two point five M G.', 'Takes 2.5 mg.', []],
    ['Cough and fever.', '1. Cough\n2. Fever. No one knows of a B12 deficiency.', []],
    ['Seen by Doctor Kumar for gout.', 'Dr. Kumar and Dr. Miller gave metformin.', ['name Miller', 'name metformin']],
  ])('%s → %s', (input, answer, wanted) => {
    const found = unsupportedIn(answer, input);
    expect(found.map(({ kind, start, end }) => `${kind} ${answer.slice(start, end)}`)).toEqual(wanted);
  });
});

it('scores JSON field by field, and names no key that few answers have', () => {
  const wanted = JSON.stringify({ drugs: ['a', 'b'], dose: { mg: 5 } });
  expect(
    jsonScores([
      { wanted, written: '```json\n{"dose":{"mg":"5"},"drugs":["B","a"]}\n```' },
      { wanted, written: '{"drugs":["a","c"]}' },
      { wanted, written: '{"drugs":["a"' },
      { wanted: '{"rare":1}', written: '{"rare":NaN}' },
    ]),
  ).toEqual({
    valid: 0.5,
    f1: (2 * 4) / (5 + 10),
    fields: [
      { field: 'drugs', answers: 3, f1: (2 * 3) / (4 + 6) },
      { field: 'dose.mg', answers: 3, f1: (2 * 1) / (1 + 3) },
    ],
  });
  expect(jsonScores([{ wanted: 'Gout.', written: '{}' }])).toBeNull();
});

it('counts words of every script in ROUGE', () => {
  expect(rougeN('患者咳嗽', '患者发热', 1).f1).toBe(0.5);
  expect(rougeN('Übelkeit', 'belkeit', 1).f1).toBe(0);
});

it('leads with the answers, not with the perplexity', () => {
  const row = { input: 'Gout since 3 days.', wanted: 'Gout for 3 days' };
  const written = writtenMetrics([{ ...row, written: 'Gout for 4 days' }], [{ ...row, written: 'Hello' }]);
  const test = { examples: 1, loss: 1, perplexity: 3, besideUntrained: { trained: 3, untrained: 9 }, ...written };
  const [headline, , added] = findingLines(findingOf({ test }), 'en');
  expect(headline).toBe(
    'The model’s responses have 75.0% word overlap with the references (ROUGE-1), 0.0% before training. There are too few test rows for a reliable result.',
  );
  expect(added).toMatch(
    /^1 of 1 responses contain .*: numbers 1, doses 0, names 0 \(0 before training; 0 of the reference/,
  );
});
