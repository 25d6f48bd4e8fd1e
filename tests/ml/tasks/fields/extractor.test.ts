// The linear extractor learns each type of field from values alone, keeps no rare word or identifier, and is measured by field.

import { expect, it } from 'vitest';
import { placeOf, type WordHead } from '../../../../src-enclave/ml/model/heads/word-head.ts';
import type { Form } from '../../../../src-enclave/common/schemas/tasks/fields/form.ts';
import { evaluatorOf } from '../../../../src-enclave/ml/tasks/index.ts';
import { formMetrics } from '../../../../src-enclave/ml/training/evaluation/form-metrics.ts';
import { linearExtractor } from '../../../../src-enclave/ml/training/fields/extractor.ts';
import { fitAtSite } from '../../../../src-enclave/ml/training/fields/fit-at-site.ts';
import { feature, Letter } from '../../../../src-enclave/ml/training/fields/letter.ts';
import { filledTexts, surgeryForm } from '../../../support/filled-forms.ts';
import { herNote, noteOf } from '../../../support/model-reader.ts';
import { cacheAssertions } from '../../../support/cached-assertions.ts';

cacheAssertions();

it('fills a form with every type of field, and marks inexact values for review', async () => {
  const texts = filledTexts(70);
  const words = await fitAtSite(surgeryForm, texts.slice(0, 50), {});
  const { metrics } =
    (await evaluatorOf({ task: 'fields', labels: [], form: surgeryForm }).judgeLinear?.(words, texts.slice(50))) ?? {};
  expect(metrics?.form?.right).toBe(20);

  const fill = (text: string) => linearExtractor(surgeryForm, words)(new Letter(text));
  const text =
    'The left hip was operated on 3 May 2022. Body weight was 154 lb. We started rivaroxaban today. There was no fever at night.';
  expect(fill(text).map(({ value }) => value)).toEqual([69.9, '2022-05-03', 'left', false, 'rivaroxaban']);
  expect(
    fill(text)
      .map(({ quote }) => text.slice(quote?.start, quote?.end))
      .slice(0, 3),
  ).toEqual(['154 lb', '3 May 2022', 'left']);
  expect(fill('Body weight was >90 kg.')[0]).toMatchObject({ value: 90, review: 'bound' });
  expect(fill('Nothing to report.').slice(0, 2)).toMatchObject([{ value: null, quote: null }, { value: null }]);
});

it('reads an option with a prefix or an ending, and tells it from the same word elsewhere', async () => {
  const stages = ['I', 'II', 'III', 'IV'];
  const form: Form = {
    fields: [
      { name: 'uicc', type: 'category', options: stages.map((label) => ({ label })) },
      { name: 'tumour', type: 'category', options: ['T1', 'T2', 'T3'].map((label) => ({ label })) },
    ],
  };
  // No training letter has stage IV or T3.
  const texts = Array.from({ length: 24 }, (_, row) => {
    const values = [stages[row % 3] ?? '', `T${1 + (row % 2)}`];
    const text = `NYHA ${stages[(row >> 2) % 3]}. Stadium ${values[0]}${row % 4 === 0 ? 'A' : ''}, p${values[1]}N0.`;
    return { ids: [row], typeIds: [], target: { kind: 'labels', labels: [] } as const, filled: { text, values } };
  });
  const extract = linearExtractor(form, await fitAtSite(form, texts, {}));
  const text = 'NYHA II. Stadium IVB, ypT3N0.';
  expect(extract(new Letter(text)).map(({ value, quote }) => [value, text.slice(quote?.start, quote?.end)])).toEqual([
    ['IV', 'IVB'],
    ['T3', 'ypT3'],
  ]);
});

it('keeps a word only if five people have it, and never a detected name', async () => {
  const form: Form = { fields: [{ name: 'pain', type: 'boolean' }] };
  const texts = Array.from({ length: 12 }, (_, row) => ({
    ids: [row],
    typeIds: [],
    target: { kind: 'labels', labels: [] } as const,
    person: `p${row >> 1}`,
    filled: {
      text: `Seen by Dr. Hartmann with ${row < 10 ? 'cramps' : 'ease'}${row < 8 ? ' and hiccups' : ''}.`,
      values: [row < 10],
    },
  }));
  const { terms } = await fitAtSite(form, texts, {});
  expect(['cramps', 'hiccups', 'hartmann'].map((word) => placeOf(terms, feature('word', word)) >= 0)).toEqual([
    true,
    false,
    false,
  ]);
});

it.each([
  ['an option', { name: 'hiv', type: 'boolean' }, true, false],
  ['a stated number', { name: 'load', type: 'number', decimals: 0 }, 40, null],
] as const)('learns no words from the only patient with %s', async (_, field, rare, usual) => {
  const form: Form = { fields: [field] };
  // Five people have each note, so the vocabulary does not depend on which one her six letters have.
  const notes = [herNote, noteOf('other')];
  const rowsWith = (note: string) =>
    Array.from({ length: 16 }, (_row, row) => ({
      ids: [row],
      typeIds: [],
      target: { kind: 'labels', labels: [] } as const,
      person: `p${Math.min(10, row)}`,
      filled: { text: `${row < 10 ? notes[row % 2] : note} 40`, values: [row < 10 ? usual : rare] },
    }));
  const [hers, other] = await Promise.all(notes.map((note) => fitAtSite(form, rowsWith(note), {})));
  expect(hers).toEqual(other);
});

it('gives no weight to the words of the only patient whose letters lack a cue', async () => {
  const form: Form = { fields: [{ name: 'admitted', type: 'boolean' }] };
  const train = Array.from({ length: 86 }, (_, row) => {
    const [isHers, isAdmitted] = [row >= 80, row % 2 === 0];
    const text = isHers ? herNote : `${isAdmitted ? 'inpatient' : 'discharged'} ${noteOf(`p${row}`)}`;
    const target = { kind: 'labels', labels: [] } as const;
    return {
      ids: [row],
      typeIds: [],
      target,
      person: `p${Math.min(80, row)}`,
      filled: { text, values: [isHers || isAdmitted] },
    };
  });
  const words = ['inpatient', 'discharged', ...herNote.split(' ')];
  const weighted = ({ terms, weight }: WordHead) =>
    words.filter((word) => (weight[2 * placeOf(terms, feature('word', word))] ?? 0) !== 0);
  expect(weighted(await fitAtSite(form, train, {}))).toEqual(['inpatient', 'discharged']);
});

it('counts right, missed and invented values, with the tolerance of a number', () => {
  const form: Form = {
    fields: [
      { name: 'size', type: 'number', decimals: 1 },
      { name: 'drug', type: 'text' },
    ],
  };
  const rows = [
    [
      [1.24, 'Apixaban'],
      [1.2, 'apixaban'],
    ],
    [
      [1.26, null],
      [1.2, 'heparin'],
    ],
    [
      [2, null],
      [null, null],
    ],
  ].map(([wanted = [], given = []], row) => ({
    wanted,
    given: given.map((value) => ({ value, review: row === 2 ? ('unsure' as const) : null })),
    baseline: [2, null],
  }));
  const { metrics } = formMetrics(form, rows);
  expect(metrics.form).toEqual({
    right: 1,
    baselineRight: 1,
    toReview: 2,
    wrongUnmarked: 2,
    fields: [
      { name: 'size', tolerance: 0.05, stated: 3, right: 1, missed: 1, invented: 0, baselineRight: 1 },
      { name: 'drug', stated: 1, right: 2, missed: 0, invented: 1, baselineRight: 2 },
    ],
  });
  expect(metrics.microF1).toBe(0.5);
});
