import { expect, it } from 'vitest';
import { firstForm } from '../../../src-renderer/features/new-study/first-form.ts';
import { datasetEntry } from '../../support/data-samples.ts';
import { consent } from '../../support/governance-samples.ts';

it('fills in what the user looked for, and the hospital that signed for another dataset', () => {
  const card = { ...datasetEntry().card, dataset: 'unsigned', labels: ['no', 'yes'] };
  const finding = { description: 'pleural effusion', purpose: 'To find it.' };
  expect(
    firstForm({ run: null, plan: null, card, finding, records: [consent], offices: [], models: [] }),
  ).toMatchObject({
    title: 'Pleural effusion',
    purpose: 'To find it.',
    office: consent.hospital,
    hospitals: `${consent.hospital}\n`,
    labels: [
      { name: 'no', meaning: '' },
      { name: 'yes', meaning: 'pleural effusion' },
    ],
  });
});

it('prefers the form that the schema declares to the one that depends on the rows', () => {
  const formWith = (decimals: number) => ({ fields: [{ name: 'weight', type: 'number' as const, decimals }] });
  const card = { ...datasetEntry().card, form: formWith(1) };
  const known = { run: null, plan: null, finding: null, records: [], offices: [], models: [] };
  expect(firstForm({ ...known, card }).extracted).toEqual({ form: formWith(1) });
  expect(firstForm({ ...known, card: { ...card, declaredForm: formWith(2) } }).extracted).toEqual({
    form: formWith(2),
  });
});
