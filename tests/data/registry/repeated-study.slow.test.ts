// A study's model leaves without an export, so a hospital checks before it joins that the study does not repeat an earlier word list.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { withdraw } from '../../support/withdraw.ts';
import { StudyPermit } from '../../../src-enclave/workflows/runs/study-permit.ts';
import { shortRows } from '../../support/cli-data.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { changedTerms, type TermsChange } from '../../support/federation/changed-terms.ts';

const [termsHash, nowMs, rows] = ['a'.repeat(64), () => Date.now(), shortRows(40)];
const wordless = { linear: { words: false, maxBytes: 1 } };

async function hospital() {
  const [data, path] = [await openStewardData(temporaryFolder()), join(temporaryFolder(), 'data.csv')];
  onTestFinished(() => data.close());
  for (const record of [{ ...pilotStudy, termsHash }, pilotApproval]) data.records.add(record, nowMs());
  writeFileSync(path, ['pid,chq,faq,entails', ...rows, ''].join('\n'));
  await importFile(data, path, questionAnswers());
  const [open, use] = [datasetAccess(data, nowMs), { dataset: 'questions', study: 'pilot', termsHash }];
  return {
    takePart: async (id: string, change: TermsChange = {}, folder = temporaryFolder()) => {
      const terms = changedTerms(sampleTerms({ id }), { linear: { words: true, maxBytes: 1 }, ...change });
      const permit = new StudyPermit(open, { ...use, terms, folder, hospital: 'ash', isCompared: false });
      await permit.begin();
      data.datasets.recordRoundBegun(`study-${id}-ash`, 1);
      data.datasets.recordRound(`study-${id}-ash`, 1, 'b'.repeat(64));
      await permit.end('done');
    },
    takePartAsEarlierRelease: async () => {
      const dataset = await open({ ...use, kind: 'join' });
      await dataset.begin({ run: 'study-old-ash', folder: null, isResumed: false });
      dataset.roundBegun(1);
      await dataset.end('done');
    },
    withdrawFirst: async (people: number) => {
      const request = {
        scope: 'list',
        keys: rows.slice(0, people).map((row) => row.split(',')[0] ?? ''),
        dataset: null,
      } as const;
      await data.log.use(async (log) => await withdraw(request, { ...data, hospital: 'Ash', nowMs, log }));
    },
    runs: () => data.datasets.usesOf('questions').map(({ run }) => run.split('-')[1]),
  };
}

it('does not join a repeated study whose word list would differ in a few patients', async () => {
  const [{ takePart, withdrawFirst, runs }, folder] = [await hospital(), temporaryFolder()];
  await takePart('first', {}, folder);
  await takePart('identical');
  await withdrawFirst(3);
  await expect(takePart('repeated')).rejects.toMatchObject({
    code: 'versions-too-close',
    message: expect.stringMatching(/study-first-ash.*--no-words/),
  });
  await takePart('first', {}, folder);
  await takePart('wordless', wordless);
  await takePart('larger', { hospitals: ['ash', 'birch', 'cedar'] });
  await withdrawFirst(12);
  await takePart('later');
  expect(new Set(runs())).toEqual(new Set(['first', 'identical', 'wordless', 'larger', 'later']));
});

it('assumes that a study of an earlier release had a word list if its folder is gone', async () => {
  const { takePart, takePartAsEarlierRelease, withdrawFirst } = await hospital();
  await takePartAsEarlierRelease();
  await withdrawFirst(3);
  await expect(takePart('repeated')).rejects.toMatchObject({ code: 'versions-too-close' });
});
