// The rows that a model predicts as the rest of its dataset, keeping a test run, and finding the study office's model.

import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { adapterOfStudy } from '../../../src-enclave/programs/desktop/models/office-adapter.ts';
import { rememberOffice } from '../../../src-enclave/workflows/host/known-offices.ts';
import { testRunStudy } from '../../../src-enclave/common/schemas/results/test-run.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { datasetView } from '../../../src-enclave/data/registry/dataset-view.ts';
import { redactEverywhere } from '../../../src-enclave/data/registry/questions/redact-everywhere.ts';
import { keepTestRun, permittedStudy } from '../../../src-enclave/workflows/runs/provenance/keep-test-run.ts';
import { readLineage } from '../../../src-enclave/workflows/runs/provenance/read-lineage.ts';
import { labelLetters, lettersConsent } from '../../support/partly-labelled.ts';
import { officeRecord } from '../../support/screens/office-scenarios.ts';
import { openStewardData } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { patientKey } from '../../support/unlabelled-letters.ts';
import { withdraw } from '../../support/withdraw.ts';

const nowMs = (): number => Date.now();
const dataset = 'letters@2';

async function labelled() {
  const data = await openStewardData(temporaryFolder());
  onTestFinished(() => data.close());
  await labelLetters(data, join(temporaryFolder(), 'letters.csv'), { rows: 30, labelled: 24 });
  const withdrawPatient = async (patient: number) =>
    await data.log.use(
      async (log) =>
        await withdraw(
          { scope: 'person', keys: [patientKey(patient)], dataset: null },
          { ...data, log, hospital: 'Ash', nowMs },
        ),
    );
  return { data, withdrawPatient };
}

it('yields the unlabelled rows with their numbers in the file, and never those of a withdrawn patient', async () => {
  const { data, withdrawPatient } = await labelled();
  const open = () => new DatasetTable(data, 'letters', nowMs);
  const before = open();
  expect((await datasetView('letters', data)).rowsStored).toBe(30);
  await withdrawPatient(13);
  await withdrawPatient(0);
  expect(() => before.expectCurrent()).toThrow('withdrawn');
  expect((await datasetView('letters', data)).rowsStored).toBe(26);
  expect((await Readable.from(open().rows()).toArray()).filter(({ human }) => human === null)).toMatchObject(
    [26, 27, 30, 31].map((sourceRow) => ({ sourceRow })),
  );

  data.records.add(lettersConsent, nowMs());
  data.records.withdrawConsent(lettersConsent.id, nowMs());
  expect(open).toThrow(expect.objectContaining({ code: 'not-permitted' }));
});

it('keeps a test run only with a permission, and only if no letter has been redacted or withdrawn since', async () => {
  const { data, withdrawPatient } = await labelled();
  const folder = temporaryFolder();
  const used = await datasetAccess(data, nowMs, true)({ dataset, study: testRunStudy, kind: 'train' });
  const run = await used.begin({ run: 'test-run', folder, isResumed: false });
  await used.end('done');
  const write = (name: string, json: object): void => writeFileSync(join(folder, name), JSON.stringify(json));
  const read = (name: string): object => Object(JSON.parse(readFileSync(join(folder, name), 'utf8')));
  cpSync(join(import.meta.dirname, '../../fixtures/released/stored/finished-adapter'), join(folder, 'adapter'), {
    recursive: true,
  });
  const training = { kind: 'train', datasets: [], run, privacy: null, unit: 'person', isTestRun: true };
  write('adapter/cloister.json', {
    ...read('adapter/cloister.json'),
    provenance: { lineage: [training], revealsText: [] },
  });
  write('options.json', { study: testRunStudy });
  write('plan.json', { data: { fields: { dataset, study: testRunStudy } } });
  const keep = async () => await keepTestRun(data, { folder, dataset, study: 'pilot' }, nowMs);

  expect(permittedStudy(data, dataset, nowMs())).toMatchObject({ study: null, permission: { kind: 'refused' } });
  await expect(keep()).rejects.toMatchObject({ code: 'not-permitted' });
  expect(readLineage(folder)).toEqual([training]);

  data.records.add(lettersConsent, nowMs());
  expect(permittedStudy(data, dataset, nowMs()).study).toBe('pilot');
  await keep();
  expect(readLineage(folder)).toEqual([{ ...training, isTestRun: false }]);
  expect(data.datasets.usesOf('letters')).toMatchObject([{ run, study: 'pilot' }]);
  expect([read('options.json'), read('plan.json')]).toEqual([
    { study: 'pilot' },
    { data: { fields: { dataset, study: 'pilot' } } },
  ]);

  await redactEverywhere(data, 'letters', 'cellulitis', nowMs());
  await expect(keep()).rejects.toThrow('were redacted or removed');

  await withdrawPatient(0);
  await expect(keep()).rejects.toThrow('patients were withdrawn');
});

it('uses the study office’s final model if this computer has none as a hospital', async () => {
  const [home, office] = [temporaryFolder(), temporaryFolder()];
  const { view, study } = officeRecord();
  writeFileSync(join(office, 'study.json'), JSON.stringify(study?.terms));
  const folder = join(office, 'results', 'round-1');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(office, 'results', 'study-ended.json'), JSON.stringify(view));
  await rememberOffice(home, office);
  const none = async () => await Promise.reject(new Failure('study-invalid', 'There is no such study.'));
  expect(await adapterOfStudy(home, view?.study ?? '', none)).toEqual({ folder, isRedacted: true });
  await expect(adapterOfStudy(home, 'another', none)).rejects.toMatchObject({ code: 'study-invalid' });
});
