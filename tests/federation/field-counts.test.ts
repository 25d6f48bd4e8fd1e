// A study pools the F1 of the JSON fields that its terms list, and sends nothing about other fields.

import { expect, it } from 'vitest';
import { hasRareField } from '../../src-enclave/federation/counts/field-counts.ts';
import { pooledFigures } from '../../src-enclave/federation/counts/pooled-figures.ts';
import { testCounts, testCountsLength } from '../../src-enclave/federation/counts/test-counts.ts';
import { countsProblem, countTermsOf } from '../../src-enclave/common/schemas/study/count-terms.ts';
import { termRows } from '../../src-enclave/common/schemas/study/term-rows.ts';
import { fieldLines } from '../../src-enclave/common/i18n/field-messages.ts';
import { renderMessage } from '../../src-enclave/common/i18n/sentence.ts';
import { decodeTerms } from '../../src-enclave/common/schemas/study/study.ts';
import { addTo } from '../../src-enclave/security/secagg/masks.ts';
import { writtenMetrics, type Answered } from '../../src-enclave/ml/training/evaluation/generation-metrics.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';

const jsonFields = ['drug', 'dose.mg', 'route'];
const counted = { task: 'generation' as const, labels: [], jsonFields };
const rowsOf = (count: number, wanted: object, written: object | string): Answered[] =>
  Array.from({ length: count }, () => ({
    input: '',
    wanted: JSON.stringify(wanted),
    written: JSON.stringify(written),
  }));

function countsOf(rows: readonly Answered[], hidesRareFields = false): Uint32Array {
  const texts = rows.map(() => ({ target: { kind: 'completion', start: 1 } as const }));
  const model = { metrics: writtenMetrics(rows, null, jsonFields), confusion: null, probabilities: [], said: [] };
  return testCounts(
    counted,
    { texts, lossRows: 0 },
    { model },
    { groupsScores: true, hidden: new Set(), hidesRareFields },
  );
}

const ash = [
  ...rowsOf(6, { drug: ['iron', 'zinc'] }, { drug: 'iron' }),
  ...rowsOf(2, { dose: { mg: 2.5 } }, { dose: { mg: 2.5 } }),
];
const birch = [
  ...rowsOf(10, { drug: 'iron', dose: { mg: 2.5 } }, { drug: 'iron', dose: { mg: 25 } }),
  ...rowsOf(2, { drug: 'zinc' }, 'zinc'),
];

it('pools to the same scores as a centralised evaluation, and shows them in both languages', () => {
  const sum = countsOf(ash);
  addTo(sum, countsOf(birch));
  const figures = pooledFigures(counted, sum)?.model ?? { examples: 0 };
  expect(figures.json).toEqual(writtenMetrics([...ash, ...birch], null).json);
  expect(figures.json?.fields).toEqual([
    { field: 'drug', answers: 18, f1: 32 / 40 },
    { field: 'dose.mg', answers: 12, f1: 4 / 24 },
  ]);
  const [english, german] = (['en', 'de'] as const).map((language) =>
    fieldLines(jsonFields, [{ name: 'Model', figures }], language),
  );
  expect(english).toEqual([
    expect.stringContaining('90'),
    expect.stringMatching(/drug.*18.*80/),
    expect.stringMatching(/dose\.mg.*12.*17|16\.7/),
    expect.stringContaining('route'),
  ]);
  expect(german?.[1]).toMatch(/drug.*18 Referenzantworten.*80/);
});

it('counts nothing about a field that the terms do not list', () => {
  const of = (ward: string) =>
    writtenMetrics(rowsOf(5, { drug: 'iron', ward }, { drug: 'iron', ward: 'lung' }), null, jsonFields).fieldCounts;
  expect(of('lung')).toEqual(of('heart'));
  expect(of('lung')?.fields.map(({ field }) => field)).toEqual(jsonFields);
});

it('suppresses a field with fewer than five references in a single hospital’s counts', () => {
  expect([ash, birch].map((rows) => hasRareField(writtenMetrics(rows, null, jsonFields).fieldCounts))).toEqual([
    true,
    false,
  ]);
  expect(pooledFigures(counted, countsOf(ash, true))?.model.json).toEqual({
    valid: 1,
    f1: 2 / 3,
    fields: [{ field: 'drug', answers: 6, f1: 2 / 3 }],
  });
});

const chosen = { feasibility: false, results: null, compareAlone: false, validators: null, validate: null };

it('leaves the terms and the layout of a study without fields as they were', () => {
  expect(countTermsOf({ ...chosen, results: 'pooled', jsonFields: null })).toStrictEqual({
    counts: { results: 'pooled', countsUnits: true, hidesSmallCounts: true },
  });
  expect(testCountsLength({ task: 'generation', labels: [] })).toBe(96);
});

it('states the fields in the terms, and refuses them for a task that generates no text', () => {
  const terms = {
    ...sampleTerms(),
    hospitals: ['ash', 'birch', 'cedar'],
    ...countTermsOf({ ...chosen, jsonFields: 'drug, dose.mg,drug,' }),
  };
  expect(countsProblem(decodeTerms(terms))).toContain('--json-fields');
  const generating = { ...terms, recipe: { ...terms.recipe, task: 'generation' as const, labels: [] } };
  expect(countsProblem(decodeTerms(generating))).toBeNull();
  expect(
    termRows(generating)
      .map(({ says }) => renderMessage(says))
      .join('\n'),
  ).toMatch(/in these fields only: drug, dose\.mg/);
});
