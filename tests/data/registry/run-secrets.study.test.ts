// A noise key stays while its run may resume on the same rows, and no longer.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createDataService } from '../../../src-enclave/programs/desktop/data/data-service.ts';
import { hasNoiseKey, noiseKeyIn } from '../../../src-enclave/security/privacy/noise-key.ts';
import type { UseEnd } from '../../../src-enclave/data/registry/dataset-access.ts';
import type { WithdrawalRequest as Request } from '../../../src-enclave/common/schemas/datasets/data-view.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { shortRows } from '../../support/cli-data.ts';
import { cliHere } from '../../support/cli-here.ts';
import {
  importFile,
  modelsInTest,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  prepareStore,
  questionAnswers,
  writePassphrase,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const nowMs = (): number => Date.now();
const termsHash = 'a'.repeat(64);
const dataset = 'questions';

/** Leaves a simulation with a virtual hospital, and a part in a study. Each of the three folders has a key. */
async function runsWithKeys(how: UseEnd | 'killed' = 'cancelled') {
  const [home, folder] = [temporaryFolder(), temporaryFolder()];
  prepareStore(home);
  const options = { dataRoot: home, keystore: noKeystore, nowMs, paths: [], ...modelsInTest };
  const service = createDataService({ ...options, emit: () => {}, onTestRunImported: () => {} });
  onTestFinished(service.end);
  await service.vault.unlock(passphrase);
  const data = service.vault.expectOpen();
  for (const record of [{ ...pilotStudy, termsHash }, pilotApproval]) data.records.add(record, nowMs());
  const rows = shortRows(40);
  writeFileSync(join(folder, 'rows.csv'), ['pid,chq,faq,entails', ...rows].join('\n'));
  await importFile(data, join(folder, 'rows.csv'), questionAnswers());
  const holders = ['simulate', 'simulate/federation/ash', 'join'].map((name) => join(folder, name));
  for (const holder of holders) {
    mkdirSync(holder, { recursive: true });
    await noiseKeyIn(holder);
  }
  for (const kind of ['simulate', 'join'] as const) {
    const opened = await service.open({ dataset, study: 'pilot', kind, termsHash });
    await opened.begin({ run: kind, folder: join(folder, kind), isResumed: false });
    if (how !== 'killed') await opened.end(how);
  }
  const keysLeft = (): number => holders.filter(hasNoiseKey).length;
  const reopen = async (): Promise<void> => {
    await service.end();
    (await openStewardData(home)).close();
  };
  return { home, folder, service, data, keysLeft, reopen, person: rows[0]?.split(',')[0] ?? '' };
}

it.each([
  ['person', 'cancelled'],
  ['person', 'killed'],
  ['dataset', 'cancelled'],
  ['hospital', 'killed'],
] as const)('deletes the keys when a %s is withdrawn from runs that were %s', async (scope, how) => {
  const { service, keysLeft, person } = await runsWithKeys(how);
  expect(keysLeft()).toBe(3);
  const request = {
    person: { scope: 'person', keys: [person], dataset },
    dataset: { scope: 'dataset', dataset },
    hospital: { scope: 'hospital' },
  } satisfies Record<string, Request>;
  await service.handlers.withdrawals.withdraw({ request: request[scope], hospital: 'Ash' });
  expect(keysLeft()).toBe(0);
});

it('deletes a run’s keys when the consent is withdrawn', async () => {
  const { service, data, keysLeft } = await runsWithKeys();
  await service.handlers.records.withdrawConsent({ id: data.records.consentsOf(dataset)[0]?.id ?? '' });
  expect(keysLeft()).toBe(0);
});

it('deletes a run’s keys on `dataset remove`, which does not reset its patients’ privacy budget', async () => {
  const { home, folder, service, keysLeft } = await runsWithKeys();
  await service.end();
  const cloister = async (words: string): Promise<unknown> => {
    const { lines } = await cliHere([...words.split(' '), '--passphrase-file', writePassphrase(folder)], folder, home);
    return JSON.parse(lines.at(-1) ?? 'null');
  };
  await cloister('dataset privacy questions --budget 2');
  await cloister('dataset remove questions');
  expect(keysLeft()).toBe(0);

  const data = await openStewardData(home);
  const task = { task: 'pair', dataset: 'again', title: 'Again', noun: 'pair', description: '', licence: '' } as const;
  await importFile(data, join(folder, 'rows.csv'), questionAnswers({ task }));
  data.close();
  expect(await cloister('dataset privacy again')).toMatchObject({ budget: 2, sharedWith: ['questions'] });
});

it('deletes keys that an earlier release left behind when it erased the dataset', async () => {
  const { data, keysLeft, reopen } = await runsWithKeys();
  data.datasets.remove(dataset);
  await reopen();
  expect(keysLeft()).toBe(0);
});

it('keeps a run’s keys when an approval expires, and when the withdrawn patient was in no run', async () => {
  const { service, data, keysLeft, reopen } = await runsWithKeys();
  const request = { scope: 'person', keys: ['a stranger'], dataset } satisfies Request;
  await service.handlers.withdrawals.withdraw({ request, hospital: 'Ash' });
  data.vault.database.run(`update record set body = replace(body, '2089-12-31', '2025-01-02') where kind = 'approval'`);
  await reopen();
  expect(keysLeft()).toBe(3);
});

it('leaves the folder of a finished run alone, since a key in it belongs to a later run', async () => {
  const { service, keysLeft } = await runsWithKeys('done');
  await service.handlers.withdrawals.withdraw({ request: { scope: 'dataset', dataset }, hospital: 'Ash' });
  expect(keysLeft()).toBe(3);
});
