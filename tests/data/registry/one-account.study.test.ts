// The ways round a privacy budget, on the real store: a name that is used again, the same rows under another name, a backup.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { makeBackup, restoreBackup } from '../../../src-enclave/data/registry/backup.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import type { HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { setPrivacyBudget, privacyAccount } from '../../../src-enclave/data/registry/privacy-account.ts';
import { relatedIn } from '../../../src-enclave/data/registry/same-people.ts';
import { withdraw } from '../../../src-enclave/data/registry/withdrawal.ts';
import { StudyPermit } from '../../../src-enclave/workflows/runs/study-permit.ts';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { shortRows } from '../../support/cli-data.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const nowMs = (): number => Date.now();
const termsHash = 'a'.repeat(64);
/** ε 2.6: a budget of 3 lasts for it once. */
const learning = { noiseMultiplier: 1.5, sampleRate: 0.1, steps: 50, party: 'ash', sharesPeople: false };
const rows = shortRows(120);

async function register(data: HospitalData, dataset: string, lines: readonly string[]): Promise<void> {
  const path = join(temporaryFolder(), 'data.csv');
  writeFileSync(path, ['pid,chq,faq,entails', ...lines, ''].join('\n'));
  const task = { task: 'pair', dataset, title: dataset, noun: 'pair', description: '', licence: 'none' } as const;
  await importFile(data, path, questionAnswers({ task }));
}

async function hospital(home = temporaryFolder()): Promise<HospitalData> {
  const data = await openStewardData(home);
  onTestFinished(() => data.close());
  data.records.add({ ...pilotStudy, termsHash }, nowMs());
  data.records.add(pilotApproval, nowMs());
  await register(data, 'first', rows.slice(0, 60));
  await setPrivacyBudget(data.log, 'first', { epsilon: 3, delta: 1e-5 });
  return data;
}

async function train(data: HospitalData, dataset: string, isResumed = false): Promise<string> {
  const open = await datasetAccess(data, nowMs)({ dataset, study: 'pilot', kind: 'train' });
  const name = await open.begin({ run: '2027-01-05', folder: null, isResumed });
  await open.expectPermitted(learning);
  await open.end('done');
  return name;
}

it('charges a second run, and a second study, of the same name', async () => {
  const data = await hospital();
  await train(data, 'first');
  expect(await train(data, 'first', true)).toBe('2027-01-05');
  await expect(train(data, 'first')).rejects.toThrow(/would exceed the privacy budget/);

  await setPrivacyBudget(data.log, 'first', { epsilon: 4.5, delta: 1e-5 });
  const use = {
    dataset: 'first',
    study: 'pilot',
    termsHash,
    terms: sampleTerms({ id: 'wards' }),
    hospital: 'ash',
    isCompared: false,
  };
  const takePart = async (folder: string, steps: number): Promise<void> => {
    const permit = new StudyPermit(datasetAccess(data, nowMs), { ...use, folder });
    await permit.begin();
    await permit.ask({ learning: { ...learning, steps, planned: 50 }, hasNews: false });
    await permit.end('done');
  };
  const folder = temporaryFolder();
  await takePart(folder, 25);
  await takePart(folder, 50);
  // Before its first step, which the budget would last for.
  await expect(takePart(temporaryFolder(), 1)).rejects.toThrow(/would exceed the privacy budget/);
  expect((await privacyAccount(data.log, 'first')).runs).toMatchObject([
    { run: '2027-01-05', steps: 50 },
    { run: 'study-wards-ash', steps: 50 },
  ]);
});

