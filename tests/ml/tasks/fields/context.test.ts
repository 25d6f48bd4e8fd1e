// The linear extractor reads whether a value is affirmed, current and the patient's, and reads options by their numbers.

import { expect, it } from 'vitest';
import type { Field, FieldValue } from '../../../../src-enclave/common/schemas/tasks/fields/form.ts';
import { formFiller } from '../../../../src-enclave/ml/training/fields/fill-form.ts';
import { fitAtSite } from '../../../../src-enclave/ml/training/fields/fit-at-site.ts';
import { newLetters, trainOnCase } from '../../../support/form-cases.ts';
import { cacheAssertions } from '../../../support/cached-assertions.ts';

cacheAssertions();

type Wordings = Readonly<Record<string, FieldValue>>;
const diabetes: Field = { name: 'diabetes', type: 'boolean' };
const plain = { 'She has diabetes.': true, 'No diabetes.': false, 'Lives alone.': null };

const rowsOf = (wordings: Wordings, people = 10) =>
  Object.entries(wordings).flatMap(([text, value]) =>
    Array.from({ length: people }, (_, row) => ({
      ids: [],
      typeIds: [],
      target: { kind: 'labels', labels: [] } as const,
      filled: { text: `${text} CRP ${20 + row}.`, values: [value] },
    })),
  );

async function trained(field: Field, wordings: Wordings) {
  const form = { fields: [field] };
  const fill = formFiller(form, await fitAtSite(form, rowsOf(wordings), {}));
  return async (text: string) => (await fill(`${text} CRP 31.`))[0];
}

it('ends a negation with its clause or word, and extends it over a list', async () => {
  const { fill } = await trainOnCase('negation-reversed', { label: 'diabetes' });
  for (const { letter, field, right } of newLetters('negation-reversed'))
    expect.soft([letter, (await fill(letter, field)).value]).toEqual([letter, right === 'yes']);
  expect((await fill('Her diabetes control is normal.', 'diabetes')).value).not.toBe(false);
  expect(await fill('Known diabetes.', 'diabetes')).toMatchObject({ value: true, review: null });
  expect(await fill('Diabetes was excluded.', 'diabetes')).toMatchObject({ value: false, review: null });
});

it('does not take the value of a relative, a goal or an earlier time', async () => {
  const { fill } = await trainOnCase('another-person-or-time', { label: 'diabetes,weight_kg,lvef' });
  const filled = newLetters('another-person-or-time').map(({ letter, field }) => fill(letter, field));
  expect(await Promise.all(filled)).toMatchObject([
    { value: null, review: 'person' },
    { review: 'uncertain' },
    { value: null, review: 'time' },
    { value: null, review: 'person' },
    { value: 50, review: 'time' },
  ]);
  expect(await fill('Her son weighs 95.0 kg. She weighs 61.0 kg.', 'weight_kg')).toMatchObject({ value: 61 });
});

it('reads an option by the number in its label', async () => {
  const { fill } = await trainOnCase('options-named-by-their-code', { schema: 'dictionary.csv' });
  for (const { letter, field, right } of newLetters('options-named-by-their-code'))
    expect(await fill(letter, field)).toMatchObject({ value: right, review: null });
  expect(await fill('ECOG 1-2.', 'ecog')).toMatchObject({ review: 'range' });
  expect(await fill('Has 2 children. Review in 3 weeks.', 'ecog')).toMatchObject({ value: null });
});

it('reads Arabic for Roman numerals, and marks ranges and bounds of options', async () => {
  const { fill } = await trainOnCase('range-or-bound-not-marked', { label: 'nyha,lvef' });
  expect(await fill('Seen in clinic. NYHA 3. Review in 6 weeks.', 'nyha')).toMatchObject({
    value: 'III',
    review: null,
  });
  for (const text of ['NYHA II-III.', 'NYHA II/III.', 'NYHA 2 or 3.', 'NYHA class II to class III.'])
    expect.soft([text, (await fill(text, 'nyha')).review]).toEqual([text, 'range']);
  for (const text of ['NYHA >II.', 'At least NYHA class II.', 'NYHA III or worse.'])
    expect.soft([text, (await fill(text, 'nyha')).review]).toEqual([text, 'bound']);
});

