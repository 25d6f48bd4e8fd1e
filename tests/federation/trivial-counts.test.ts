// A study pools the scores of copying the input and of the commonest response, and judges its model by them.

import { expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { describeCount } from '../../src-enclave/common/i18n/count-messages.ts';
import { renderMessage } from '../../src-enclave/common/i18n/sentence.ts';
import { withTaskCounts } from '../../src-enclave/common/schemas/study/count-terms.ts';
import { countViewSchema, type Pooled } from '../../src-enclave/common/schemas/study/counts.ts';
import { termRows } from '../../src-enclave/common/schemas/study/term-rows.ts';
import { pooledFigures } from '../../src-enclave/federation/counts/pooled-figures.ts';
import { countedIn, testCounts } from '../../src-enclave/federation/counts/test-counts.ts';
import { writtenMetrics, type Answered } from '../../src-enclave/ml/training/evaluation/generation-metrics.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';

const results = { results: 'pooled', countsUnits: true, hidesSmallCounts: true } as const;
const terms = {
  ...sampleTerms(),
  recipe: { ...sampleTerms().recipe, task: 'generation' as const, labels: [] },
  counts: withTaskCounts(results, 'generation'),
};
const counted = countedIn(terms);

const words = 'small left pleural effusion with mild basal atelectasis'.split(' ');
/** The model writes the first words of the reference: at least `known`, and up to two more. */
const rowsOf = (count: number, known: number, commonest: string | null): Answered[] =>
  Array.from({ length: count }, (_, row) => ({
    input: '',
    wanted: words.join(' '),
    written: words.slice(0, known + (row % 3)).join(' '),
    trivial: { copy: 'there is a small left pleural effusion and the heart is normal', commonest },
  }));

function pooledOf(...hospitals: readonly (readonly Answered[])[]): Pooled {
  const counts = hospitals.map((rows) => {
    const texts = rows.map(() => ({ target: { kind: 'completion', start: 1 } as const }));
    const model = { metrics: writtenMetrics(rows, null), confusion: null, probabilities: [], said: [] };
    return testCounts(counted, { texts, lossRows: 0 }, { model });
  });
  const sum = counts.reduce((total, one) => total.map((word, at) => word + (one[at] ?? 0)));
  return expectDefined(pooledFigures(counted, sum), 'figures');
}

function described(pooled: Pooled, language: 'en' | 'de' = 'en') {
  const view = { topic: 'results', state: 'done', fewest: 2, hospitals: ['ash', 'birch'], pooled, byHospital: [] };
  return describeCount(countViewSchema.parse({ ...view, awaited: [], deadline: null }), terms, language);
}

it('pools to the same scores as a centralised evaluation, and nearly the same intervals', () => {
  const [ash, birch] = [rowsOf(36, 5, 'no acute finding'), rowsOf(24, 5, 'small effusion')];
  const [{ model }, whole] = [pooledOf(ash, birch), writtenMetrics([...ash, ...birch], null)];
  for (const name of ['copy', 'commonest'] as const)
    for (const score of ['rouge1', 'rouge2', 'rougeL'] as const)
      expect(model.trivialResponses?.[name]?.[score]).toBeCloseTo(whole.trivialResponses?.[name]?.[score] ?? -1, 6);
  expect(model.rouge1Interval?.low).toBeCloseTo(whole.rouge1Interval?.low ?? -1, 2);
  expect(model.trivialResponses?.copy.lead?.high).toBeCloseTo(whole.trivialResponses?.copy.lead?.high ?? -1, 2);
});

it('uses the copy baseline for a hospital without a commonest response, so that no other hospital’s score is exposed', () => {
  const { copy, commonest } =
    pooledOf(rowsOf(30, 5, 'no acute finding'), rowsOf(30, 5, null)).model.trivialResponses ?? {};
  expect([copy?.rouge1, commonest?.rouge1]).toEqual([expect.closeTo(0.4, 6), expect.closeTo(0.2, 6)]);
  expect(pooledOf(rowsOf(30, 5, null), rowsOf(30, 5, null)).model.trivialResponses).not.toHaveProperty('commonest');
});

it('shows both trivial baselines and the model’s lead', () => {
  const pooled = pooledOf(rowsOf(30, 5, 'no acute finding'), rowsOf(30, 5, 'no acute finding'));
  const { table, notes, doubt } = described(pooled);
  expect(table?.rows.map(([name, , rouge1]) => [name, rouge1])).toEqual([
    ['Study model', '85.3% (83–88%)'],
    ['Copying the input', '40.0%'],
    ['Each hospital’s commonest response', '0.0%'],
  ]);
  expect(notes).toContainEqual(expect.stringContaining('The model’s lead is'));
  expect(doubt).toBeUndefined();
  expect(described(pooled, 'de').table?.rows[1]?.[0]).toBe('Kopieren der Eingabe');
});

it('calls a model unusable if it scores below copying the input', () => {
  expect(described(pooledOf(rowsOf(30, 0, null), rowsOf(30, 0, null))).doubt?.text).toMatch(
    /^This model is not usable, because copying the input .* would help/,
  );
});

it('is stated in the terms, and only for a generative model', () => {
  expect(termRows(terms).map(({ says }) => renderMessage(says))).toContainEqual(
    expect.stringContaining('copying the input'),
  );
  expect([withTaskCounts(results, 'classification'), withTaskCounts({ feasibility: true }, 'chat')]).toEqual([
    results,
    { feasibility: true },
  ]);
});
