// The rule for review marks what is unlike a field's training examples, leaves plain values alone, and stores nothing about few people.

import { describe, expect, it } from 'vitest';
import { formFiguresOf } from '../../../../src-enclave/federation/counts/form-counts.ts';
import { wordHeadOf, wordTensors } from '../../../../src-enclave/ml/model/adapters/word-file.ts';
import type { Field, FieldValue, Form } from '../../../../src-enclave/common/schemas/tasks/fields/form.ts';
import { sayReview } from '../../../../src-enclave/common/i18n/form-messages.ts';
import { linearExtractor } from '../../../../src-enclave/ml/training/fields/extractor.ts';
import { fitAtSite } from '../../../../src-enclave/ml/training/fields/fit-at-site.ts';
import { mergeWindows } from '../../../../src-enclave/ml/training/fields/generative.ts';
import { Letter } from '../../../../src-enclave/ml/training/fields/letter.ts';
import { trainOnCase } from '../../../support/form-cases.ts';
import { cacheAssertions } from '../../../support/cached-assertions.ts';

cacheAssertions();

const anyReason: unknown = expect.any(String);

describe.each([
  [
    'impossible-value-not-marked',
    'creatinine_mg_dl,platelets',
    [
      ['Creatinine was 88.4.', 'creatinine_mg_dl', { value: 88.4, review: 'size' }],
      ['Platelet count 250000.', 'platelets', { value: 250_000, review: 'size' }],
      ['Platelet count 2.', 'platelets', { value: 2, review: 'size' }],
      ['Platelet count 250 lakh.', 'platelets', { review: anyReason }],
      ['Urine creatinine 2.1 mg/dL.', 'creatinine_mg_dl', { review: 'context' }],
      ['Creatinine rose by 1.1 mg/dL.', 'creatinine_mg_dl', { review: anyReason }],
      ['Bilirubin 1.1 mg/dL.', 'creatinine_mg_dl', { review: anyReason }],
      ['Platelets clumped.', 'platelets', { value: null, review: 'unread' }],
      ['Her creatinine is 4.4 mg/dL today.', 'creatinine_mg_dl', { value: 4.4, review: null }],
      ['The wound has healed. Platelet count 35.', 'platelets', { value: 35, review: null }],
      ['The wound has healed.', 'platelets', { value: null, review: null }],
    ],
  ],
  [
    'unread-value-is-not-stated',
    'admitted,nyha',
    [
      ['Admitted on 31/06/2021.', 'admitted', { value: null, review: 'unread', quote: { start: 16, end: 24 } }],
      ['Admitted on Easter Monday.', 'admitted', { value: null, review: 'unread' }],
      ['Discharged on 20/06/2021.', 'admitted', { review: anyReason }],
      ['NYHA 7.', 'nyha', { review: anyReason }],
      ['Killip class II.', 'nyha', { review: anyReason }],
      ['NYHA II. NYHA IV.', 'nyha', { review: 'rival' }],
      ['Admitted on 20 June 2021.', 'admitted', { value: '2021-06-20', review: null }],
    ],
  ],
  [
    'another-person-or-time',
    'diabetes,weight_kg,lvef',
    [
      ['LVEF 25% in 2018, now 50%.', 'lvef', { review: anyReason }],
      ['LVEF 25%, now 50%.', 'lvef', { review: 'rival' }],
      ['Weight 70.0 kg. She weighs 82.0 kg.', 'weight_kg', { review: 'rival' }],
      ['The wheelchair weighs 60.0 kg.', 'weight_kg', { review: anyReason }],
      ['Donor:\nWeight 70.0 kg.', 'weight_kg', { review: anyReason }],
      ['Weight 70.0 kg, LVEF 55%.', 'weight_kg', { value: 70, review: null }],
      ['Wt 70.', 'weight_kg', { review: anyReason }],
      ['BW 154 lb.', 'weight_kg', { review: anyReason }],
      ['Known diabetes insipidus.', 'diabetes', { review: anyReason }],
      ['Weight 70.0 kg. She weighs 70.0 kg.', 'weight_kg', { value: 70, review: null }],
    ],
  ],
] as const)('%s', async (name, label, sentences) => {
  const { dataset, form, fill } = await trainOnCase(name, { label });

  for (const [sentence, field, wanted] of sentences)
    it(`reviews "${sentence}"`, async () => {
      expect(await fill(`Seen in clinic. ${sentence} Review in 6 weeks.`, field)).toMatchObject(wanted);
    });

  it('marks values in held-out letters for review only as ambiguous', async () => {
    for (const { first } of [...dataset.examples.validation, ...dataset.examples.test])
      for (const field of form.fields)
        expect((await fill(first, field.name)).review, `${field.name}: ${first}`).toBeOneOf([null, 'ambiguous']);
  });
});

