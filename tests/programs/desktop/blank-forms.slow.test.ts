// Letters without labels, imported with a form and without a sign-off.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { FormReview } from '../../../src-enclave/programs/desktop/models/form-review.ts';
import { scoreOf } from '../../../src-enclave/programs/desktop/models/form-suggestions.ts';
import { isSignedOff } from '../../../src-enclave/common/schemas/datasets/dataset.ts';
import { labellingSplit } from '../../../src-enclave/common/schemas/datasets/labelling.ts';
import { missedIdentifierId } from '../../../src-enclave/common/schemas/datasets/text-sample.ts';
import { datasetView } from '../../../src-enclave/data/registry/dataset-view.ts';
import { FormDrafts } from '../../../src-enclave/data/registry/form-drafts.ts';
import { signOff, storedSample } from '../../../src-enclave/data/registry/import-sign-off.ts';
import { permissionFor } from '../../../src-enclave/data/registry/permission.ts';
import { draftForm, keepForms, missingForms, saveForm } from '../../../src-enclave/data/registry/reviewed-forms.ts';
import { asJsonLines, filledLetters } from '../../support/filled-forms.ts';
import { serviceIn } from '../../support/label-service.ts';
import { importFile, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { cacheAssertions } from '../../support/cached-assertions.ts';

cacheAssertions();

const [dataset, by] = ['hips', 'J. Lindqvist'];
const letters = filledLetters(40);
const properties = { weight_kg: { type: 'number' }, lucky: { type: 'boolean' }, place: { type: 'string' } };

async function imported() {
  const opened = await serviceIn(temporaryFolder());
  const { data } = opened;
  const path = join(temporaryFolder(), 'hips.jsonl');
  writeFileSync(
    path,
    asJsonLines(letters.map(({ patient, text }) => ({ patient, text: `quillmoor sent this. ${text}` }))),
  );
  const { 'sign-off': _signature, ...answers } = questionAnswers({
    task: { task: 'fields', dataset, title: 'Hips', noun: 'letter', description: '', licence: '' },
    fields: {
      columns: { patient: 'person', text: 'text' },
      schema: { name: 'form.json', text: JSON.stringify({ properties }) },
    },
    permission: { when: 'later', unsigned: { importedBy: by } },
    split: { split: labellingSplit, duplicates: 'one-side' },
  });
  await importFile(data, path, answers);
  const review = new FormReview(data);
  const at = (row: number) => ({ dataset, version: data.datasets.version(dataset, null).card.version, row });
  const save = async (row: number) => {
    // Nothing in a letter says whether it is lucky.
    const values = { weight_kg: letters[row]?.weight_kg ?? '', lucky: row % 3 === 0, place: 'quillmoor' };
    const entries = Object.entries(values).map(([name, value]) => ({ name, entry: String(value) }));
    await saveForm(data, { ...at(row), by, entries }, Date.now());
  };
  const draft = async (row: number, entry: string) =>
    await draftForm(data, { ...at(row), entries: [{ name: 'place', entry }] }, Date.now());
  const show = async (row: number) => (await review.show(null, at(row), Date.now())).values;
  const queue = async (start = 0) => await review.queue(null, { dataset, start }, Date.now());
  return { ...opened, save, draft, show, queue, review };
}

it('starts blank, and then suggests only the field that it has learned', async () => {
  const { data, service, save, show, queue } = await imported();
  expect(await queue()).toMatchObject({ rows: [0, 1, 2, 3, 4], later: 35 });
  const blank = Object.keys(properties).map((name) => ({ field: { name }, value: null, score: null }));
  expect(await show(0)).toMatchObject(blank);
  expect(await missingForms(data, dataset, Date.now())).toBe(10);
  for (let row = 0; row < 24; row++) await save(row);
  await queue();
  expect(await show(32)).toMatchObject([{ value: letters[32]?.weight_kg, score: { given: 18 } }, ...blank.slice(1)]);
  // Row 30 is in the test set.
  expect(await show(30)).toMatchObject(blank);
  expect(await missingForms(data, dataset, Date.now())).toBe(0);
  const keys = letters.slice(0, 20).map(({ patient }) => patient);
  await service.handlers.withdrawals.withdraw({ request: { scope: 'list', keys, dataset: null }, hospital: 'North' });
  expect(await show(32)).toMatchObject(blank);
});

it('gives later batches at once, and learns from the new forms in the background', async () => {
  const { service, review, save, show, queue } = await imported();
  await queue();
  for (let row = 0; row < 24; row++) await save(row);
  // Without suggestions, the rows keep their order and the batch its smallest size.
  expect((await queue(24)).rows).toEqual([24, 25, 26, 27, 28]);
  await review.learned();
  expect((await show(32))[0]).toMatchObject({ value: letters[32]?.weight_kg, score: { given: 18 } });

  await queue(29);
  const keys = letters.slice(0, 20).map(({ patient }) => patient);
  await service.handlers.withdrawals.withdraw({ request: { scope: 'list', keys, dataset: null }, hospital: 'North' });
  await review.learned();
  expect((await show(32))[0]).toMatchObject({ value: null, score: null });
});

it('does not count always saying "no" to a rare finding as useful', () => {
  const field = { name: 'fever', type: 'boolean' } as const;
  const wanted = Array.from({ length: 20 }, (_, at) => at < 2);
  expect(
    scoreOf(
      field,
      wanted,
      wanted.map(() => false),
    ),
  ).toBeNull();
  expect(scoreOf(field, wanted, wanted)).toEqual({ right: 20, given: 20 });
});

it('keeps a half-filled form with its letter in a new version, until it is saved, withdrawn or erased', async () => {
  const { data, service, labels, save, draft, show, queue } = await imported();
  for (const row of [0, 5, 20]) await draft(row, `half ${row}`);
  await save(5);
  await service.handlers.withdrawals.withdraw({
    request: { scope: 'list', keys: ['p0'], dataset: null },
    hospital: 'North',
  });
  expect([...new FormDrafts(data.vault, { dataset, version: 1 }).all().keys()]).toEqual([20]);
  const card = await keepForms(data, dataset, Date.now());
  expect([card.reviewed?.forms, (await queue()).rows[0], (await show(20))[2]?.draft]).toEqual([1, 20, 'half 20']);
  expect((await labels.text({ dataset, row: 20 })).draft).toEqual([{ name: 'place', entry: 'half 20' }]);
  const request = { scope: 'list' as const, keys: [letters[5]?.patient ?? ''], dataset: null };
  await service.handlers.withdrawals.withdraw({ request, hospital: 'North' });
  expect((await datasetView(dataset, data)).card.reviewed?.forms).toBe(0);
  data.datasets.remove(dataset);
  expect(new FormDrafts(data.vault, card).all().size).toBe(0);
});

it('allows only a test run until a steward signs, which signs every version', async () => {
  const { data, save } = await imported();
  await save(0);
  await keepForms(data, dataset, Date.now());
  const question = { dataset, version: 2, study: 'pilot', atMs: Date.now() };
  expect(permissionFor({ ...question, isTestRun: true }, data).kind).toBe('permitted');
  expect(permissionFor(question, data)).toMatchObject({ reason: 'dataset-unsigned' });
  await signOff(data, { dataset, name: by, noOtherIdentifiers: true, sample: { read: 0, left: [] } }, Date.now());
  expect(data.datasets.versionsOf(dataset).map(({ card }) => isSignedOff(card))).toEqual([true, true]);
});

it('says that entities need a signed dataset, without proposing to label them in the app', async () => {
  const { labels } = await imported();
  await expect(labels.ask({ dataset, question: { title: 'Drugs', task: 'spans', labels: ['drug'] } })).rejects.toThrow(
    'Entities can be marked only in a signed dataset.',
  );
});

it('removes an identifier that the steward marks from kept, saved and half-filled forms', async () => {
  const { data, save, draft, show } = await imported();
  await save(0);
  await keepForms(data, dataset, Date.now());
  await save(1);
  await draft(2, 'quillmoor');
  const { texts } = await storedSample(data, dataset, { after: 0, most: 1 }, Date.now());
  const left = texts.flatMap((text) => missedIdentifierId(text, 'quillmoor') ?? []);
  const card = await signOff(
    data,
    { dataset, name: by, noOtherIdentifiers: true, sample: { read: 1, left } },
    Date.now(),
  );
  expect(card).toMatchObject({ version: 3, reviewed: { of: 3, forms: 1 } });
  const forms = [await show(0), await show(1), await show(2)];
  expect(JSON.stringify(forms)).not.toContain('quillmoor');
  expect(forms.map(([weight]) => weight?.saved)).toEqual([letters[0]?.weight_kg, letters[1]?.weight_kg, undefined]);
});
