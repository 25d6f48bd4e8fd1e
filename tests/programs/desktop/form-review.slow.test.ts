import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { FormReview, type Extractor } from '../../../src-enclave/programs/desktop/models/form-review.ts';
import type { DatasetRow } from '../../../src-enclave/common/schemas/datasets/dataset.ts';
import { statedIn } from '../../../src-enclave/common/schemas/tasks/fields/index.ts';
import { GivenLabels, hasNewLabels } from '../../../src-enclave/data/registry/given-labels.ts';
import type { HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { permissionFor } from '../../../src-enclave/data/registry/permission.ts';
import { saveForm } from '../../../src-enclave/data/registry/reviewed-forms.ts';
import { asJsonLines, filledLetters, letterColumns } from '../../support/filled-forms.ts';
import { serviceIn } from '../../support/label-service.ts';
import { importFile, pilotApproval, pilotStudy, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { cacheAssertions } from '../../support/cached-assertions.ts';

cacheAssertions();

const [dataset, by] = ['hips', 'J. Lindqvist'];
const letters = filledLetters(40);
const grams = { name: 'weight_kg', type: 'number', unit: 'g', decimals: 0 } as const;

/** Gives each letter's weight in grams. It is unsure of the letters that state none. */
const extractor: Extractor = {
  filler: { model: 'grams' },
  form: { fields: [grams] },
  batchSize: 16,
  fill: async (texts) =>
    await Promise.resolve(
      texts.map((text) => {
        const [, weight] = /weight was ([\d,]+)/.exec(text) ?? [];
        const value = weight === undefined ? null : Math.round(1000 * Number(weight.replace(',', '.')));
        return [{ field: grams, value, confidence: value === null ? 0.5 : 0.99, quote: null, review: null }];
      }),
    ),
};

async function queued(data: HospitalData, start = 0): Promise<number[]> {
  const { rows, later, next } = await new FormReview(data).queue(extractor, { dataset, start }, Date.now());
  return later === 0 ? rows : [...rows, ...(await queued(data, next))];
}

async function imported(rows: readonly object[] = letters) {
  const opened = await serviceIn(temporaryFolder());
  const path = join(temporaryFolder(), 'hips.jsonl');
  writeFileSync(path, asJsonLines(rows));
  for (const record of [pilotStudy, pilotApproval]) opened.data.records.add(record, Date.now());
  const task = { task: 'fields', dataset, title: 'Hips', noun: 'letter', description: '', licence: '' } as const;
  const card = await importFile(opened.data, path, questionAnswers({ task, fields: { columns: letterColumns } }));
  const save = async (row: number, name: string, entry: string) =>
    await saveForm(opened.data, { dataset, version: 1, row, by, entries: [{ name, entry }] }, Date.now());
  const show = async (row: number) =>
    await new FormReview(opened.data).show(extractor, { dataset, version: 1, row }, Date.now());
  return { ...opened, card, save, show };
}

it('sorts by certainty, converts units, and puts saved forms into a version that the consent covers', async () => {
  const { data, home, service, card, save, show } = await imported();
  const rows = await queued(data);
  expect([rows.slice(0, 4), rows.slice(16, 20), rows.slice(32, 34)].flat()).toEqual([
    3, 7, 11, 15, 19, 23, 27, 31, 35, 39,
  ]);
  expect((await show(0)).values).toMatchObject([
    { value: letters[0]?.weight_kg, score: { right: 23, given: 23 } },
    ...(['side', 'fever', 'drug'] as const).map((name) => ({
      field: { name },
      score: null,
      saved: letters[0]?.[name],
    })),
  ]);
  await save(3, 'weight_kg', '72,5');
  expect((await show(3)).values[0]).toMatchObject({ value: null, saved: 72.5 });
  await expect(save(3, 'weight_kg', '<5')).rejects.toMatchObject({ code: 'option-invalid' });
  await expect(save(3, 'drug', 'not in the letter')).rejects.toMatchObject({ code: 'option-invalid' });
  await service.end();

  const again = await serviceIn(home);
  expect(hasNewLabels(again.data.vault, card)).toBe(true);
  for (const _ of [1, 2]) expect(await again.service.handlers.labelling.keep({ dataset })).toEqual({ version: 2 });
  const next = again.data.datasets.version(dataset, 2).card;
  expect(next).toMatchObject({ rows: card.rows, reviewed: { of: 1, forms: 1 } });
  const stored: DatasetRow[] = await Readable.from(again.data.datasets.rows(next)).toArray();
  const values = Object.fromEntries(statedIn(stored[3]?.outcome ?? '').map(([name, value]) => [name, value]));
  expect(values).toMatchObject({ weight_kg: 72.5, side: letters[3]?.side, fever: letters[3]?.fever });
  const question = { dataset, version: 2, study: pilotStudy.id, atMs: Date.now() };
  expect(permissionFor(question, again.data).kind).toBe('permitted');
  const later = await queued(again.data);
  expect([later.length, later.includes(3)]).toEqual([39, false]);
});

it('erases the forms of a withdrawn patient, and refuses every call once the consent is withdrawn', async () => {
  const { data, service, card, save, show } = await imported();
  for (const row of [0, 5]) await save(row, 'weight_kg', '80');
  const request = { scope: 'list' as const, keys: ['p0'], dataset: null };
  await service.handlers.withdrawals.withdraw({ request, hospital: 'North' });
  expect([...new GivenLabels(data.vault, card).outcomes().keys()]).toEqual([5]);
  await expect(show(0)).rejects.toMatchObject({ code: 'option-invalid' });
  await expect(save(1, 'weight_kg', '80')).rejects.toMatchObject({ code: 'option-invalid' });
  await service.handlers.labelling.keep({ dataset });
  const rows = await queued(data);
  expect([rows.length, rows.includes(5)]).toEqual([37, false]);
  await service.handlers.records.withdrawConsent({ id: data.records.consentsOf(dataset)[0]?.id ?? '' });
  await expect(show(5)).rejects.toMatchObject({ code: 'not-permitted' });
  await expect(save(5, 'weight_kg', '80')).rejects.toMatchObject({ code: 'not-permitted' });
});

it('refuses to save an unfilled row with only some of its fields', async () => {
  const empty = { weight_kg: null, side: null, fever: null, drug: null };
  const { data, card, save, show } = await imported(
    letters.map((one, row) => (row === 2 ? { ...one, ...empty } : one)),
  );
  expect((await show(2)).values.map(({ field }) => field.name)).toEqual(Object.keys(empty));
  await expect(save(2, 'weight_kg', '80')).rejects.toMatchObject({ code: 'form-incomplete' });
  expect(new GivenLabels(data.vault, card).outcomes().size).toBe(0);
  const entries = Object.keys(empty).map((name) => ({ name, entry: '' }));
  await saveForm(data, { dataset, version: 1, row: 2, by, entries }, Date.now());
  await save(2, 'weight_kg', '80');
  expect((await show(2)).values[0]).toMatchObject({ saved: 80 });
});

it('suggests nothing from a model that is wrong, or that was measured on too few unseen forms', async () => {
  const { data } = await imported();
  const wrong: Extractor = { ...extractor, fill: async (texts) => (await extractor.fill(texts)).toReversed() };
  const trained: Extractor = { ...extractor, filler: { from: 'run', id: 'trained' } };
  for (const model of [wrong, trained]) {
    const { values } = await new FormReview(data).show(model, { dataset, version: 1, row: 0 }, Date.now());
    expect(values[0]).toMatchObject({ value: null, quote: null, score: null });
  }
});

it('suggests values for every row except those of the test set', async () => {
  const { data, card, show } = await imported();
  const stored: DatasetRow[] = await Readable.from(data.datasets.rows(card)).toArray();
  expect(card.rows.test).toBeGreaterThan(0);
  for (const [row, { part }] of stored.entries()) {
    const { isTestRow, values } = await show(row);
    expect(isTestRow).toBe(part === 'test');
    expect(values[0]).toMatchObject(
      isTestRow ? { value: null, quote: null, score: null } : { value: letters[row]?.weight_kg },
    );
  }
});

it('does not show an imported number that the redacted letter lacks', async () => {
  const { show } = await imported(letters.map((one, row) => (row === 3 ? { ...one, weight_kg: 77.7 } : one)));
  const shown = await show(3);
  expect(shown.values[0]?.isHidden).toBe(true);
  expect(JSON.stringify(shown)).not.toContain('77.7');
});
