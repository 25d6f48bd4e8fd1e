import { describe, expect, it } from 'vitest';
import { findingOf, isNoSuccess, showsLearning } from '../../../src-enclave/common/schemas/results/run-finding.ts';
import { findingLines } from '../../../src-enclave/common/i18n/finding-messages.ts';
import { writtenColumns, writtenRows } from '../../../src-enclave/common/i18n/generation-messages.ts';
import { jsonScores } from '../../../src-enclave/ml/training/evaluation/json-fields.ts';
import { rougeN } from '../../../src-enclave/ml/training/evaluation/text-metrics.ts';
import { writtenMetrics } from '../../../src-enclave/ml/training/evaluation/generation-metrics.ts';

it('scores JSON field by field, and reports no key that few references have', () => {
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

it('puts the quality of the responses in the headline, not the perplexity', () => {
  const row = { input: 'Gout since 3 days.', wanted: 'Gout for 3 days' };
  const written = writtenMetrics([{ ...row, written: 'Gout for 4 days' }], [{ ...row, written: 'Hello' }]);
  const test = { examples: 1, loss: 1, perplexity: 3, besideUntrained: { trained: 3, untrained: 9 }, ...written };
  const [headline, , added] = findingLines(findingOf({ test }), 'en');
  expect(headline).toBe(
    'The model’s responses have 75.0% word overlap with the references (ROUGE-1), 0.0% before training. There are too few test rows for a reliable result.',
  );
  expect(added).toMatch(/^1 of 1 responses contain .*: numbers 1 \(0 before training; 0 of the reference/);
});

describe('compared with baselines that need no model', () => {
  const rows = ['gout', 'asthma', 'eczema', 'none', 'none', 'none'].map((wanted) => ({
    input: `has ${wanted} today`,
    wanted,
  }));
  function resultOf(respond: (wanted: string) => string, commonest: string | null) {
    const answered = rows.map((row) => ({
      ...row,
      written: respond(row.wanted),
      trivial: { copy: row.input, commonest },
    }));
    const written = writtenMetrics(answered, null);
    const test = { examples: 60, loss: 1, perplexity: 3, ...written };
    const finding = findingOf({ test });
    return { test, finding, lines: findingLines(finding, 'en') };
  }

  it('a model that only equals copying is not usable, and the result says what would help', () => {
    const { test, finding, lines } = resultOf((wanted) => `has ${wanted} today`, null);
    expect(test.trivialResponses).toEqual({
      copy: { exactMatch: 0, rouge1: 0.5, rouge2: 0, rougeL: 0.5, lead: { low: 0, high: 0 } },
    });
    expect(lines[0]).toMatch(/^This model is not usable, because copying the input/);
    expect(lines.join(' ')).toMatch(
      /Copying the input reaches 50.0%. No reference occurs twice, so there is no commonest response to compare\..*a larger model would help/,
    );
    expect([isNoSuccess(finding), showsLearning(finding)]).toEqual([true, false]);
    expect(writtenColumns(writtenRows(test, 'de'))).toEqual(['model', 'copy', 'wanted']);
  });

  it('a model must beat the better of the two', () => {
    const { lines } = resultOf((wanted) => (wanted === 'none' ? 'none' : 'unknown'), 'none');
    expect(lines[0]).toMatch(/^This model is not usable/);
    expect(lines.join(' ')).toContain('and always giving the commonest response 50.0%');
  });

  it('a lead is called unclear if its interval includes zero', () => {
    const { test, finding, lines } = resultOf((wanted) => (wanted === 'gout' ? 'unknown' : wanted), 'none');
    // Five scores of 1 and one of 0 have a standard error of 1/6, and t is 2.571 for five degrees of freedom.
    expect(test.rouge1Interval?.low).toBeCloseTo(5 / 6 - 2.571 / 6, 2);
    expect(test.rouge1Interval?.high).toBe(1);
    expect(lines.join(' ')).toContain('The model is not clearly better');
    expect(isNoSuccess(finding)).toBe(false);
  });
});
