// The record of exact sums on the real store: what it refuses, and the ways round it that must not work.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  conflictBetween,
  type SumMember,
  type SumScope,
} from '../../../src-enclave/common/schemas/study/exact-sums.ts';
import { makeBackup, restoreBackup } from '../../../src-enclave/data/registry/backup.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { openHospitalData, type HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { sketchRows } from '../../../src-enclave/data/rows/row-sketch.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { shortRows } from '../../support/cli-data.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { withdraw } from '../../support/withdraw.ts';
import { openVaultBeside } from '../../../src-enclave/security/storage/vault.ts';

const [termsHash, nowMs, rows] = ['a'.repeat(64), () => Date.now(), shortRows(60)];

/** `birch` has the identity of that name, `oak=birch` has it under another name, and `birch?` has none. */
const membersOf = (list: string): SumMember[] =>
  list.split(' ').map((word) => {
    const [name = '', owner = name] = word.replace('?', '').split('=');
    const identities = word.endsWith('?') ? [] : [Buffer.alloc(32, owner).toString('base64')];
    return { hospital: name, name, identities };
  });

function sketchOf(patients: number, labelOf: (patient: number) => number = () => 0) {
  const train = Array.from({ length: patients }, (_, row) => ({
    row,
    person: `patient ${row}`,
    first: `letter ${row}`,
    second: null,
    answer: null,
    label: labelOf(row),
  }));
  return sketchRows({ examples: { train, validation: [], test: [] } }).train;
}

it.each([
  ['birch cedar elm', 'elm cedar birch', null],
  ['birch cedar', 'oak=birch cedar', null],
  ['birch cedar', 'birch? cedar?', null],
  ['birch cedar', 'elm fir', null],
  ['birch cedar elm', 'birch cedar', ['elm']],
  ['birch cedar', 'birch cedar elm', ['elm']],
  ['birch cedar', 'oak=birch elm', ['cedar', 'elm']],
  ['birch cedar', 'birch cedar=fir', ['cedar']],
  ['birch cedar', 'elm? fir?', ['birch', 'cedar', 'elm', 'fir']],
  ['birch', 'elm fir', ['birch', 'elm', 'fir']],
])('compares a sum with %s to one with %s', (before, now, hospitals) => {
  const sum = { scope: 'train', rows: sketchOf(50) } as const;
  expect(conflictBetween({ ...sum, others: membersOf(before) }, { ...sum, others: membersOf(now) })).toEqual(
    hospitals && { reason: 'members', hospitals },
  );
});

it.each([
  ['a new question', sketchOf(500, (patient) => patient % 2), null],
  ['many new letters', sketchOf(520), null],
  ['one patient fewer', sketchOf(499), 'rows'],
  ['a new question on one patient fewer', sketchOf(499, (patient) => patient % 2), 'rows'],
  ['one corrected label', sketchOf(500, (patient) => Number(patient === 7)), 'rows'],
])('judges the same members with %s', (_name, changed, reason) => {
  const sum = { scope: 'train', others: membersOf('birch cedar') } as const;
  expect(conflictBetween({ ...sum, rows: sketchOf(500) }, { ...sum, rows: changed })?.reason ?? null).toBe(reason);
});

async function register(data: HospitalData, dataset: string, lines: readonly string[]): Promise<void> {
  const path = join(temporaryFolder(), 'data.csv');
  writeFileSync(path, ['pid,chq,faq,entails', ...lines, ''].join('\n'));
  const task = { task: 'pair', dataset, title: dataset, noun: 'pair', description: '', licence: 'none' } as const;
  await importFile(data, path, questionAnswers({ task }));
}

async function opened(home: string): Promise<HospitalData> {
  const data = await openStewardData(home);
  onTestFinished(() => data.close());
  return data;
}

async function hospital(home = temporaryFolder()): Promise<HospitalData> {
  const data = await opened(home);
  for (const record of [{ ...pilotStudy, termsHash }, pilotApproval]) data.records.add(record, nowMs());
  await register(data, 'first', rows);
  return data;
}

/** Begins a study, and returns the function that asks for one of its sums. */
async function begin(data: HospitalData, title: string, dataset = 'first') {
  const open = await datasetAccess(data, nowMs)({ dataset, study: 'pilot', kind: 'join', termsHash });
  const sketches = sketchRows(await open.read());
  await open.begin({ run: `study-${title}`, folder: null, isResumed: false });
  return async (others: string, scope: SumScope = 'all') =>
    await open.recordSum({ scope, others: membersOf(others), rows: sketches[scope] }, title);
}

const withoutElm = { reason: 'members', study: 'one', hospitals: ['elm'] };

it('refuses other members for the same patients under any name, and after a withdrawal', async () => {
  const data = await hospital();
  const one = await begin(data, 'one');
  expect(await one('birch cedar elm')).toBeNull();
  expect(await one('birch cedar', 'test')).toBeNull();
  const two = await begin(data, 'two');
  expect([await two('birch cedar'), await two('birch cedar elm')]).toEqual([withoutElm, null]);

  const reworded = rows.map((line, index) => line.replace(',', `,again ${index} `));
  await register(data, 'reworded', reworded);
  expect(await (await begin(data, 'three', 'reworded'))('birch cedar')).toEqual(withoutElm);
  const strangers = rows.map((line, index) => `other-${line.replace(',', `,visit ${index} `)}`);
  await register(data, 'strangers', strangers);
  expect(await (await begin(data, 'four', 'strangers'))('birch cedar')).toBeNull();

  const request = { scope: 'list', keys: [rows[0]?.split(',')[0] ?? ''], dataset: 'first' } as const;
  await data.log.use(async (log) => await withdraw(request, { ...data, hospital: 'Ash', nowMs, log }));
  const five = await begin(data, 'five');
  expect([await five('birch cedar'), await five('birch cedar elm')]).toEqual([
    withoutElm,
    { reason: 'rows', study: 'one', hospitals: [] },
  ]);
});

it('admits only one of two studies that ask at once', async () => {
  const home = temporaryFolder();
  const one = await begin(await hospital(home), 'one');
  // A second `cloister join` opens the stored data like this.
  const beside = await openHospitalData(home, await openVaultBeside(home, { passphrase, keystore: noKeystore }), nowMs);
  onTestFinished(() => beside.close());
  const two = await begin(beside, 'two');
  const conflicts = await Promise.all([one('birch cedar elm'), two('birch cedar')]);
  expect(conflicts.filter((conflict) => conflict !== null)).toMatchObject([{ hospitals: ['elm'] }]);
});

it('remembers a sum after an older backup is restored', async () => {
  const [home, backup] = [temporaryFolder(), join(temporaryFolder(), 'backup')];
  const data = await hospital(home);
  await makeBackup(home, { unlock: data.vault, to: backup, passphrase }, nowMs);
  expect(await (await begin(data, 'one'))('birch cedar elm')).toBeNull();
  data.close();
  rmSync(join(home, 'vault'), { recursive: true });
  await restoreBackup(home, backup, { passphrase }, nowMs);
  expect(await (await begin(await opened(home), 'two'))('birch cedar')).toEqual(withoutElm);
});
