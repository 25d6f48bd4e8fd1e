// The counts that lists and pages show are those of the rows that a run or an export would get.

import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { datasetView, versionViews } from '../../../src-enclave/data/registry/dataset-view.ts';
import { eraseDataset } from '../../../src-enclave/data/registry/erase-dataset.ts';
import { labelLetters } from '../../support/partly-labelled.ts';
import { patients, Site } from '../../support/restored-site.ts';
import { openStewardData } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { patientKey } from '../../support/unlabelled-letters.ts';
import { withdraw } from '../../support/withdraw.ts';

it('leaves withdrawn patients out of the labels, patients and versions, and counts nothing after an erasure', async () => {
  const site = await Site.create();
  const ids = patients.flatMap((patient) => [patient, `${patient}x`]);
  await site.import('letters', ids);
  const statistics = async () => (await datasetView('letters', site.data)).card.statistics;
  const versions = async () => (await versionViews('letters', site.data)).map(({ rows }) => rows);
  expect(await statistics()).toMatchObject({ labels: [{ rows: 20 }, { rows: 20 }], people: 40 });

  await site.withdraw({ scope: 'list', keys: ['acorn', 'barley', 'barleyx'], dataset: null });
  expect(await statistics()).toMatchObject({
    labels: [
      { label: 'no', rows: 18 },
      { label: 'yes', rows: 19 },
    ],
    people: 37,
  });
  expect(await versions()).toEqual([18, 37]);

  await eraseDataset(site.data, 'letters', Date.now());
  expect((await datasetView('letters', site.data)).rowsLeft).toEqual({ train: 0, validation: 0, test: 0 });
  expect([(await statistics()).labels, await versions()]).toEqual([[], [0, 0]]);
});

it('leaves them out of the labelled and the unlabelled rows', async () => {
  const data = await openStewardData(temporaryFolder());
  onTestFinished(() => data.close());
  await labelLetters(data, join(temporaryFolder(), 'letters.csv'), { rows: 30, labelled: 24 });
  const request = { scope: 'list', keys: [patientKey(0), patientKey(13)], dataset: null } as const;
  await data.log.use(async (log) => await withdraw(request, { ...data, log, hospital: 'Ash', nowMs: Date.now }));
  const { card, rowsStored } = await datasetView('letters', data);
  expect([rowsStored, card.labelled]).toMatchObject([26, { by: [{ rows: 22 }], without: 4 }]);
});
