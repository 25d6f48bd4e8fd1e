import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { LabellingSession, maxWaitForRankingMs } from '../../../src-enclave/programs/desktop/data/labelling-session.ts';
import { createDataService } from '../../../src-enclave/programs/desktop/data/data-service.ts';
import { newestEntries } from '../../../src-enclave/programs/desktop/data/audit-reader.ts';
import type { DatasetCard } from '../../../src-enclave/common/schemas/datasets/dataset.ts';
import type { ImportAnswers } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { testRunStudy } from '../../../src-enclave/common/schemas/results/test-run.ts';
import { makeBackup } from '../../../src-enclave/data/registry/backup.ts';
import { GivenLabels } from '../../../src-enclave/data/registry/given-labels.ts';
import type { HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { cardToLabel, keepLabels } from '../../../src-enclave/data/registry/labelled-versions.ts';
import { copyDescription, descriptionOf } from '../../../src-enclave/data/registry/labelling-descriptions.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { migrations } from '../../../src-enclave/migrations/vault.ts';
import { openVaultDatabase } from '../../../src-enclave/security/storage/vault-database.ts';
import {
  importFile,
  modelsInTest,
  passphrase,
  pilotApproval,
  pilotPermission,
  pilotStudy,
  prepareStore,
} from '../../support/steward.ts';
import { restoreAndSettle } from '../../support/restored-site.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { hasDelirium, labellingAnswers, patientKey, writeUnlabelledLetters } from '../../support/unlabelled-letters.ts';

const dataset = 'letters';
const by = 'Dr Quillfeather';
const nowMs = (): number => Date.now();

async function serviceIn(home: string) {
  const options = { dataRoot: home, keystore: noKeystore, nowMs, paths: [], ...modelsInTest };
  const service = createDataService({ ...options, emit: () => {}, onTestRunImported: () => {} });
  onTestFinished(service.end);
  await service.vault.unlock(passphrase);
  return service;
}

async function imported(rows: number, answers: ImportAnswers = labellingAnswers()) {
  const [home, path] = [temporaryFolder(), join(temporaryFolder(), 'letters.csv')];
  prepareStore(home);
  const service = await serviceIn(home);
  const data = service.vault.expectOpen();
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, nowMs());
  writeUnlabelledLetters(path, rows);
  const card = await importFile(data, path, answers);
  const { labelling } = service.handlers;
  const label = async (count: number): Promise<void> => {
    let { shown } = await labelling.show({ dataset });
    for (let done = 0; done < count && shown !== null; done++) {
      const labels = [hasDelirium(shown.first) ? 0 : 1];
      ({ shown } = await labelling.answer({ dataset, row: shown.row, state: 'given', labels, by }));
    }
  };
  return { home, path, service, data, card, labelling, label };
}

async function rowsIn({ datasets }: HospitalData, card: DatasetCard) {
  const rows = [];
  for await (const row of datasets.rows(card)) rows.push(row);
  return rows;
}

