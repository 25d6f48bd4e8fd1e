// A hospital's part in a study that a withdrawal stopped: it stands still until a person lets it go on without those rows.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { shortRows } from '../../support/cli-data.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { withdraw } from '../../support/withdraw.ts';

const nowMs = (): number => Date.now();
const part = { run: 'study-pilot-ash', folder: null };

async function joinedStudy() {
  const termsHash = 'a'.repeat(64);
  const data = await openStewardData(temporaryFolder());
  onTestFinished(() => data.close());
  data.records.add({ ...pilotStudy, termsHash, onWithdrawal: 'stop' }, nowMs());
  data.records.add(pilotApproval, nowMs());
  const path = join(temporaryFolder(), 'data.csv');
  const rows = shortRows(60);
  writeFileSync(path, ['pid,chq,faq,entails', ...rows, ''].join('\n'));
  await importFile(data, path, questionAnswers());

  const open = async () =>
    await datasetAccess(data, nowMs)({ dataset: 'questions', study: 'pilot', kind: 'join', termsHash });
  const first = await open();
  await first.begin({ ...part, isResumed: false });
  return { data, rows, open, first };
}

it('names the erasure of the dataset if it happens during a check', async () => {
  const { data, first } = await joinedStudy();
  vi.spyOn(data.datasets, 'stoppedBy').mockImplementationOnce(() => {
    data.datasets.remove('questions');
    return 'WC-0001';
  });
  await expect(first.expectPermitted()).rejects.toThrow(/its rows were removed/);
});

it('resumes after a withdrawal only on request, and without the withdrawn rows', async () => {
  const { data, rows, open, first } = await joinedStudy();
  const keys = rows.slice(0, 3).map((row) => row.split(',')[0] ?? '');
  await data.log.use(
    async (log) =>
      await withdraw({ scope: 'list', keys, dataset: null }, { ...data, log, hospital: 'Northern General', nowMs }),
  );
  await expect(first.expectPermitted()).rejects.toThrow(/withdrawn from questions \(WC-0001\).*--without-withdrawn/);
  await first.end('failed');

  const again = await open();
  await expect(again.begin({ ...part, isResumed: true })).rejects.toMatchObject({ code: 'people-withdrawn' });
  await again.goOnWithout(part.run);
  await again.begin({ ...part, isResumed: true });
  await again.expectPermitted();
  const { train, validation, test } = (await again.read()).examples;
  expect(train.length + validation.length + test.length).toBe(60 - keys.length);
  await again.end('done');

  const entries = await data.log.use(async (chain) => await chain.entries({ from: 1 }));
  const decided = entries.filter(
    ({ event }) => event.kind === 'event' && event.action === 'run.resumed' && event.ids?.['certificate'] === 'WC-0001',
  );
  expect(decided).toHaveLength(1);
});
