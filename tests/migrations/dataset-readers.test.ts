// A dataset that faulty readers have read says what may be wrong in it, by the kind of its source.

import { expect, it } from 'vitest';
import { readersVersion } from '../../src-enclave/common/schemas/datasets/dataset.ts';
import { misreadWarning, misreadingsOf } from '../../src-enclave/migrations/dataset-readers.ts';

const source = { fileName: 'letters', encoding: null, sizeBytes: 1, rows: 1, rowErrors: 0 };
const card = { task: 'classification' as const, labels: ['no', 'yes'] };

it.each([
  ['text-folder', /µg may have become mg/, /filter|15 digits/],
  ['fhir-ndjson', /patient’s name and address/, /filter/],
  ['workbook', /hidden by a filter.*leading zeros/, /PDF/],
  ['json-lines', /15 digits/, /filter/],
  ['csv', /numbered rows/, /filter|PDF|15 digits/],
])('lists only the known reader faults that apply to a source of the kind %s', (kind, named, unnamed) => {
  const said = misreadingsOf({ ...card, source: { ...source, kind } }).map(({ message }) => message);
  expect(said.join(' ')).toMatch(named);
  expect(said.join(' ')).not.toMatch(unnamed);
});

// The first readers took only these kinds.
it.each(['csv', 'json-lines', 'parquet', 'workbook', 'omop', 'table-folder', 'text-folder', 'fhir-ndjson'])(
  'warns before training on %s, unless the current readers imported it',
  (kind) => {
    expect(misreadWarning({ ...card, dataset: 'letters', source: { ...source, kind } })).toMatchObject([
      { code: 'misread', message: expect.stringMatching(/^The dataset letters .* Import the dataset again\.$/) },
    ]);
    expect(
      misreadWarning({ ...card, dataset: 'letters', source: { ...source, kind, readers: readersVersion } }),
    ).toEqual([]);
  },
);

it.each([
  ['json-lines', 'multi-label', ['0', '1'], ['label-values']],
  ['csv', 'multi-label', ['-1.0', '0.0', '1.0', 'has_fracture'], ['label-values']],
  ['csv', 'multi-label', ['0 1 0 1', '1 0 0 1'], ['label-values']],
  ['csv', 'multi-label', ['asthma', 'asthma#gout', 'gout'], ['label-lists']],
  ['csv', 'multi-label', [': ["asthma"', ']', 'choices'], ['label-values', 'label-lists']],
  ['csv', 'multi-label', ['250.00', '401.9'], ['codes']],
  ['json-lines', 'classification', ['401.1', '428.2'], ['codes']],
  ['conll', 'spans', ['drug'], ['conll']],
  ['json-lines', 'spans', ['drug'], ['offsets']],
  ['table-folder', 'spans', ['drug'], ['conll', 'annotators', 'offsets']],
  ['json-lines', 'chat', [], ['ratings', 'responses']],
  ['parquet', 'generation', [], ['ratings', 'responses']],
  ['omop', 'classification', ['no', 'yes'], ['parts']],
  ['fhir-ndjson', 'pretraining', [], ['embedded']],
  ['csv', 'classification', ['0', '1'], []],
  ['csv', 'multi-label', ['E11.9', 'I10'], []],
  ['csv', 'multi-label', ['0', '1', '2', '3', '4', '5'], []],
  ['json-lines', 'pretraining', [], []],
] as const)(
  'after version 2 of the readers, %s for %s with the labels %j may have the faults %j',
  (kind, task, labels, faults) => {
    const codes = (readers: number): readonly string[] =>
      misreadingsOf({ task, labels: [...labels], source: { ...source, kind, readers } }).map(({ code }) => code);
    expect(codes(2)).toEqual(faults.map((fault) => `misread-${fault}`));
    expect(codes(readersVersion)).toEqual([]);
  },
);

it.each([
  [20, ['misread-choices']],
  [40, []],
])('suspects lost choices only if the label counts do not exceed the 50 rows (%i each)', (rows, codes) => {
  const labels = ['asthma', 'gout'];
  const lengths = { median: 1, p95: 1, longest: 1 };
  const statistics = {
    labels: labels.map((label) => ({ label, rows })),
    groups: [],
    people: null,
    years: null,
    lengths,
  };
  const read = { ...source, kind: 'json-lines', rows: 50, readers: 2 };
  expect(misreadingsOf({ task: 'multi-label', labels, statistics, source: read }).map(({ code }) => code)).toEqual(
    codes,
  );
});
