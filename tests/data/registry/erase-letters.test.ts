// Tests that erased letters are gone from every stored file and table, and that neither a file nor a restore brings them back.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { segmentsOf } from '../../../src-enclave/common/schemas/datasets/dataset.ts';
import type { ErasureRequest } from '../../../src-enclave/common/schemas/datasets/erasure.ts';
import { missedIdentifierId } from '../../../src-enclave/common/schemas/datasets/text-sample.ts';
import { formSchema } from '../../../src-enclave/common/schemas/tasks/fields/form.ts';
import { commitChange } from '../../../src-enclave/data/registry/consent/commit-change.ts';
import { lookUpPatient } from '../../../src-enclave/data/registry/consent/look-up.ts';
import { eraseDataset } from '../../../src-enclave/data/registry/erase-dataset.ts';
import { eraseLetters } from '../../../src-enclave/data/registry/erasure/erase-letters.ts';
import { findLetter } from '../../../src-enclave/data/registry/erasure/find-letter.ts';
import { planErasure } from '../../../src-enclave/data/registry/erasure/plan-erasure.ts';
import { GivenLabels } from '../../../src-enclave/data/registry/given-labels.ts';
import { signOff, storedSample } from '../../../src-enclave/data/registry/import-sign-off.ts';
import { keepLabels } from '../../../src-enclave/data/registry/labelled-versions.ts';
import { askQuestion } from '../../../src-enclave/data/registry/questions/ask-question.ts';
import { draftForm } from '../../../src-enclave/data/registry/reviewed-forms.ts';
import { correctRow } from '../../../src-enclave/data/registry/table/correct-row.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { keepValues } from '../../../src-enclave/data/registry/table/keep-values.ts';
import { putDraft } from '../../../src-enclave/data/registry/table/value-drafts.ts';
import { confirmedCertificates } from '../../../src-enclave/data/registry/withdrawal-confirmation.ts';
import { changingSite, csvFields } from '../../support/changing-site.ts';
import { collect } from '../../support/collect.ts';
import { fhirFields, fhirLetter, fhirLetters, jsonLinesFile } from '../../support/fhir-letters.ts';
import { labelledInApp, letter, letterFile, letters } from '../../support/growing-dataset.ts';
import { Site } from '../../support/restored-site.ts';
import { importFile, questionAnswers } from '../../support/steward.ts';

const secret = 'The harpist came with a cough and a fever. The lungs are clear, and she goes home tomorrow.';
const harpist = (more = {}) => letter(1, { note: secret, patient: 'P-7', note_id: 'harpist-1', ...more });
const first = () => letterFile([harpist(), ...letters(2, 30)]);
const withdrawn = { kind: 'withdrawn', keys: ['P-7'], dataset: null } as const;
const firstLetter = { kind: 'letter', dataset: 'notes', row: 0 } as const;

async function erase({ data }: Site, request: ErasureRequest) {
  const plan = await planErasure(data, request, Date.now());
  return { ...plan.summary, signed: await eraseLetters(data, plan, Date.now()) };
}

async function ask({ data }: Site, title: string): Promise<void> {
  const question = { title, task: 'classification' as const, labels: ['yes', 'no'] };
  await askQuestion(new DatasetTable(data, 'notes', Date.now), question, { path: undefined }, Date.now());
}

/** Returns every table and every stored row, used or not. It fails if there is a file that no version or mark names. */
async function stored({ data: { vault, datasets }, home }: Site): Promise<string> {
  const cards = datasets.names().flatMap((name) => datasets.versionsOf(name).map(({ card }) => card));
  const tables = vault.database.all(
    `select name from sqlite_master where type = 'table' and name != 'dataset_version'`,
    [],
    z.object({ name: z.string() }),
  );
  const all: unknown[] = tables.map(({ name }) => vault.database.all(`select * from ${name}`, [], z.any()));
  for (const card of cards) {
    // A card keeps the names of its labellers.
    all.push({ ...card, labelled: undefined });
    await datasets.marks.of(card);
    for await (const row of datasets.allRows(card)) all.push(row);
  }
  const files = new Set(cards.flatMap(segmentsOf).map(({ contentSha256 }) => contentSha256));
  expect(readdirSync(join(home, 'vault', 'content'))).toHaveLength(2 * files.size);
  return JSON.stringify(all);
}

