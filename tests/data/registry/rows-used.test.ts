import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { privacyAccount } from '../../../src-enclave/data/registry/privacy-account.ts';
import { StudyPermit } from '../../../src-enclave/workflows/runs/study-permit.ts';
import { clinicAnswers, writeClinicLetters } from '../../support/clinic-table.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const termsHash = 'a'.repeat(64);

async function hospital() {
  const data = await openStewardData(temporaryFolder());
  onTestFinished(() => data.close());
  for (const record of [{ ...pilotStudy, termsHash }, pilotApproval]) data.records.add(record, Date.now());
  const path = join(temporaryFolder(), 'letters.csv');
  writeClinicLetters(path, 40, 30);
  await importFile(data, path, clinicAnswers);
  return data;
}

it('records for a study, as for a local run, only the rows that have a value', async () => {
  const data = await hospital();
  const joined = await datasetAccess(data, Date.now)({ dataset: 'letters', study: 'pilot', kind: 'join', termsHash });
  await joined.begin({ run: 'study', folder: null, isResumed: false });
  expect(data.datasets.usesOf('letters')).toMatchObject([{ rowsUsed: 30 }]);
});

it('does not count a run with ε as one without differential privacy before its first step', async () => {
  const data = await hospital();
  const use = { dataset: 'letters', study: 'pilot', termsHash, terms: sampleTerms(), hospital: 'ash' };
  const folder = temporaryFolder();
  const countAfter = async (epsilon?: number): Promise<number> => {
    const permit = new StudyPermit(datasetAccess(data, Date.now), { ...use, folder, epsilon, isCompared: false });
    await permit.begin();
    await permit.end('cancelled');
    return (await privacyAccount(data.log, 'letters')).withoutNoise;
  };
  expect(await countAfter(3)).toBe(0);
  // The hospital resumes the study without its own ε.
  expect(await countAfter()).toBe(1);
});
