import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { WithdrawalRequest } from '../../../src-enclave/common/schemas/datasets/data-view.ts';
import type { Doubt } from '../../../src-enclave/common/schemas/datasets/patient-consent.ts';
import { snapshotOf } from '../../../src-enclave/data/registry/history/changes.ts';
import { describeConsent } from '../../../src-enclave/programs/cli/study/join-records.ts';
import { createDataService } from '../../../src-enclave/programs/desktop/data/data-service.ts';
import { paperHandlers } from '../../../src-enclave/programs/desktop/papers/paper-service.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { scenarioRun } from '../../support/screens/scenario-run.ts';
import { modelsInTest, passphrase, prepareStore } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { importWardLetters, wardPatients } from '../../support/ward-letters.ts';
import { loadSample } from '../../../src-enclave/workflows/runs/run-data.ts';

async function openHospital() {
  const dataRoot = temporaryFolder();
  prepareStore(dataRoot);
  const service = createDataService({
    dataRoot,
    keystore: noKeystore,
    emit: () => {},
    nowMs: Date.now,
    paths: [],
    ...modelsInTest,
    onTestRunImported: () => {},
  });
  onTestFinished(service.end);
  const { vault, withdrawals } = service.handlers;
  await vault.unlock({ passphrase });
  const data = service.vault.expectOpen();
  await importWardLetters(data, temporaryFolder(), 'Cough');
  const listOf = async (action: 'opt-out' | 'keep', lines: readonly string[], encoding: BufferEncoding = 'utf8') => {
    const path = join(temporaryFolder(), 'list.csv');
    writeFileSync(path, lines.join('\r\n'), encoding);
    const { list } = await withdrawals.loadList({ path });
    return { scope: 'file', list, fileName: 'list.csv', action, dataset: 'cough' } as const;
  };
  const record = async (request: WithdrawalRequest, confirmed: Doubt[] = []) =>
    await withdrawals.withdraw({ request, hospital: 'Ash', confirmed });
  return { dataRoot, service, data, withdrawals, listOf, record };
}

const patient = (id: string) => ({ scope: 'person' as const, keys: [id], dataset: null });

it('applies a column of a Latin-1 file, and returns none of its IDs', async () => {
  const { data, withdrawals, listOf, record } = await openHospital();
  expect(await describeConsent(data, 'cough')).toBe('Consent: not recorded for each patient in cough.');
  const lines = ['Station;Fallnummer', ...[...wardPatients(6), 'MÜ-999'].map((id) => `3;${id}`)];
  const request = { ...(await listOf('opt-out', lines, 'latin1')), column: 'fallnummer' };
  const effect = await withdrawals.consider(request);
  expect(effect).toMatchObject({ people: 6, rows: 12, unmatchedInFile: 1, listEncoding: 'Windows-1252' });
  expect(effect.doubts).toEqual([{ kind: 'encoding', encoding: 'Windows-1252', lines: 1, firstLine: 8 }]);
  expect(JSON.stringify([effect, await record(request, effect.doubts)])).not.toContain('MÜ');
  expect(await describeConsent(data, 'cough')).toBe('Consent: 34 of 40 patients in cough.');
  await expect(record(request)).rejects.toThrow('Choose its file again');
});

it.each([
  ['malformed', 'opt-out', ['MÜ-100', '1.23E+11'], 39],
  ['matches-nobody', 'opt-out', ['X-1', 'X-2'], 40],
  ['removes-most', 'keep', wardPatients(6), 6],
] as const)('changes nothing until the warning %s is confirmed', async (kind, action, lines, left) => {
  const { data, withdrawals, listOf, record } = await openHospital();
  const request = await listOf(action, lines);
  const { doubts } = await withdrawals.consider(request);
  expect(doubts).toMatchObject([{ kind }]);
  await expect(record(request)).rejects.toThrow('not confirmed');
  await expect(record(request, [{ kind: 'removes-most', dataset: 'cough', patients: 21, of: 40 }])).rejects.toThrow(
    'not confirmed',
  );
  await expect(record({ scope: 'list', keys: [...lines], action, dataset: 'cough' })).rejects.toThrow('not confirmed');
  expect(await describeConsent(data, 'cough')).toContain('not recorded');
  await record(request, doubts);
  expect(await describeConsent(data, 'cough')).toContain(`${left} of 40`);
});

it('lifts a refusal only by a later consent', async () => {
  const { withdrawals, record } = await openHospital();
  await record(patient('mü-101'));
  const consent = { ...patient('MÜ-101'), action: 'consent' } as const;
  expect(await withdrawals.consider({ ...consent, date: '2020-01-01' })).toMatchObject({
    stillRefused: 1,
    returning: { rows: 0 },
  });
  expect(await record(consent)).toMatchObject({ signed: null });
  expect(await withdrawals.lookUp({ id: 'MÜ-101' })).toMatchObject({
    decisions: [{ decision: 'refused', certificate: 'WC-0001' }, { decision: 'consented' }],
    datasets: [{ status: 'consented', rowsInUse: 2 }],
  });
});

it('reports the consent that a run began with, after a withdrawal and a resumption, and that of the sample', async () => {
  const { dataRoot, service, data, listOf, record } = await openHospital();
  await record(await listOf('opt-out', wardPatients(6)));
  const folder = join(dataFolders(dataRoot).runs, 'first');
  mkdirSync(folder, { recursive: true });
  for (const isResumed of [false, true]) {
    const used = await service.open({ dataset: 'cough', study: 'pilot', kind: 'train' });
    await used.begin({ run: 'first', folder, isResumed });
    await used.end('done');
    await record({ ...patient('MÜ-100'), action: 'consent' });
  }
  await record({ scope: 'list', keys: ['MÜ-130', 'MÜ-131', 'MÜ-132'], dataset: null });
  expect(await describeConsent(data, 'cough')).toContain('32 of 40');

  const run = structuredClone(scenarioRun({ id: 'first', state: 'finished' }));
  expectDefined(run.plan, 'plan').data.fields = { dataset: 'cough@1' };
  const papers = paperHandlers({
    dataRoot,
    hospital: service,
    runs: { record: () => Promise.resolve(run) },
    studies: { record: () => expect.unreachable() },
  });
  const report = JSON.stringify(await papers.get({ of: 'run', id: 'first', language: 'en' }));
  expect(report).toContain('Consent: 34 of 40 patients');
  expect(report).toContain('Documents: 68');
  expect(report).not.toContain('Documents: 80<');
  expect(await service.handlers.datasets.list()).toMatchObject([{ models: [{ consent: { usable: 34 } }] }]);
  // A restore replays this snapshot.
  expect(snapshotOf(data.vault).uses).toMatchObject([{ consent: { usable: 34 } }]);

  const { name, sha256 } = await loadSample('letters');
  Object.assign(expectDefined(run.plan, 'plan').data, { name, sha256, fields: {} });
  expect(JSON.stringify(await papers.get({ of: 'run', id: 'first', language: 'de' }))).toContain(
    'Einwilligung: 640 von 680 Patienten',
  );
});
