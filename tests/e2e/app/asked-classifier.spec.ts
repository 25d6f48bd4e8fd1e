// A classifier with a question in the app: a run on a dataset, and a study that inherits its question.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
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
import { addTinyModel, tinyModel, untilState, writeDecoder } from './tiny-runs.ts';
import { openDetails } from '../result-details.ts';

async function prepare(home: string): Promise<void> {
  await addTinyModel(home, writeDecoder);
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
  'a generative classifier is trained with a question, and a study created from the run inherits it',
  { tag: '@release' },
  async () => {
    await withApp(
      async (app) => {
        const { page, api } = app;
        page.setDefaultTimeout(30_000);
        const question = page.getByLabel('Question about each text');
        await api.vault.unlock({ passphrase });
        await page.evaluate(() => (window.location.hash = '#/new-simulation/wards'));
        await choose(page, /Base model/, tinyModel);
        await question.fill('Left?');
        await page.getByRole('button', { name: 'Start training' }).click();
        await expect.poll(async () => (await api.runs.list()).length).toBe(1);
        const id = (await api.runs.list())[0]?.id ?? '';
        await untilState(app, id, 'finished');

        await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
        await openDetails(page);
        await page.getByRole('button', { name: 'Create study from this run…' }).first().click();
        await expect(question).toHaveValue('Left?');
      },
      { prepare },
    );
  },
);