it('erases one letter with its earlier texts from every version and question, and certifies that', async () => {
  const site = await changingSite(first());
  await site.add(letterFile([harpist({ note: `${secret} Correction: pneumonia.`, ward: 'south' })]));
  await ask(site, 'Smoker');
  const labels = new GivenLabels(site.data.vault, site.data.datasets.version('smoker', null).card);
  for (const { row } of await site.rows())
    labels.put(
      { row, state: 'given', labels: [row % 2], by: row === 0 ? 'harpist’s doctor' : 'Kim', isProposed: false },
      null,
      0,
    );
  await keepLabels(site.data, 'smoker', Date.now());
  const run = await site.train('first', 'notes');
  const before = (await site.rows()).length;
  const row = await findLetter(site.data, 'notes', { id: 'harpist-1', file: null, sourceRow: null });
  expect(await findLetter(site.data, 'notes', { id: null, file: '1', sourceRow: 1 })).toBe(row);
  expect(await erase(site, { ...firstLetter, row })).toMatchObject({
    erased: [
      { dataset: 'notes', rows: 1 },
      { dataset: 'smoker', rows: 1 },
    ],
    runs: [run],
    signed: { certificate: { scope: 'letters', fromNowOn: { contentErased: true } } },
  });
  expect(await stored(site)).not.toContain('harpist');
  expect(await site.data.datasets.verify('notes', 1)).toBe(true);
  await site.remove(2);
  expect(await site.rows()).toHaveLength(before - 1);
  expect(await site.inUse('notes')).toHaveLength(before - 1);
});

it.each([
  ['with', csvFields],
  ['without', { columns: csvFields.columns }],
])('keeps a removed letter out of later files %s record IDs, unless the steward adds it again', async (_, fields) => {
  const site = await changingSite(first(), fields);
  await erase(site, firstLetter);
  await ask(site, 'Later question');
  expect(await site.add(first())).toMatchObject({ added: 0, leftOut: { erased: 1 } });
  await site.importAgain(first());
  expect(await stored(site)).not.toContain('harpist');
  expect(await site.add(first(), { addsErased: true })).toMatchObject({ added: 1 });
  expect(await site.add(first())).toMatchObject({ added: 0, leftOut: { erased: 0 } });
  expect(await site.versionsWith('harpist')).toHaveLength(1);
});

it('removes only one of two copies with different record IDs', async () => {
  const site = await changingSite(first());
  const copy = letterFile([harpist({ note_id: 'copy' })]);
  await site.add(copy);
  await erase(site, firstLetter);
  expect(await site.add(first())).toMatchObject({ added: 0 });
  expect(await site.add(copy)).toMatchObject({ unchanged: 1 });
  expect(await site.versionsWith('harpist')).toEqual([2]);
});

it('erases a patient only after a withdrawal, and logs that without naming them', async () => {
  const site = await changingSite(first());
  expect(await erase(site, withdrawn)).toMatchObject({ erased: [], kept: [{ rows: 1 }] });
  await site.withdraw('P-7');
  expect(await stored(site)).toContain('harpist');
  expect(await erase(site, withdrawn)).toMatchObject({ erased: [{ rows: 1 }], signed: null });
  expect((await lookUpPatient(site.data, 'P-7')).datasets).toMatchObject([{ status: 'refused', rowsStored: 0 }]);
  expect(await site.add(first())).toMatchObject({ added: 0 });
  await expect(site.add(letterFile([harpist({ patient: 'P-8', note_id: 'other' })]))).rejects.toThrow('withdr');
  expect(await stored(site)).not.toContain('harpist');
  expect(await erase(site, { ...withdrawn, keys: null })).toMatchObject({ erased: [] });
  const folder = join(site.home, 'ledger');
  const files = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isFile());
  const log = files.map(({ name }) => readFileSync(join(folder, name), 'utf8')).join();
  expect(log).toContain('letters.erased');
  expect(log).not.toContain('"P-7"');
});

