// Patient-level labels in the app: a run on a dataset, the use of its model, and a study that the hospital joins.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePort } from '../../support/free-port.ts';
import { patientTables } from '../../support/patient-notes.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { expect, test, withApp } from './app-fixture.ts';
import { choose } from './permission-form.ts';
import { addTinyModel, tinyModel, untilState } from './tiny-runs.ts';
import { openDetails } from '../result-details.ts';

async function prepare(home: string): Promise<void> {
  await addTinyModel(home);
  const data = await openStewardData(home);
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  const path = join(home, 'notes.csv');
  await writeFile(path, patientTables(40).notes);
  const answers = questionAnswers({
    task: { task: 'classification', dataset: 'wards', title: 'Wards', noun: 'letter', description: '', licence: '' },
    fields: { columns: { patient: 'person', note: 'text', ward: 'answer' } },
  });
  await importFile(data, path, answers);
  data.close();
}

test(
  'a model is trained with patient-level labels, and a study inherits the setting',
  { tag: '@release' },
  async () => {
    await withApp(
      async (app) => {
        const { page, api } = app;
        page.setDefaultTimeout(30_000);
        const press = (name: string) => page.getByRole('button', { name }).first().click();
        await api.vault.unlock({ passphrase });
        await page.evaluate(() => (window.location.hash = '#/new-simulation/wards'));
        await page.getByText('Patient-level labels').click();
        await choose(page, /Base model/, tinyModel);
        await press('Start training');
        await expect.poll(async () => (await api.runs.list()).length).toBe(1);
        const id = (await api.runs.list())[0]?.id ?? '';
        await untilState(app, id, 'finished');
        expect(await api.runs.list()).toMatchObject([{ rows: 40 }]);
        expect(await api.models.mistakes({ id, from: 'run' })).toMatchObject({ examples: 4 });

        await api.models.predictRest({ id, from: 'run', dataset: 'wards' });
        await expect
          .poll(async () => JSON.stringify(await api.models.prediction()))
          .toContain('one label for each patient');

        await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
        await openDetails(page);
        await press('Create study from this run…');
        await expect(page.getByRole('checkbox', { name: 'Patient-level labels' })).toBeChecked();
        await page.getByLabel(/licence/i).fill('MIT');
        await page.getByLabel('Training hospitals').fill('Northfield\nSt. Anna\nRiverside');
        await page.getByText('Simulated, on this computer').click();
        await page.getByLabel('Server address').fill(`ws://127.0.0.1:${await freePort()}`);
        await press('Review terms');
        await page.getByText('All terms', { exact: true }).click();
        await expect(page.getByText('labels apply to patients. All notes')).toBeVisible();
        await press('Create study');
        await press('Join as this hospital');
        await page.getByRole('radiogroup', { name: 'Data for this study' }).locator('label').first().click();
        await page.getByText('This dataset contains only public or made-up data.').click();
        await page.getByText('I am authorised to give this permission').click();
        await press('Agree and join');
        await expect(page.getByText(/aiting for /).first()).toBeVisible();
      },
      { prepare },
    );
  },
);
