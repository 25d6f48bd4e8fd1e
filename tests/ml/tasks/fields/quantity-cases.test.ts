// A trained extractor gives the right quantity, unit and date for letters that are written unlike its training letters.

import { expect, it } from 'vitest';
import { newLetters, trainOnCase } from '../../../support/form-cases.ts';
import { cacheAssertions } from '../../../support/cached-assertions.ts';

cacheAssertions();

it.each([
  ['quantity-read-in-part', { label: 'height_cm,tumour_mm,viral_load', rows: 30 }, ['cm', 'mm', 'copies/mL']],
  ['unit-of-the-field-lost', { schema: 'dictionary.csv' }, ['kg', 'µmol/L', 'in', '%']],
])('finds the units and the values of %s', async (name, options, units) => {
  const { form, fill } = await trainOnCase(name, options);
  expect(form.fields).toMatchObject(units.map((unit) => ({ unit })));
  for (const { letter, field, right } of newLetters(name))
    expect.soft(await fill(letter, field), letter).toMatchObject({
      value: Number.parseFloat(right),
      ...(right.endsWith('not marked') && { review: null }),
    });
});

it('converts to the unit in a description, and marks a number with unparsed adjoining text for review', async () => {
  const { fill } = await trainOnCase('unit-of-the-field-lost', { schema: 'pydantic.json' });
  expect(await fill('Weight 165.0 lb.', 'weight')).toMatchObject({ value: 74.8 });
  for (const written of ['120 Pfund', '95 kgf', '7O kg', '80/85 kg', '80 kg 500', '80 grand'])
    expect.soft((await fill(`Weight ${written}.`, 'weight')).review, written).not.toBeNull();
});

it('reads a UCUM code, and keeps the unit of the letters out of the declared form', async () => {
  const { form, dataset, fill } = await trainOnCase('json-schemas-refused', { schema: 'ucum.json' });
  expect(form.fields).toMatchObject([{ unit: 'mmHg' }, { unit: 'mmHg' }]);
  expect(dataset.declaredForm?.fields[1]).not.toHaveProperty('unit');
  expect(await fill('Blood pressure 131/72 mmHg.', 'sbp')).toMatchObject({ value: 131, review: null });
});

it('marks a notation as ambiguous if only unrelated digits would resolve it', async () => {
  const name = 'notation-settled-by-unrelated-digits';
  const { fill } = await trainOnCase(name, { label: 'viral_load,admitted', rows: 30 });
  for (const { letter, field, right } of newLetters(name)) {
    const { value, review } = await fill(letter, field);
    expect.soft([String(value), review], letter).toEqual([right, 'ambiguous']);
  }
});

it('marks a bound that is written in words for review', async () => {
  const { fill } = await trainOnCase('range-or-bound-not-marked', { label: 'lvef', rows: 30 });
  expect(await fill('LVEF 55% or more.', 'lvef')).toMatchObject({ value: 55, review: 'bound' });
  expect(await fill('LVEF exceeds 55%.', 'lvef')).toMatchObject({ value: 55, review: 'bound' });
  expect(await fill('LVEF 55%.', 'lvef')).toMatchObject({ value: 55, review: null });
});

it('reads a date with a short year, and marks one that does not exist', async () => {
  const { fill } = await trainOnCase('unread-value-is-not-stated', { label: 'admitted', rows: 30 });
  expect(await fill('Admitted on 12 Mar 24.', 'admitted')).toMatchObject({ value: '2024-03-12' });
  expect(await fill('Admitted on 31/06/2021.', 'admitted')).toMatchObject({ value: null, review: 'unread' });
});
