// The values of a form pass the identifier check, like the letter beside them.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findInValues, redactValues } from '../../../src-enclave/data/forms/form-identifiers.ts';
import { findIdentifiers } from '../../../src-enclave/data/identifiers/find-identifiers.ts';
import { maskWithEdits } from '../../../src-enclave/data/identifiers/redact-text.ts';
import type { ImportAnswers } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { outcomeOf, statedIn } from '../../../src-enclave/common/schemas/tasks/fields/index.ts';
import { misreadingsOf } from '../../../src-enclave/migrations/dataset-readers.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { exportTable } from '../../../src-enclave/workflows/runs/table/export-table.ts';
import { importFile, maskAll, openStewardData, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Imports 20 forms, of which two have an age above 89. Only every second letter states the record number and the age. */
async function imported(change: Partial<ImportAnswers> = {}) {
  const home = temporaryFolder();
  const data = await openStewardData(home);
  onTestFinished(() => data.close());
  const lines = Array.from({ length: 20 }, (_, row) => {
    const [mrn, age, weight] = [48_210_037 + 1319 * row, row < 2 ? 103 : 40 + row, 103 + row];
    const opening = row % 2 === 0 ? `MRN: ${mrn}. This ${age}-year-old patient has a cough. ` : '';
    return `${opening}The weight was ${weight} kg.,${mrn},${age},${weight},r${row}`;
  });
  const path = join(home, 'forms.csv');
  writeFileSync(path, ['note,mrn,age,weight_kg,record', ...lines].join('\n'));
  const answers = questionAnswers({
    task: { task: 'fields', dataset: 'forms', title: 'Forms', noun: 'letter', description: '', licence: '' },
    fields: { columns: { note: 'text', mrn: 'answer', age: 'answer', weight_kg: 'answer' }, recordId: 'record' },
    permission: { when: 'later' },
    ...change,
  });
  const card = await importFile(data, path, answers);
  const values: unknown[] = [];
  for await (const { outcome } of data.datasets.rows(card))
    values.push(Object.fromEntries(statedIn(outcome).map(([name, value]) => [name, value])));
  return { data, card, values };
}

it('stores no record number and no age above 89 among the values of a form', async () => {
  const { card, values } = await imported();
  expect(values.slice(0, 3)).toEqual([{ weight_kg: 103 }, { weight_kg: 104 }, { age: 42, weight_kg: 105 }]);
  expect(JSON.stringify([card.form, values])).not.toMatch(/482\d{5}/);
  expect(card.identifiers.valuesRemoved).toBe(22);
  expect(misreadingsOf(card)).toEqual([]);
  expect(misreadingsOf({ ...card, source: { ...card.source, readers: 3 } })).toMatchObject([
    { code: 'misread-form-values' },
  ]);
});

const identifiers = { ...maskAll, decisions: { ...maskAll.decisions, age: 'keep' } } as const;
const override = { reason: 'The study is about old age.', decidedBy: 'A. Steward', confirmedBy: 'B. Steward' };
const statements = { noOtherIdentifiers: true, mayWithdraw: true };
const keepingAges = {
  identifiers: { ...identifiers, override },
  'sign-off': { name: 'A. Steward', statements, secondName: 'B. Steward' },
};

it('keeps such a value only if two stewards decide so', async () => {
  await expect(imported({ identifiers })).rejects.toThrow('override-needed');
  const { values } = await imported(keepingAges);
  expect(values.slice(0, 2)).toEqual([
    { age: 103, weight_kg: 103 },
    { age: 103, weight_kg: 104 },
  ]);
});

it('exports no identifier that an earlier release stored among the values', async () => {
  const { data } = await imported(keepingAges);
  const table = new DatasetTable(data, 'forms', Date.now);
  const firstRow = async (format: 'csv' | 'redcap') => {
    const { file } = await exportTable(table, { format, language: 'en', includesText: false }, temporaryFolder());
    return readFileSync(file, 'utf8').split(/\r?\n/)[1];
  };
  expect(await firstRow('redcap')).toMatch(/^r0,+103,103$/);
  // The cards of earlier releases lack this count.
  Reflect.deleteProperty(table.card.identifiers, 'valuesRemoved');
  expect(await firstRow('redcap')).toMatch(/^r0,+103$/);
  expect(await firstRow('csv')).toMatch(/^r0,1,+\[REDACTED\],103,/);
});

it.each([
  ['Born on 3 March 1951.', '1951-03-03', false],
  ['Phone 0171 2345678.', 1_712_345_678, false],
  ['A 97-year-old man.', 97, false],
  ['A 97-year-old man of 97 kg.', 97, true],
  ['Two stents were placed on 2 March 2021.', 2, true],
])('removes a value that only a redacted passage states: %s', (letter, value, isKept) => {
  const outcome = outcomeOf([['x', value, false]]);
  expect(redactValues(outcome, letter, maskWithEdits(letter, findIdentifiers(letter)), [])).toBe(
    isKept ? outcome : '[]',
  );
});

it.each([
  ['age_at_diagnosis', 94, undefined, 1],
  ['Alter', 94.5, 'years', 1],
  ['patient_id', 48_210_037, undefined, 1],
  ['age', 94, 'days', 0],
  ['gestational_age', 120, undefined, 0],
  ['platelets', 250_000, undefined, 0],
  ['viral_load', 48_210_037, undefined, 0],
  ['year', 2019, undefined, 0],
])('tells identifiers from measurements by the field: %s %d', (name, value, unit, findings) => {
  expect(
    findInValues(outcomeOf([[name, value]]), { fields: [{ name, type: 'number', decimals: 1, unit }] }),
  ).toHaveLength(findings);
});