const dose: Field = { name: 'dose', type: 'number', decimals: 0 };
const form: Form = { fields: [dose] };
const rowOf = (text: string, value: FieldValue, person: string) => ({
  ids: [],
  typeIds: [],
  target: { kind: 'labels', labels: [] } as const,
  person,
  filled: { text, values: [value] },
});
const rowsWith = (words: (row: number) => string) =>
  Array.from({ length: 40 }, (_, row) => rowOf(`Slept badly. Dose ${50 + row} mg${words(row)}.`, 50 + row, `p${row}`));
const uniform = rowsWith(() => '');
const reviewAfter = async (rows: typeof uniform, text: string) =>
  linearExtractor(form, await fitAtSite(form, rows, {}))(new Letter(text))[0]?.review;

it('marks a new word only where the training letters are uniform', async () => {
  const varied = rowsWith((row) => ` x${String.fromCodePoint(97 + (row % 20))}`);
  expect(await reviewAfter(uniform, 'Dose 60 mg weekly.')).toBe('context');
  expect(await reviewAfter(varied, 'Dose 60 mg weekly.')).toBeNull();
});

it('marks a new unit of a field that has none to convert it to', async () => {
  expect(await reviewAfter(uniform, 'Dose 60 g.')).toBe('unit');
});

it('treats a word or a magnitude as familiar only if five people have it, however many letters they have', async () => {
  const withRare = (people: number, text: string, value: number) => [
    ...uniform,
    ...Array.from({ length: 10 }, (_, row) => rowOf(text, value, `rare${row % people}`)),
  ];
  for (const [text, value, reason] of [
    ['Dose 60 mg badly.', 60, 'context'],
    ['Dose 9000 mg.', 9000, 'size'],
  ] as const) {
    expect(await reviewAfter(withRare(4, text, value), text)).toBe(reason);
    expect(await reviewAfter(withRare(5, text, value), text)).toBeNull();
  }
});

it('stores the profile with the extractor, and refuses an incomplete one', async () => {
  const head = await fitAtSite(form, uniform, {});
  const tensors = new Map(wordTensors(head));
  expect(wordHeadOf(tensors, 1)).toEqual(head);
  tensors.delete('profile_traits');
  expect(wordHeadOf(tensors, 1)).toBeNull();
});

it('marks nothing for review with an extractor that has no profile', async () => {
  const { profile: _none, ...words } = await fitAtSite(form, uniform, {});
  expect(linearExtractor(form, words)(new Letter('Dose 60 mg weekly.'))).toMatchObject([{ value: 60, review: null }]);
});

it('marks a number that a generative model left unread, and a second value', () => {
  const letter = new Letter('Dose 60 mg, now 80 mg.');
  const responses = [null, { value: 60, quote: { start: 5, end: 10 }, doubt: null }];
  expect(responses.map((candidate) => mergeWindows(dose, [{ candidate, confidence: 1 }], letter).review)).toEqual([
    'unread',
    'rival',
  ]);
});

it('reports the share of values to review over all fields, including one whose own counts are suppressed', () => {
  const pooled = formFiguresOf({ fields: [dose, { name: 'rare', type: 'date' }] }, [40, 0, 20, 2, 50, 45, 0, 0, 0]);
  expect(sayReview(pooled, 50, 'en')).toBe(
    '20 of 100 values are marked for review (20.0%). Wrong values among the others: 2 (2.5%).',
  );
  expect(sayReview({ ...pooled, toReview: 100, wrongUnmarked: 0 }, 50, 'en')).toBe(
    '100 of 100 values are marked for review (100.0%).',
  );
});