it('refuses training on unlabelled rows, and carries the consent over to the labelled version', async () => {
  const { home, service, data, card, labelling, label } = await imported(60, {
    ...labellingAnswers(),
    permission: pilotPermission,
  });
  const asked = { dataset, study: 'pilot', kind: 'train' } as const;
  expect(card.rows).toEqual({ train: 46, validation: 0, test: 14 });
  await expect(service.open(asked)).rejects.toThrow('have no labels yet');
  await label(1);
  await expect(labelling.keep({ dataset })).rejects.toThrow('at least two different labels');
  await label(19);
  expect(await labelling.keep({ dataset })).toEqual({ version: 2 });
  expect(await labelling.keep({ dataset })).toEqual({ version: 2 });
  const opened = await service.open(asked);
  expect(opened.card.labelled).toMatchObject({ of: 1, by: [{ name: by, rows: 20 }], without: 40 });
  const { examples, labels } = await opened.read();
  expect([examples.train.length, examples.test.length]).toEqual([15, 5]);
  for (const { first, label: given } of [...examples.train, ...examples.test])
    expect(labels[given ?? -1]).toBe(hasDelirium(first) ? 'yes' : 'no');
  const learners = new Set(examples.train.map(({ person }) => person));
  expect(examples.test.filter(({ person }) => learners.has(person))).toEqual([]);
  expect((await rowsIn(data, opened.card)).map((row) => row.by)).toEqual(Array.from({ length: 20 }, () => by));
  await expect(service.open({ ...asked, dataset: 'letters@1' })).rejects.toThrow('have no labels yet');

  await labelling.close();
  const events = (await newestEntries(join(home, 'ledger'), null, 100)).flatMap(({ event }) => event ?? []);
  expect(events.filter(({ object }) => object?.id === dataset).slice(-3)).toMatchObject([
    { action: 'labelling.begun', counts: { labelled: 0 } },
    { action: 'dataset.labelled', counts: { version: 2, train: 15, test: 5, labellers: 1 } },
    { action: 'rows.shown', counts: { rows: 21, labelled: 20 } },
  ]);
  for (const file of readdirSync(home, { recursive: true, withFileTypes: true }).filter((one) => one.isFile()))
    expect(readFileSync(join(file.parentPath, file.name), 'latin1')).not.toMatch(/Quillfeather|confused/);
});

it('proposes only training rows, so the test set is the same with and without proposals', async () => {
  const sitting = async (proposes: boolean) => {
    const { data } = await imported(200, labellingAnswers('classification', { proposes }));
    const session = await LabellingSession.open(dataset, { data, ...modelsInTest, nowMs, onProgress: () => {} });
    for (let done = 0; done < 135; done++) {
      if (done % 10 === 0) await session.follower.settled();
      const { row = -1, first = '' } = session.view().shown ?? {};
      session.answer({ row, state: 'given', labels: [hasDelirium(first) ? 0 : 1], by });
    }
    await session.follower.settled();
    const { gain } = session.view().progress;
    await session.end();
    const card = await keepLabels(data, dataset, nowMs());
    const rows = await rowsIn(data, card);
    const of = (part: string) => rows.filter((row) => row.part === part).map(({ first }) => first);
    const { notes } = await data.datasets.load(dataset, null);
    return { train: of('train'), test: of('test'), proposed: card.labelled?.proposed, gain, notes };
  };
  const [proposed, random] = [await sitting(true), await sitting(false)];
  expect(proposed.test).toEqual(random.test);
  expect(proposed.train).not.toEqual(random.train);
  expect(proposed.proposed).toBeGreaterThan(60);
  expect(proposed.notes.map(({ code }) => code)).toEqual(['labels-proposed']);
  expect(random).toMatchObject({ proposed: 0, notes: [], gain: { verdict: 'level', measuredAt: 135 } });
  expect(random.gain?.curve.at(-1)?.auroc).toBe(1);
});

it('accepts several labels or none, skips, undoes, and refuses an invalid label', async () => {
  const { labelling, data } = await imported(24, labellingAnswers('multi-label', { labels: ['fall', 'delirium'] }));
  const answer = async (state: 'open' | 'given' | 'skipped', labels: number[]) => {
    const { shown } = await labelling.show({ dataset });
    return await labelling.answer({ dataset, row: shown?.row ?? -1, state, labels, by });
  };
  const ticked = await answer('open', [1]);
  await labelling.close();
  expect(await labelling.show({ dataset })).toMatchObject({ shown: ticked.shown, by, canUndo: false });
  await answer('given', [1, 0]);
  await answer('skipped', []);
  expect((await labelling.undo({ dataset })).progress).toMatchObject({ given: 1, skipped: 0, byLabel: [1, 1] });
  expect((await labelling.undo({ dataset })).shown).toEqual({ ...ticked.shown, labels: [0, 1] });
  await expect(answer('given', [2])).rejects.toThrow('labels are not valid');
  const texts = [];
  for (const labels of [[0, 1], [], [], [1]]) {
    texts.push((await labelling.show({ dataset })).shown?.first);
    await answer('given', labels);
  }
  await labelling.keep({ dataset });
  const rows = await rowsIn(data, data.datasets.version(dataset, null).card);
  expect(rows).toHaveLength(4);
  const outcomes = texts.map((text) => rows.find(({ first }) => first === text)?.outcome);
  expect(outcomes).toEqual(['["delirium","fall"]', '[]', '[]', '["delirium"]']);
});