it('records in a withdrawal’s certificate that all its letters were erased, also after a restore', async () => {
  const site = await changingSite(first());
  const backup = await site.save('vault');
  const areErased = async () =>
    (await confirmedCertificates(site.data)).map(({ certificate }) => certificate.fromNowOn.contentErased);
  await site.withdraw({ scope: 'list', keys: ['P-7', '003'], dataset: null });
  await site.withdraw('P-7');
  await site.withdraw('004');
  await erase(site, withdrawn);
  expect(await areErased()).toEqual([false, true, false]);
  await site.putBack('vault', backup);
  await erase(site, { ...withdrawn, keys: ['003'] });
  expect(await areErased()).toEqual([true, true, false]);
  await eraseDataset(site.data, 'notes', Date.now());
  expect(await areErased()).toEqual([true, true, true]);
});

it('leaves another project’s patient alone, but carries the refusal to a project that imports the erased letter', async () => {
  const site = await changingSite(first());
  const importAs = async (dataset: string, path: string) => {
    const task = { ...expectDefined(site.answers.task, 'task'), dataset, title: dataset };
    const fields = { ...csvFields, consent: { idKind: dataset } };
    await importFile(site.data, path, { ...site.answers, task, fields });
  };
  await importAs('hips', letterFile([harpist({ note: 'The cellist has a new hip.' }), ...letters(41, 70)]));
  const statements = [{ decision: 'refused', source: { kind: 'withdrawal' }, patientIds: ['P-7'] }] as const;
  await commitChange(site.data, { dataset: 'notes', statements }, { nowMs: Date.now });
  expect(await erase(site, withdrawn)).toMatchObject({ erased: [{ dataset: 'notes' }], kept: [{ dataset: 'hips' }] });
  await importAs('again', first());
  const all = await stored(site);
  expect([all.includes('The cellist'), all.includes('The harpist')]).toEqual([true, false]);
});

it('completes an interrupted erasure at the next opening, and repeats it after a restore', async () => {
  const site = await changingSite(first());
  const backup = await site.save('vault');
  vi.spyOn(site.data.vault.content, 'remove').mockRejectedValueOnce(new Error('Killed.'));
  await expect(erase(site, firstLetter)).rejects.toThrow('Killed.');
  await site.whileClosed(() => undefined);
  expect(await stored(site)).not.toContain('harpist');
  await site.putBack('vault', backup);
  expect(await stored(site)).not.toContain('harpist');
  expect(await site.restore(await site.backUp())).toMatchObject({ damaged: [] });
});

/** Both ways to erase the harpist's letter, which is the first one of `dataset`. */
const ways = {
  letter: async (site: Site, dataset: string) => await erase(site, { ...firstLetter, dataset }),
  async patient(site: Site) {
    await site.withdraw('P-7');
    return await erase(site, withdrawn);
  },
};

