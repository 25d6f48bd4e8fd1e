import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { sha256Hex } from '../../../src-enclave/common/base/digest.ts';
import { ContentWriter } from '../../../src-enclave/data/import/build-content.ts';
import { noLabelFilter } from '../../../src-enclave/common/schemas/datasets/label-review.ts';
import { makeBackup } from '../../../src-enclave/data/registry/backup.ts';
import { GivenLabels } from '../../../src-enclave/data/registry/given-labels.ts';
import { openHospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { TableView } from '../../../src-enclave/programs/desktop/data/table-view.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { LabelList } from '../../../src-enclave/data/registry/label-list.ts';
import { datasetAgreement, SecondLabels } from '../../../src-enclave/data/registry/second-labels.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { migrations } from '../../../src-enclave/migrations/vault.ts';
import { openVaultDatabase } from '../../../src-enclave/security/storage/vault-database.ts';
import { openVault } from '../../../src-enclave/security/storage/vault.ts';
import { labelledService, serviceIn } from '../../support/label-service.ts';
import { firstAnnotator, labelAll, trueLabels } from '../../support/labelled-letters.ts';
import { passphrase } from '../../support/steward.ts';
import { restoreAndSettle } from '../../support/restored-site.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { hasDelirium, labellingAnswers, patientKey } from '../../support/unlabelled-letters.ts';

const dataset = 'letters';
const by = 'J. Second';
const nowMs = (): number => Date.now();
const refusal = { code: 'option-invalid' };
type Labels = Awaited<ReturnType<typeof serviceIn>>['labels'];

/** Labels up to `most` rows of the unfinished sample, and returns their positions. */
async function labelSample(labels: Labels, labelsOf: (letter: string, row: number) => number[], most = Infinity) {
  const rows: number[] = [];
  for (let { shown } = await labels.showSample({ dataset }); shown !== null && rows.length < most;) {
    const { row, first } = shown;
    rows.push(row);
    ({ shown } = await labels.answerSample({ dataset, row, state: 'given', labels: labelsOf(first, row) }));
  }
  return rows;
}

/** Disagrees with the first annotator on rows 0 and 3 (yes) and on row 1 (no). */
const withThreeFlips = (letter: string, row: number) =>
  trueLabels(letter).map((label) => ([0, 1, 3].includes(row) ? 1 - label : label));

it('measures κ on the labels as they were before any disagreement was resolved', async () => {
  const { labels, data, service } = await labelledService();
  await labels.drawSample({ dataset, by, rows: 1000 });
  await labelSample(labels, withThreeFlips);
  expect(await labels.agreement({ dataset })).toMatchObject({
    unfinished: { done: 60 },
    overall: null,
    disagreements: [],
  });
  await labels.finishSample({ dataset });
  const before = await labels.agreement({ dataset });
  // The table is [[18, 2], [1, 39]], so κ = 2 × (18 × 39 − 2 × 1) / (20 × 41 + 19 × 40).
  expect(before.overall).toMatchObject({ n: 60, observed: 0.95, kappa: { value: expect.closeTo(1400 / 1580, 9) } });
  await labels.decide({ dataset, row: 0, labels: [1], by: 'C', resolves: true });
  await labels.decide({ dataset, row: 1, labels: [1], by: 'C', resolves: true });
  await labels.decide({ dataset, row: 3, labels: [0], by: 'C', resolves: false });
  const after = await labels.agreement({ dataset });
  expect(after.disagreements.toSorted((a, b) => a.row - b.row)).toMatchObject([
    {
      row: 0,
      labels: [1],
      by: 'C',
      first: { labels: [0], by: firstAnnotator },
      second: { labels: [1], by },
      resolvedBy: 'C',
    },
    { row: 1, labels: [1], by: firstAnnotator, resolvedBy: 'C' },
    { row: 3, resolvedBy: null },
  ]);
  await expect(labels.answerSample({ dataset, row: 3, state: 'given', labels: [0] })).rejects.toMatchObject(refusal);
  await service.handlers.labelling.keep({ dataset });
  expect([after.overall, datasetAgreement(data, data.datasets.version(dataset, 2).card)]).toEqual([
    before.overall,
    before.overall,
  ]);
  const folder = temporaryFolder();
  const { fileName } = await labels.export({ dataset, folder, format: 'csv', language: 'de', includesText: false });
  expect(readFileSync(join(folder, fileName), 'utf8').split('\r\n')[1]).toMatch(
    /^1;no;\w+;korrigiert;C;yes;no;J. Second$/,
  );
});

it('draws a reproducible, blind sample for a different person, which can be undone, ended early and extended', async () => {
  const { labels } = await labelledService();
  await labels.decide({ dataset, row: 0, labels: [1], by: 'C', resolves: false });
  await expect(labels.drawSample({ dataset, by: 'dr. quillfeather', rows: 5 })).rejects.toMatchObject(refusal);
  await labels.drawSample({ dataset, by, rows: 10 });
  await expect(labels.drawSample({ dataset, by: 'D', rows: 5 })).rejects.toMatchObject(refusal);
  const start = await labels.showSample({ dataset });
  const shown = { row: expect.any(Number), first: expect.any(String), second: null, labels: [] };
  expect(start).toEqual({ by, done: 0, rows: 10, canUndo: false, shown });
  await labelSample(labels, trueLabels, 1);
  expect(await labels.undoSample({ dataset })).toEqual(start);
  await labels.finishSample({ dataset });
  await labels.drawSample({ dataset, by, rows: 10 });
  expect(
    await labels.answerSample({ dataset, row: start.shown?.row ?? -1, state: 'skipped', labels: [] }),
  ).toMatchObject({ done: 1 });
  const first = await labelSample(labels, trueLabels, 6);
  expect(first).not.toEqual(first.toSorted((a, b) => a - b));
  await labels.finishSample({ dataset });
  await labels.drawSample({ dataset, by, rows: 1000 });
  expect(await labels.agreement({ dataset })).toMatchObject({
    overall: { n: 6 },
    skipped: 1,
    unfinished: { rows: 53 },
  });
});

it('measures each label of a multi-label task, and leaves κ undefined for one that nobody used', async () => {
  const { labels } = await labelledService({
    answers: labellingAnswers('multi-label', { labels: ['delirium', 'even', 'never'] }),
    labelsOf: (letter, row) => [...(hasDelirium(letter) ? [0] : []), ...(row % 2 === 0 ? [1] : [])],
  });
  await labels.drawSample({ dataset, by, rows: 60 });
  await labelSample(labels, (letter, row) => [...(row % 4 === 0 ? [1] : []), ...(hasDelirium(letter) ? [0] : [])]);
  await labels.finishSample({ dataset });
  const { overall, byLabel, disagreements } = await labels.agreement({ dataset });
  expect(byLabel).toMatchObject([
    { kappa: { value: 1 } },
    { observed: 0.75, kappa: { value: 0.5 } },
    { observed: 1, kappa: null },
  ]);
  expect([overall?.observed, disagreements.length]).toEqual([0.75, 15]);
  await labels.decide({ dataset, row: 2, labels: [2, 0, 2], by, resolves: true });
  const { rows } = await labels.page({ dataset, filter: { ...noLabelFilter, label: 2 }, page: 0 });
  expect(rows).toMatchObject([{ row: 2, labels: [0, 2] }]);
});

it('has second labels in a backup, and erases them with their patient or dataset', async () => {
  const { home, labels, service } = await labelledService();
  await labels.drawSample({ dataset, by, rows: 60 });
  await labelSample(labels, withThreeFlips);
  await labels.finishSample({ dataset });
  for (const row of [0, 3]) await labels.decide({ dataset, row, labels: [1], by, resolves: true });
  const agreement = await labels.agreement({ dataset });
  await service.end();
  const [to, other] = [join(temporaryFolder(), 'backup'), temporaryFolder()];
  await makeBackup(home, { unlock: { passphrase, keystore: noKeystore }, to, passphrase }, nowMs);
  await restoreAndSettle(other, to, nowMs);
  const restored = await serviceIn(other);
  expect(await restored.labels.agreement({ dataset })).toEqual(agreement);

  const stored = () =>
    ['second_label', 'reviewed_label'].map(
      (table) => restored.data.vault.database.all(`select row from ${table}`, [], z.unknown()).length,
    );
  const { withdraw } = restored.service.handlers.withdrawals;
  await withdraw({ request: { scope: 'list', keys: [patientKey(0)], dataset: null }, hospital: 'North' });
  expect(stored()).toEqual([58, 1]);
  expect(await restored.labels.agreement({ dataset })).toMatchObject({
    overall: { n: 58 },
    disagreements: [{ row: 3 }],
  });
  await withdraw({ request: { scope: 'dataset', dataset }, hospital: 'North' });
  expect(stored()).toEqual([0, 0]);
});

it('erases the labels of a patient who is withdrawn by the number stored in a workbook cell', async () => {
  const { labels, data, service, card } = await labelledService();
  const writer = await ContentWriter.create(data.vault.content, card.task);
  const { sealed } = await writer.whole(async () => {
    for await (const { row: _position, ...row } of data.datasets.rows(card))
      await writer.add({ ...row, person: sha256Hex(`as displayed ${row.person}`), stored: row.person ?? '' });
    return { people: 30, lengths: card.statistics.lengths };
  });
  const fromWorkbook = { ...card, version: 2, contentSha256: sealed.sha256, contentBytes: sealed.bytes };
  data.datasets.register(fromWorkbook, 'ready');
  await labelAll(data, fromWorkbook);
  await labels.drawSample({ dataset, by, rows: 60 });
  await labelSample(labels, withThreeFlips);
  await labels.finishSample({ dataset });
  const request = { scope: 'list' as const, keys: [patientKey(0)], dataset: null };
  await service.handlers.withdrawals.withdraw({ request, hospital: 'North' });
  expect(new GivenLabels(data.vault, fromWorkbook).all().size).toBe(58);
  expect(await labels.agreement({ dataset })).toMatchObject({ overall: { n: 58 }, disagreements: [{ row: 3 }] });
});

it.each([8, 9])('migrates a database of version %i with its labels', (version) => {
  const [path, key, of] = [join(temporaryFolder(), 'vault.db'), new Uint8Array(32), { dataset, version: 1 }];
  const before = openVaultDatabase(path, key, migrations.slice(0, version));
  before.run(`insert into dataset_version values ('letters', 1, 'ready', '{}')`);
  before.run(`insert into given_label values (1, 'letters', 1, 4, 'given', '[1]', 'A', 1, null, 0)`);
  before.close();
  const database = openVaultDatabase(path, key);
  onTestFinished(() => database.close());
  const [given, second] = [new GivenLabels({ database }, of), new SecondLabels({ database }, of)];
  expect([...given.all().values()]).toEqual([{ row: 4, state: 'given', labels: [1], by: 'A', isProposed: true }]);
  given.correct({ row: 4, labels: [0], by }, 1);
  second.addSample([{ row: 4, firstLabels: [0], firstBy: by, person: null }], 'C', 2);
  expect([given.correctedFrom().get(4), second.all().length]).toEqual(['A', 1]);
});

it('reviews the labels in a data folder of a released version', async () => {
  const [home, stored] = [temporaryFolder(), join(import.meta.dirname, '../../fixtures/released/stored')];
  cpSync(join(stored, 'home'), home, { recursive: true });
  const unlock = { passphrase: readFileSync(join(stored, 'passphrase.txt'), 'utf8').trim(), keystore: noKeystore };
  const data = await openHospitalData(home, await openVault(home, unlock), nowMs);
  onTestFinished(() => data.close());
  const list = await LabelList.open(data, 'pairs', nowMs());
  const { matches, rows } = await new TableView(new DatasetTable(data, 'pairs', nowMs)).page(
    { ...noLabelFilter, part: 'test' },
    0,
  );
  expect([matches, rows[0]]).toMatchObject([14, { id: null, status: 'imported' }]);
  await list.decide({ row: 0, labels: list.get(0).labels, by, resolves: false }, nowMs());
  expect([list.reviewed()(list.get(0)), datasetAgreement(data, list.card)]).toEqual([true, null]);
});
