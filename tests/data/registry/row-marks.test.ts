// What a process knows of a dataset if it may not read rows.

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { guardRows, releaseRows } from '../../../src-enclave/security/confinement/row-guard.ts';
import { readFirst } from '../../../src-enclave/data/readers/read-first.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { datasetView } from '../../../src-enclave/data/registry/dataset-view.ts';
import type { HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { relatedIn } from '../../../src-enclave/data/registry/same-people.ts';
import { loadSample } from '../../../src-enclave/workflows/runs/run-data.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { withdraw, type WithdrawalRequest } from '../../support/withdraw.ts';

const nowMs = (): number => Date.now();
const termsHash = 'a'.repeat(64);

afterEach(releaseRows);

/** Each dataset is given as the first of its people and their number. Every person has two rows. */
async function hospitalWith(datasets: Readonly<Record<string, readonly [number, number]>>) {
  const [home, path] = [temporaryFolder(), join(temporaryFolder(), 'rows.csv')];
  const data = await openStewardData(home);
  onTestFinished(() => data.close());
  for (const record of [{ ...pilotStudy, termsHash }, pilotApproval]) data.records.add(record, nowMs());
  for (const [dataset, [first, people]] of Object.entries(datasets)) {
    const word = (row: number): string => String(row).replaceAll(/\d/g, (digit) => 'bcdfghjklm'.charAt(Number(digit)));
    const rows = Array.from(
      { length: 2 * people },
      (_, row) => `p${first + (row >> 1)},${dataset} ${word(row)},answer,${row % 2 === 0 ? 'yes' : 'no'}`,
    );
    writeFileSync(path, ['pid,chq,faq,entails', ...rows].join('\n'));
    const task = { task: 'pair', dataset, title: dataset, noun: 'pair', description: '', licence: 'none' } as const;
    await importFile(data, path, questionAnswers({ task }));
  }
  return { data, path, content: join(home, 'vault', 'content') };
}

async function withdrawFrom(data: HospitalData, request: WithdrawalRequest): Promise<void> {
  await data.log.use(async (log) => await withdraw(request, { ...data, log, hospital: 'Ash', nowMs }));
}

it('refuses stored rows and files to a process that has not confined itself, but not the samples', async () => {
  const { data, path } = await hospitalWith({ first: [0, 20] });
  guardRows();
  await expect(data.datasets.load('first', null)).rejects.toThrow('must confine itself');
  await expect(readFirst(path, {}, 1)).rejects.toThrow('must confine itself');
  expect((await loadSample('pairs')).examples.train.length).toBeGreaterThan(0);
});

it('counts the remaining rows, and finds shared patients, without reading a row', async () => {
  // The marks of the first dataset take more than one piece.
  const { data } = await hospitalWith({ first: [0, 1100], overlapping: [1099, 20], strangers: [5000, 20] });
  await withdrawFrom(data, { scope: 'list', keys: ['p0', 'p7', 'p1098'], dataset: 'first' });
  const opened = await datasetAccess(data, nowMs)({ dataset: 'first', study: 'pilot', kind: 'train' });
  const { train, validation, test } = (await opened.read()).examples;

  guardRows();
  expect(await datasetView('first', data)).toMatchObject({
    withdrawn: 3,
    rowsLeft: { train: train.length, validation: validation.length, test: test.length },
  });
  const joined = await datasetAccess(data, nowMs)({ dataset: 'first', study: 'pilot', kind: 'join', termsHash });
  await joined.begin({ run: 'study', folder: null, isResumed: false });
  expect(data.datasets.rowsUsedBy('study', 'first')).toBe(2194);
  expect(await relatedIn(data)('first', ['overlapping', 'strangers'])).toEqual(['overlapping']);
});

it('rebuilds damaged row marks, and erases them with the rows', async () => {
  const { data, content } = await hospitalWith({ first: [0, 20] });
  const { card } = data.datasets.version('first', null);
  const marks = [...(await data.datasets.marks.of(card))];
  expect([marks.length, new Set(marks.map(({ person }) => person)).size]).toEqual([40, 20]);
  const rowsFile = (await data.vault.content.grantOf(card.contentSha256)).path;
  const marksFiles = readdirSync(content).filter((name) => join(content, name) !== rowsFile);
  expect(marksFiles).toHaveLength(1);
  writeFileSync(join(content, marksFiles.join()), 'damaged');
  expect([...(await data.datasets.marks.of(card))]).toEqual(marks);

  await withdrawFrom(data, { scope: 'dataset', dataset: 'first' });
  expect(readdirSync(content)).toEqual([]);
});