it('erases the labels of withdrawn patients, stops showing their letters, and erases all labels with the dataset', async () => {
  const { service, data, card, labelling, label } = await imported(40);
  await label(12);
  await labelling.keep({ dataset });
  const keys = Array.from({ length: 10 }, (_, patient) => patientKey(patient));
  const request = { scope: 'list', keys, dataset: null } as const;
  const { signed } = await service.handlers.withdrawals.withdraw({ request, hospital: 'North' });
  expect(signed?.certificate).toMatchObject({ people: 10, rows: 20 });
  const rowsLabelled = () => [...new GivenLabels(data.vault, card).all().keys()].toSorted((a, b) => a - b);
  expect(rowsLabelled().length).toBeLessThan(12);
  await labelling.answer({ dataset, row: 3, state: 'given', labels: [0], by });
  await label(40);
  expect(rowsLabelled()).toEqual(Array.from({ length: 20 }, (_, at) => 20 + at));
  await labelling.keep({ dataset });
  expect(data.datasets.version(dataset, null).card.labelled).toMatchObject({ without: 20, proposed: 0 });

  const whole = { request: { scope: 'dataset', dataset }, hospital: 'North' } as const;
  await service.handlers.withdrawals.withdraw(whole);
  expect(rowsLabelled()).toEqual([]);
  await expect(labelling.show({ dataset })).rejects.toThrow('removed');
});

it('backs up labels, and refuses an import that would replace them before they are saved to a version', async () => {
  const { home, path, service, data, label } = await imported(24);
  await label(5);
  await expect(importFile(data, path, labellingAnswers())).rejects.toThrow('not been saved to a dataset version');
  await service.end();
  const [to, other] = [join(temporaryFolder(), 'backup'), temporaryFolder()];
  await makeBackup(home, { unlock: { passphrase, keystore: noKeystore }, to, passphrase }, nowMs);
  await restoreAndSettle(other, to, nowMs);
  const { progress, by: last } = await (await serviceIn(other)).handlers.labelling.show({ dataset });
  expect([progress.given, last]).toEqual([5, by]);
});

it('allows a test run without a permission only in the app, and only on labels that were entered here', async () => {
  const { path, service, data, labelling, label } = await imported(24);
  await label(12);
  await labelling.keep({ dataset });
  const asked = { dataset, study: testRunStudy, kind: 'train' } as const;
  expect((await service.openForRun(asked)).name).toBe('letters@2');
  await expect(service.open(asked)).rejects.toThrow(`the project ${testRunStudy} is not registered`);
  const fields = { columns: { letter: 'text', patient_id: 'answer' }, isModelLabelled: true } as const;
  await importFile(data, path, { ...labellingAnswers(), fields });
  await expect(service.openForRun(asked)).rejects.toThrow(`the project ${testRunStudy} is not registered`);
  expect((await data.datasets.load(dataset, null)).notes).toMatchObject([{ code: 'model-labelled' }]);
  await expect(importFile(data, path, labellingAnswers('spans'))).rejects.toThrow('cannot-label');
  const twice = labellingAnswers('classification', { labels: ['yes', 'Yes'] });
  await expect(importFile(data, path, twice)).rejects.toThrow('labels-wrong');
});

