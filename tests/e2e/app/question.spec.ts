// A question's page for values that are text, on public data without an ethics approval.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotPermission,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { expect, openDialog, type RunningApp, test, withApp } from './app-fixture.ts';
import { addTinyModel, untilState, writeDecoder } from './tiny-runs.ts';
import { importAnswerSchemas } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';

const press = async ({ page }: RunningApp, name: string): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).first().click();

async function withQuestion(
  task: 'spans' | 'chat',
  answer: unknown,
  work: (app: RunningApp) => Promise<void>,
): Promise<void> {
  const prepare = async (home: string): Promise<void> => {
    await addTinyModel(home, writeDecoder);
    const rows = Array.from({ length: 20 }, (_, at) =>
      JSON.stringify({ text: `gout, and gout again with a cough on day ${at}`, answer }),
    );
    await writeFile(join(home, 'rows.jsonl'), rows.join('\n'));
    const data = await openStewardData(home);
    data.records.add(pilotStudy, Date.now());
    const answers = questionAnswers({
      task: { task, dataset: 'notes', title: 'Notes', noun: 'note', description: '', licence: '' },
      fields: { columns: { text: 'text', answer: 'answer' } },
      permission: importAnswerSchemas.permission.parse({ ...pilotPermission, approval: null }),
    });
    await importFile(data, join(home, 'rows.jsonl'), answers);
    data.close();
  };
  await withApp(
    async (app) => {
      app.page.setDefaultTimeout(30_000);
      await app.api.vault.unlock({ passphrase });
      await app.page.getByRole('link', { name: 'Notes' }).click();
      await press(app, 'Open');
      await work(app);
    },
    { prepare },
  );
}

test('a corrected span survives the import of a new version, which takes three screens', async () => {
  await withQuestion('spans', [{ start: 0, end: 4, label: 'disease' }], async (app) => {
    const { page, api } = app;
    await press(app, 'Unmark “gout”');
    for (const key of ['Escape', 'Space', 'ArrowRight', 'ArrowRight', '1', 'Enter']) await page.keyboard.press(key);
    await press(app, 'Finish');
    await expect(page.getByText('Corrected', { exact: true })).toBeVisible();
    await press(app, 'More');
    await page.getByRole('menuitem', { name: 'Import new version…' }).click();
    await app.pick(join(app.home, 'rows.jsonl'), async () => await press(app, 'Choose file…'));
    for (const name of ['Check for identifiers', 'Continue to sign-off']) await press(app, name);
    for (const statement of [/^I know of no other/, /^I am authorised to give/])
      await page.getByText(statement).click();
    await page.getByLabel('Your name (as signature)').fill('A. Steward');
    await press(app, 'Sign and register');
    await expect(page.getByText(/^Dataset Notes, version \d, is ready/)).toBeVisible();
    expect((await api.labels.text({ dataset: 'notes', row: 0 })).spans).toEqual([
      { start: 10, end: 14, label: 'disease' },
    ]);
    await page.evaluate(() => (window.location.hash = '#/data/notes'));
    // The privacy budget loads later and moves the versions down, so a click could miss.
    await expect(page.getByRole('heading', { name: 'Privacy budget' })).toBeVisible();
    await page.getByRole('button', { name: 'Open version 1' }).press('Enter');
    await expect(openDialog(page)).toContainText('Rows: 20 of 20');
  });
});

test('a response is corrected, and a chat model is trained on it and exported', { tag: '@release' }, async () => {
  await withQuestion('chat', 'Rest the foot.', async (app) => {
    const { page, api } = app;
    await page.getByRole('textbox', { name: 'Response' }).fill('See a doctor.');
    for (const name of ['Save and next', 'Finish']) await press(app, name);
    await expect(page.getByRole('cell', { name: 'See a doctor.' })).toBeVisible();
    await press(app, 'Train a model');
    await page.getByRole('textbox', { name: 'Epochs' }).fill('2');
    await press(app, 'Start training');
    await expect.poll(async () => await api.runs.list()).toHaveLength(1);
    const id = (await api.runs.list())[0]?.id ?? '';
    await untilState(app, id, 'finished');
    expect((await api.runs.get({ id })).plan).toMatchObject({
      recipe: { epochs: 2 },
      data: { fields: { dataset: 'notes@2' } },
    });
    await press(app, 'View result');
    await press(app, 'Export model…');
    await app.saveTo(
      app.home,
      async () =>
        await openDialog(page)
          .getByRole('button', { name: /^Export/ })
          .click(),
    );
    await expect(page.getByText('The exported model was reloaded').first()).toBeVisible({ timeout: 60_000 });
  });
});
