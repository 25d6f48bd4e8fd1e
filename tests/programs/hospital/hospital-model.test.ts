import { expect, it, onTestFinished } from 'vitest';
import { openHospitalModel } from '../../../src-enclave/programs/hospital/hospital-model.ts';
import { makeStudyOnDisk } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { changedTerms } from '../../support/federation/changed-terms.ts';
import { earlierAdapterPrivacyWarning } from '../../../src-enclave/workflows/runs/plan/run-warnings.ts';

it.each([
  ['a real hospital', 8, null],
  ['one of four virtual hospitals', 2, [0, 1, 2]],
] as const)('%s chooses the model with %i of 8 validation rows', async (_, count, rows) => {
  const study = await makeStudyOnDisk(temporaryFolder());
  const job = study.job('ash', study.invite('ash', 'ws://127.0.0.1:1'));
  const model = await openHospitalModel(
    changedTerms(study.terms, { linear: { words: false, maxBytes: 1, revision: 2 } }),
    { ...job, hospital: 'ash', evaluatesShared: rows === null, data: { ...job.data, rows: rows && [...rows] } },
    { openData: () => Promise.reject(new Error('no dataset is registered')) },
  );
  onTestFinished(model.close);
  expect(model.heldOut).toHaveLength(count);
});

it('warns a hospital with an ε of its own that it does not cover the earlier adapter', async () => {
  const study = await makeStudyOnDisk(temporaryFolder());
  const job = study.job('ash', study.invite('ash', 'ws://127.0.0.1:1'));
  const model = await openHospitalModel(
    changedTerms(study.terms, { recipe: { from: 'earlier 0a1b' } }),
    { ...job, hospital: 'ash', privacy: { epsilon: 3, delta: 1e-5 } },
    { openData: () => Promise.reject(new Error('no dataset is registered')) },
  );
  onTestFinished(model.close);
  expect(model.notes).toContain(earlierAdapterPrivacyWarning);
});