it.each([
  ['the consent is withdrawn', `replace(body, '"withdrawnAtMs":null', '"withdrawnAtMs":1')`, 'consent', 'withdrawn'],
  ['the approval has expired', `replace(body, '2089-12-31', '2025-01-02')`, 'approval', 'expired'],
  ['the study has ended', `replace(body, '2089-12-31', '2025-01-02')`, 'study', 'ended'],
])('refuses to show, label, save or train once %s, even during a session', async (_name, body, kind, reason) => {
  const { service, data, labelling, label } = await imported(24, {
    ...labellingAnswers(),
    permission: pilotPermission,
  });
  await label(12);
  await labelling.keep({ dataset });
  data.vault.database.run(`update record set body = ${body} where kind = ?`, [kind]);
  const refusal = { code: 'not-permitted', message: expect.stringContaining(reason) };
  await expect(labelling.answer({ dataset, row: 0, state: 'given', labels: [0], by })).rejects.toMatchObject(refusal);
  await expect(labelling.show({ dataset })).rejects.toMatchObject(refusal);
  await expect(labelling.keep({ dataset })).rejects.toMatchObject(refusal);
  await expect(service.openForRun({ dataset, study: testRunStudy, kind: 'train' })).rejects.toMatchObject(refusal);
  await expect(service.handlers.datasets.lengths({ dataset, model: 'minilm-med' })).rejects.toMatchObject(refusal);
});

it('migrates a vault from before labelling existed, so that it can store labels', () => {
  const [path, key] = [join(temporaryFolder(), 'vault.db'), new Uint8Array(32)];
  const before = openVaultDatabase(path, key, migrations.slice(0, 7));
  before.run(`insert into dataset_version values ('letters', 1, 'ready', '{}')`);
  before.close();
  const database = openVaultDatabase(path, key);
  onTestFinished(() => database.close());
  const labels = new GivenLabels({ database }, { dataset, version: 1 });
  const label = { row: 4, state: 'given' as const, labels: [1], by, isProposed: true };
  labels.put(label, null, 0);
  expect([...labels.all().values()]).toEqual([label]);
});

const described = (description: string, proposes = true) =>
  labellingAnswers('classification', { description, proposes });

it('starts with a match of the description, and neither lists, highlights nor reorders the test rows', async () => {
  const sitting = async (answers: ImportAnswers) => {
    const { home, data, card, labelling } = await imported(80, answers);
    const parts = (await rowsIn(data, card)).map(({ part }) => part);
    const views = [await labelling.show({ dataset })];
    for (let done = 0; done < 12; done++) {
      const { row = -1, first = '' } = views.at(-1)?.shown ?? {};
      views.push(await labelling.answer({ dataset, row, state: 'given', labels: [hasDelirium(first) ? 0 : 1], by }));
    }
    const shown = views.flatMap((view) => view.shown ?? []);
    const inPart = (part: string) => shown.filter(({ row }) => parts[row] === part);
    return { home, labelling, parts, views, shown, train: inPart('train'), test: inPart('test') };
  };
  const [{ home, labelling, parts, views, shown, train, test }, plain] = [
    await sitting(described('confusion')),
    await sitting(labellingAnswers()),
  ];
  expect(shown[0]).toBe(train[0]);
  const matching = train.filter(({ first }) => hasDelirium(first));
  // Matches alternate with the closest texts on the other side of the threshold.
  expect(matching).toEqual(train.filter((_, at) => at % 2 === 0));
  const passages = matching.map(({ first, highlight }) => highlight && first.slice(highlight.start, highlight.end));
  for (const passage of passages) expect(passage).toMatch(/^Admitted [^.]*confused[^.]*\.$/);
  expect(test).toHaveLength(3);
  expect(test).toEqual(plain.test);
  const listed = views.flatMap(({ matches }) => matches.map(({ row }) => row));
  expect(new Set(listed.map((row) => parts[row]))).toEqual(new Set(['train']));

  const chosen = views.at(-1)?.matches[1]?.row ?? -1;
  expect((await labelling.choose({ dataset, row: parts.lastIndexOf('test') })).shown).toEqual(shown.at(-1));
  const last = await labelling.choose({ dataset, row: chosen });
  expect(last.shown?.row).toBe(chosen);
  await labelling.close();
  const events = (await newestEntries(join(home, 'ledger'), null, 100)).flatMap(({ event }) => event ?? []);
  const seen = new Set([...listed, ...[...shown, ...last.matches].map(({ row }) => row)]);
  expect(events.find(({ action }) => action === 'rows.shown')?.counts?.['rows']).toBe(seen.size);
});

