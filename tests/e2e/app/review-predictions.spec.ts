// Reviewing predicted entities and labels, and asking a second question about the same file.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { planAddition } from '../../../src-enclave/data/registry/additions/plan-addition.ts';
import { storeAddition } from '../../../src-enclave/data/registry/additions/store-addition.ts';
import { predictAll } from '../../support/predicted-table.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { expect, openDialog, type RunningApp, test, withApp } from './app-fixture.ts';

const press = async ({ page }: RunningApp, name: string): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).first().click();

const questions = {
  spans: { label: [{ start: 0, end: 4, label: 'drug' }], predicted: 'drug: iron', opener: 'Open' },
  'multi-label': { label: ['anaemia', 'fall', 'gout'], predicted: 'anaemia; gout', opener: /^Choose/ },
};

async function withPredictions(task: keyof typeof questions, work: (app: RunningApp) => Promise<void>): Promise<void> {
  const { label, predicted } = questions[task];
  const prepare = async (home: string): Promise<void> => {
    const write = async (name: string, from: number, values: object): Promise<string> => {
      const rows = Array.from({ length: 12 }, (_, at) => ({
        text: `iron ${from + at} mg daily. Neil Umber, who has gout, is well.`,
        patient_name: 'Neil Umber',
        ...values,
      }));
      await writeFile(join(home, name), rows.map((row) => JSON.stringify(row)).join('\n'));
      return join(home, name);
    };
    const data = await openStewardData(home);
    for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
    const answers = questionAnswers({
      task: { task, dataset: 'letters', title: 'Findings', noun: 'letters', description: '', licence: '' },
      fields: { columns: { text: 'text', label: 'answer' } },
    });
    await importFile(data, await write('letters.jsonl', 10, { label }), answers);
    await storeAddition(
      data,
      await planAddition(data, 'letters', await write('next.jsonl', 30, {}), Date.now()),
      Date.now(),
    );
    await predictAll(data, predicted);
    data.close();
  };
  await withApp(
    async (app) => {
      app.page.setDefaultTimeout(30_000);
      await app.api.vault.unlock({ passphrase });
      await work(app);
    },
    { prepare },
  );
}

for (const task of ['spans', 'multi-label'] as const)
  test(`Save stores the prediction for ${task}, and a random check stays blind`, async () => {
    await withPredictions(task, async (app) => {
      const { page } = app;
      const { predicted, opener } = questions[task];
      const rowsWith = (hasText: string) => page.getByRole('row').filter({ hasText });
      await page.getByRole('link', { name: 'Findings' }).first().click();
      await rowsWith('Needs review').first().getByRole('button', { name: opener }).click();
      await expect(openDialog(page).getByRole('document')).toContainText('[NAME], who has gout');
      await expect(openDialog(page)).toContainText('The prediction is filled in.');
      await press(app, 'Save');
      await expect(rowsWith('Labelled').getByRole('cell', { name: predicted, exact: true })).toHaveCount(2);

      await rowsWith('Random check').first().getByRole('button', { name: opener }).click();
      await expect(openDialog(page).getByRole('button', { name: 'Save' })).toBeDisabled();
      await expect(openDialog(page)).not.toContainText(/prediction/i);
      await press(app, 'None applies');
      await expect(rowsWith('Labelled').filter({ hasText: 'None applies' })).toHaveCount(1);
    });
  });

test('the wizard proposes a free name for the same file, and for the title of the first question', async () => {
  await withPredictions('spans', async (app) => {
    const { page } = app;
    await page.getByRole('link', { name: 'Home', exact: true }).first().click();
    await press(app, 'Import dataset…');
    await app.pick(join(app.home, 'letters.jsonl'), async () => await press(app, 'Choose file…'));
    await expect(page.getByLabel('Title')).toHaveValue('letters (2)');
    await page.getByLabel('Title').fill('Letters');
    await press(app, 'Choose columns');
    await expect
      .poll(async () => (await app.api.imports.list()).map(({ answers }) => answers.task?.dataset))
      .toContain('letters-2');
  });
});