const coded = (name: string, ...labels: readonly string[]): Field => ({
  name,
  type: 'category',
  options: labels.map((label, at) => ({ label, code: String(at + 1) })),
});

it.each<[string, Field, Wordings]>([
  ['a score of 0 or 1', { name: 'ecog', type: 'boolean' }, { 'ECOG 0.': false, 'ECOG 1.': true, 'Well.': null }],
  ['codes', coded('risk', 'Healthy', 'Ill'), { 'ASA 1.': 'Healthy', 'ASA 2.': 'Ill', 'Has 2 sons.': null }],
  [
    'numbers that differ from the codes',
    coded('mrs', '0: well', '1: slight'),
    { 'mRS 0.': '0: well', 'mRS 1.': '1: slight', 'Seen.': null },
  ],
  [
    'a box of a checkbox',
    { name: 'symptoms___1', title: 'Symptoms (choice=Cough)', type: 'boolean' },
    { 'Symptoms: no rash but cough.': true, 'Symptoms: rash, no cough.': false },
  ],
  ['sex from pronouns', coded('sex', 'male', 'female'), { 'He has no pain.': 'male', 'She fell in 2019.': 'female' }],
  [
    'a family history',
    { name: 'fhx_diabetes', type: 'boolean' },
    { 'Her mother has diabetes.': true, 'No family history of diabetes.': false, 'She has diabetes.': null },
  ],
  [
    'a birth weight',
    { name: 'bw', type: 'number', unit: 'kg', decimals: 1 },
    { 'Birth weight 3.2 kg.': 3.2, 'She weighed 2.9 kg at birth.': 2.9, 'Feeds well.': null },
  ],
  [
    'German',
    diabetes,
    {
      'Bekannter Diabetes.': true,
      'Kein Diabetes.': false,
      'Ein Diabetes besteht nicht.': false,
      'Lebt allein.': null,
    },
  ],
  [
    'Spanish',
    diabetes,
    { 'Padece diabetes.': true, 'Sin diabetes.': false, 'No consta diabetes.': false, 'Vive sola.': null },
  ],
  [
    'French',
    { name: 'diabète', type: 'boolean' },
    { 'Diabète ancien.': true, 'Pas de diabète.': false, 'Vit seule.': null },
  ],
])('learns %s without marking any value for review', async (_, field, wordings) => {
  const fill = await trained(field, wordings);
  for (const [text, value] of Object.entries(wordings))
    expect.soft({ text, ...(await fill(text)) }).toMatchObject({ text, value, review: null });
});

it('learns from examples that a relative does not count', async () => {
  const fill = await trained(diabetes, { ...plain, 'Her mother has diabetes.': null });
  expect(await fill('She has diabetes.')).toMatchObject({ value: true, review: null });
  expect(await fill('His uncle has diabetes.')).toMatchObject({ value: null });
});

it('marks a German sentence about a relative for review, and keeps its value', async () => {
  const fill = await trained(diabetes, { 'Sie hat Diabetes.': true, 'Kein Diabetes.': false, 'Lebt allein.': null });
  expect(await fill('Ihre Schwester hat Diabetes.')).toMatchObject({ value: true, review: 'person' });
});

it('stores an assertion as usual only if five people have it', async () => {
  const usualWith = async (people: number) => {
    const rows = [...rowsOf(plain), ...rowsOf({ 'Her mother has diabetes.': true }, people)];
    return (await fitAtSite({ fields: [diabetes] }, rows, {})).usualAssertions;
  };
  expect(await usualWith(4)).toEqual(await usualWith(0));
  expect(await usualWith(5)).not.toEqual(await usualWith(0));
});

it('keeps the list of negations for an extractor that has no usual assertions', async () => {
  const form = { fields: [diabetes] };
  const { usualAssertions: _none, ...head } = await fitAtSite(form, rowsOf(plain), {});
  const fill = formFiller(form, head);
  expect(await fill('She has diabetes.')).toMatchObject([{ value: true }]);
  expect(await fill('Non-smoker with diabetes.')).toMatchObject([{ value: false }]);
});
