import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { clinicAnswers, writeClinicLetters } from '../../support/clinic-table.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('records for a study, as for a local run, only the rows that have a value', async () => {
  const termsHash = 'a'.repeat(64);
  const data = await openStewardData(temporaryFolder());
  onTestFinished(() => data.close());
  for (const record of [{ ...pilotStudy, termsHash }, pilotApproval]) data.records.add(record, Date.now());
  const path = join(temporaryFolder(), 'letters.csv');
  writeClinicLetters(path, 40, 30);
  await importFile(data, path, clinicAnswers);
  const joined = await datasetAccess(data, Date.now)({ dataset: 'letters', study: 'pilot', kind: 'join', termsHash });
  await joined.begin({ run: 'study', folder: null, isResumed: false });
  expect(data.datasets.usesOf('letters')).toMatchObject([{ rowsUsed: 30 }]);
});