it('keeps a changed description encrypted, in backups and off the card, and erases it with the dataset', async () => {
  const { home, service, data, card, labelling } = await imported(40, described('confusion'));
  const { shown } = await labelling.describe({ dataset, description: 'cellulitis' });
  expect(shown?.first).toContain('cellulitis');
  expect(data.datasets.version(dataset, null).card).toEqual(card);
  await service.end();
  for (const file of readdirSync(home, { recursive: true, withFileTypes: true }).filter((one) => one.isFile()))
    expect(readFileSync(join(file.parentPath, file.name), 'latin1')).not.toContain('cellulitis');
  const [to, other] = [join(temporaryFolder(), 'backup'), temporaryFolder()];
  await makeBackup(home, { unlock: { passphrase, keystore: noKeystore }, to, passphrase }, nowMs);
  await restoreAndSettle(other, to, nowMs);
  const { handlers, vault } = await serviceIn(other);
  expect((await handlers.labelling.show({ dataset })).description).toBe('cellulitis');
  await handlers.labelling.describe({ dataset, description: '' });
  await handlers.labelling.close();
  expect(await handlers.labelling.show({ dataset })).toMatchObject({ description: null, matches: [] });
  await handlers.withdrawals.withdraw({ request: { scope: 'dataset', dataset }, hospital: 'North' });
  expect(await vault.expectOpen().vault.content.readNote(card.contentSha256)).toBeNull();
});

it('chooses the row by the new description, also if the model is still busy with the previous one', async () => {
  const { data } = await imported(40, described('gout'));
  const openReader = async () => await delay(maxWaitForRankingMs + 1000).then(modelsInTest.openReader);
  const session = await LabellingSession.open(dataset, { data, openReader, nowMs, onProgress: () => {} });
  await expect.poll(() => session.view().matches).not.toEqual([]);
  await session.describe('cellulitis');
  const { first = '', highlight } = session.view().shown ?? {};
  await session.end();
  expect(first.slice(highlight?.start ?? 0, highlight?.end ?? 0)).toContain('cellulitis');
});

it.each([
  ['gout', 'gout'],
  ['', null],
])('carries the edited description "%s" over to a redacted copy of the version', async (description, expected) => {
  const { data, labelling } = await imported(24, described('confusion'));
  await labelling.describe({ dataset, description });
  const card = cardToLabel(data, dataset, nowMs());
  const copy = { ...card, version: 2, contentSha256: '0'.repeat(64) };
  expect(await descriptionOf(data.vault, copy)).toBe('confusion');
  await copyDescription(data.vault, card, copy);
  expect(await descriptionOf(data.vault, copy)).toBe(expected);
});

it('uses no description if proposals are switched off', async () => {
  const { labelling } = await imported(24, described('confusion', false));
  expect(await labelling.show({ dataset })).toMatchObject({
    description: null,
    matches: [],
    shown: { highlight: null },
  });
  await expect(labelling.describe({ dataset, description: 'gout' })).rejects.toMatchObject({ code: 'option-invalid' });
});

it('picks up labels that were corrected while the session was open', async () => {
  const { data, card, labelling, label } = await imported(24);
  await label(4);
  const store = new GivenLabels(data.vault, card);
  for (const given of store.all().values()) store.put({ ...given, labels: [0] }, null, 0);
  expect((await labelling.show({ dataset })).progress.byLabel).toEqual([4, 0]);
});