it('lets a study with differential privacy begin without spending, and still refuses its exact counts', async () => {
  const data = await hospital();
  const use = { dataset: 'first', study: 'pilot', termsHash, terms: sampleTerms({ id: 'wards' }), hospital: 'ash' };
  const permit = new StudyPermit(datasetAccess(data, nowMs), { ...use, folder: temporaryFolder(), isCompared: false });
  await permit.begin();
  expect(await permit.ask({ learning: { ...learning, steps: 0, planned: 50 }, hasNews: false })).toBe('go-on');
  await expect(permit.ask({ learning: null, hasNews: false })).rejects.toThrow('has a privacy budget');
  expect(await privacyAccount(data.log, 'first')).toMatchObject({ epsilon: 0, runs: [] });

  // Another run spends the budget while this hospital waits for the others.
  await train(data, 'first');
  const first = { ...learning, steps: 1, planned: 50 };
  await expect(permit.ask({ learning: first, hasNews: false })).rejects.toThrow('would exceed the privacy budget');
});

it('still counts a run without differential privacy when a later budget refuses to resume it', async () => {
  const data = await hospital();
  await register(
    data,
    'second',
    rows.slice(60).map((line, index) => `other-${line.replace(',', `,visit ${index} `)}`),
  );
  const start = async (isResumed: boolean): Promise<void> => {
    const open = await datasetAccess(data, nowMs)({ dataset: 'second', study: 'pilot', kind: 'train' });
    await open.begin({ run: 'plain', folder: null, isResumed });
    await open.expectBudget(null);
  };
  await start(false);
  await setPrivacyBudget(data.log, 'second', { epsilon: 3, delta: 1e-5 });
  await expect(start(true)).rejects.toThrow('has a privacy budget');
  await expect(start(false)).rejects.toThrow('has a privacy budget');
  expect(await privacyAccount(data.log, 'second')).toMatchObject({ withoutNoise: 1 });
});

it('shares one budget between datasets with common patients or texts, even after the first is erased', async () => {
  const data = await hospital();
  await train(data, 'first');
  const rekeyed = (lines: readonly string[]): string[] => lines.map((line) => `other-${line}`);
  await register(
    data,
    'strangers',
    rekeyed(rows.slice(60)).map((line, index) => line.replace(',', `,visit ${index} `)),
  );
  await train(data, 'strangers');
  await register(data, 'same-texts', rekeyed(rows.slice(0, 60)));
  await expect(train(data, 'same-texts')).rejects.toThrow(
    /would exceed the privacy budget of .*patients in common with first\)/,
  );
  // As the migration marks a run that an earlier release began.
  data.vault.database.run(`update dataset_use set has_own_account = 1 where dataset = 'same-texts'`);
  const earlier = await datasetAccess(data, nowMs)({ dataset: 'same-texts', study: 'pilot', kind: 'train' });
  await earlier.begin({ run: data.datasets.usesOf('same-texts')[0]?.run ?? '', folder: null, isResumed: true });
  await earlier.expectBudget(null);

  await data.log.use(
    async (log) => await withdraw({ scope: 'dataset', dataset: 'first' }, { ...data, log, hospital: 'Ash', nowMs }),
  );
  await register(
    data,
    'same-people',
    rows.slice(0, 60).map((line, index) => line.replace(',', `,again ${index} `)),
  );
  expect(await privacyAccount(data.log, 'same-people', relatedIn(data))).toMatchObject({
    budget: 3,
    sharedWith: ['first'],
    runs: [{ run: '2027-01-05 (first)', steps: 50 }],
  });
});

it('restores the privacy account from a backup, and does not count it twice on the original computer', async () => {
  const [home, elsewhere, copies] = [temporaryFolder(), temporaryFolder(), temporaryFolder()];
  const data = await hospital(home);
  await train(data, 'first');
  const { withoutNoise: _, ...account } = await privacyAccount(data.log, 'first');
  data.close();
  const move = async (from: string, name: string, to: string): Promise<void> => {
    await makeBackup(from, { unlock: { passphrase, keystore: noKeystore }, to: join(copies, name), passphrase }, nowMs);
    rmSync(join(from, 'vault'), { recursive: true });
    await restoreBackup(to, join(copies, name), { passphrase }, nowMs);
    expect(await privacyAccount(openAuditLog(join(to, 'ledger'), nowMs), 'first')).toMatchObject(account);
  };
  await move(home, 'there', elsewhere);
  await move(elsewhere, 'back', home);
});