describe.each(['letter', 'patient'] as const)('erasing a %s', (way) => {
  it('deletes saved, replaced and half-filled forms', async () => {
    const site = await changingSite(first());
    const { data } = site;
    const form = formSchema.parse({ fields: [{ name: 'job', type: 'text' }] });
    const tableOf = (dataset: string) => new DatasetTable(data, dataset, Date.now);
    await askQuestion(tableOf('notes'), { title: 'Job', task: 'fields', form }, { path: undefined }, Date.now());
    const entriesWith = (entry: string) => ({ entries: [{ name: 'job', entry }] });
    for (const entry of ['harpist', 'The harpist']) {
      await correctRow(tableOf('job'), { row: 0, value: entriesWith(entry), by: 'Kim' }, Date.now());
      await keepValues(data, 'job', Date.now());
    }
    const { version } = tableOf('job').card;
    await correctRow(tableOf('job'), { row: 0, value: entriesWith('harpist came'), by: 'Kim' }, Date.now());
    await draftForm(data, { dataset: 'job', version, row: 0, ...entriesWith('harpist came with') }, Date.now());
    expect((await ways[way](site, 'job')).erased).toHaveLength(2);
    expect(await stored(site)).not.toContain('harpist');
    await correctRow(tableOf('job'), { row: 1, value: entriesWith('right'), by: 'Kim' }, Date.now());
    await keepValues(data, 'job', Date.now());
    expect(await stored(site)).not.toContain('harpist');
  });

  it('deletes saved and drafted entities', async () => {
    const site = await changingSite(first());
    const { data } = site;
    const tableOf = (dataset: string) => new DatasetTable(data, dataset, Date.now);
    const question = { title: 'Jobs', task: 'spans' as const, labels: ['job'] };
    await askQuestion(tableOf('notes'), question, { path: undefined }, Date.now());
    const spansFrom = (start: number) => [{ label: 'job', start, end: 11, text: secret.slice(start, 11) }];
    await correctRow(tableOf('jobs'), { row: 0, value: spansFrom(4), by: 'Kim' }, Date.now());
    await keepValues(data, 'jobs', Date.now());
    const table = tableOf('jobs');
    await correctRow(table, { row: 0, value: spansFrom(0), by: 'Kim' }, Date.now());
    putDraft(data.vault, table.card, (await table.joined(0)).source, spansFrom(4));
    expect((await ways[way](site, 'notes')).erased).toHaveLength(2);
    expect(await stored(site)).not.toContain('harpist');
    expect(data.vault.database.all('select * from form_draft', [], z.any())).toEqual([]);
  });

  it.each(['before', 'after'])('reaches both copies %s a postponed sign-off that redacts the letter', async (when) => {
    const site = await Site.create();
    const { data } = site;
    const dataset = 'notes';
    const { 'sign-off': _signOff, ...answers } = questionAnswers({
      task: { task: 'classification', dataset, title: 'Notes', noun: 'letter', description: '', licence: '' },
      fields: { ...csvFields, ...labelledInApp },
      permission: { when: 'later', unsigned: { importedBy: 'Kim' } },
    });
    const rows = [
      harpist({ note: `${secret} The zorblat helps.` }),
      letter(0, { note: 'The zorblat has helped.' }),
      ...letters(2, 30),
    ];
    const card = await importFile(data, letterFile(rows), answers);
    const labels = new GivenLabels(data.vault, card);
    for (const row of rows.keys())
      labels.put({ row, state: 'given', labels: [row % 2], by: 'Kim', isProposed: false }, null, 0);
    await keepLabels(data, dataset, Date.now());
    if (when === 'before') await ways[way](site, dataset);
    const { texts } = await storedSample(data, dataset, { after: 0, most: 30 }, Date.now());
    const sample = { read: texts.length, left: texts.flatMap((text) => missedIdentifierId(text, 'zorblat') ?? []) };
    const signed = await signOff(data, { dataset, name: 'A. Steward', noOtherIdentifiers: true, sample }, Date.now());
    expect(signed.version).toBe(4);
    if (when === 'after') await ways[way](site, dataset);
    expect(await stored(site)).not.toContain('harpist');
    expect(await collect(data.datasets.rows(data.datasets.version(dataset, null).card))).toHaveLength(rows.length - 1);
  });
});

it.each(['M550010', 'Patient/p7'])('erases a FHIR patient who is named as %s', async (key) => {
  const content = [{ attachment: { contentType: 'text/plain', data: Buffer.from(secret).toString('base64') } }];
  const patient = { resourceType: 'Patient', id: 'p7', identifier: [{ system: 'urn:ward', value: 'M550010' }] };
  const exported = jsonLinesFile([...fhirLetters(30).with(7, fhirLetter(7, { content })), patient]);
  const site = await changingSite(exported, fhirFields);
  await site.withdraw('p7');
  expect(await erase(site, { ...withdrawn, keys: [key] })).toMatchObject({ erased: [{ rows: 1 }], kept: [] });
  await site.add(exported);
  expect(await stored(site)).not.toContain('harpist');
});
