// Structured extraction in the app: a table is imported and trained on, its forms are reviewed, and a study is created and joined.

import { execFileSync } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { parse } from 'csv-parse/sync';
import { asJsonLines, filledLetters } from '../../support/filled-forms.ts';
import { freePort } from '../../support/free-port.ts';
import { goldenJson } from '../../support/golden.ts';
import { writeRandomModel } from '../../support/random-model.ts';
import { passphrase } from '../../support/steward.ts';
import { tinyQwen2 } from '../../support/tiny-chats.ts';
import { enclavePid, expect, openDialog, test, withApp, type RunningApp } from './app-fixture.ts';
import { answerNotInFile } from './consent-answer.ts';
import { choose, fillPermission } from './permission-form.ts';
import { untilState } from './tiny-runs.ts';
import { skipTestForms } from './test-forms.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { openDetails } from '../result-details.ts';

const letters = filledLetters(80);
const fields = ['weight_kg', 'side', 'fever', 'drug'];

let [folder, file] = ['', ''];
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cloister-forms-'));
  file = join(folder, 'hips.jsonl');
  await writeFile(file, asJsonLines(letters));
});
test.afterAll(async () => await rm(folder, { recursive: true }));

const press = async ({ page }: RunningApp, name: string): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).first().click();
const see = async ({ page }: RunningApp, text: string | RegExp): Promise<void> =>
  await expect(page.getByText(text).first()).toBeVisible();
const open = async ({ page }: RunningApp, place: string): Promise<void> =>
  void (await page.evaluate((hash) => (window.location.hash = hash), place));

async function openColumns(app: RunningApp): Promise<void> {
  const { page } = app;
  await open(app, '#/home');
  await press(app, 'Import dataset…');
  await page.getByLabel('New passphrase').fill(passphrase);
  await page.getByLabel('Confirm passphrase').fill(passphrase);
  await press(app, 'Set passphrase');
  await app.pick(file, async () => await press(app, 'Choose file…'));
  await page.getByText('Structured extraction').click();
  await press(app, 'Choose columns');
  await answerNotInFile(page);
}

async function importTable(app: RunningApp, chooseFields: () => Promise<void>): Promise<void> {
  const { page } = app;
  await openColumns(app);
  await chooseFields();
  await press(app, 'Check for identifiers');
  await press(app, 'Continue to approval');
  await fillPermission(page, 'Hip registry');
  await press(app, 'Continue to preview');
  await see(app, 'number in kg');
  await press(app, 'Continue to sign-off');
  await page.getByText('I know of no other information').click();
  await page.getByText('I am authorised to give this permission').click();
  await page.getByLabel('Your name (as signature)').fill('M. Okafor');
  await press(app, 'Sign and register');
  await see(app, /version 1, is ready/);
}

/** Starts a run from the open form, and opens its results. */
async function train(app: RunningApp, button: string): Promise<string> {
  const before = new Set((await app.api.runs.list()).map(({ id }) => id));
  await press(app, button);
  await expect.poll(async () => (await app.api.runs.list()).length).toBe(before.size + 1);
  const id = (await app.api.runs.list()).find((run) => !before.has(run.id))?.id ?? '';
  await untilState(app, id, 'finished', 'failed');
  await open(app, `#/runs/${id}`);
  await see(app, /^Too few test forms for a reliable result: \d+ of \d+ without an error/);
  await openDetails(app.page);
  return id;
}

async function useModel(app: RunningApp): Promise<void> {
  const { page } = app;
  await press(app, 'Use this model');
  await page.getByRole('textbox', { name: 'Text' }).fill('The patient lost 3 kg. Body weight was 81,5 kg.');
  await press(app, 'Predict');
  await expect(page.getByRole('row', { name: /^weight_kg/ })).toContainText('81.5 kg');
  await app.pick(file, async () => await press(app, 'Choose file…'));
  const chosen = await mkdtemp(join(folder, 'out-'));
  const save = async (button: Locator): Promise<string> => await app.saveTo(chosen, async () => await button.click());
  const target = await save(page.getByRole('button', { name: /hips\.jsonl/ }));
  await expect.poll(async () => await readdir(target).catch(() => [])).toContain('answers-hips.csv');
  const table = await readFile(join(target, 'answers-hips.csv'));
  const lines = parse<Record<string, string>>(table, { bom: true, columns: true });
  expect(lines.map((line) => line['side'])).toEqual(letters.map(({ side }) => side));
  await press(app, 'Export model…');
  await save(openDialog(page).getByRole('button', { name: /^Export/ }));
  await expect.poll(async () => await readdir(target)).toHaveLength(2);
}

async function review(app: RunningApp): Promise<void> {
  const { page } = app;
  await press(app, 'Start review');
  await see(app, 'Letter 1 of 80');
  const position = await skipTestForms(app, 1);
  // A form starts with the focus only if one of its fields has no suggestion.
  const firstField = page.locator('.form-values > :first-child :focus');
  if ((await firstField.count()) === 0) await page.keyboard.press('Space');
  await expect(firstField).toHaveCount(1);
  await expect(page.locator('mark').first()).toBeVisible();
  const weight = page.getByLabel('weight_kg (number in kg)');
  await weight.fill('heavy');
  await page.keyboard.press('Control+Enter');
  await see(app, 'Enter one number');
  await weight.fill('99,5');
  await page.keyboard.press('Control+Enter');
  await see(app, `Letter ${position + 1} of 80`);
  await press(app, 'Undo');
  await see(app, `Letter ${position} of 80`);
  await weight.fill('99,5');
  await page.keyboard.press('Control+Enter');
  await press(app, 'Finish');
  await see(app, 'Reviewed forms in this version: 1.');
}

async function createAndJoin(app: RunningApp): Promise<void> {
  const { page } = app;
  await press(app, 'Create study…');
  await see(app, 'number in kg');
  await page.getByLabel('Training hospitals').fill('Northfield\nSt. Anna\nRiverside');
  await page.getByText('Simulated, on this computer').click();
  await page.getByLabel('Server address').fill(`ws://127.0.0.1:${await freePort()}`);
  await press(app, 'Review terms');
  await press(app, 'Create study');
  await page
    .getByRole('row', { name: /^northfield\.cloister-study/ })
    .getByRole('button', { name: 'Join as this hospital' })
    .click();
  await page.getByRole('radiogroup', { name: 'Data for this study' }).locator('label').first().click();
  await page.getByText('This dataset contains only public or made-up data.').click();
  await page.getByText('I am authorised to give this permission').click();
  await press(app, 'Agree and join');
  await see(app, /aiting for Riverside and St\. Anna/);
}

test(
  'a form extractor is trained on a table, its output is reviewed, and a study is created',
  { tag: '@release' },
  async () => {
    test.setTimeout(420_000);
    await withApp(async (app) => {
      const { page } = app;
      page.setDefaultTimeout(30_000);
      await importTable(app, async () => {
        for (const name of fields) await choose(page, new RegExp(`Use of ${name}`), 'Label or response');
      });
      await open(app, '#/new-simulation/hips');
      await see(app, 'fits a linear extractor');
      const id = await train(app, 'Start training');
      await expect(page.getByRole('rowheader', { name: /^weight_kg/ })).toBeVisible();
      await press(app, 'Report');
      await see(app, /A linear model chose the value of each field/);
      await open(app, `#/runs/${id}`);
      await useModel(app);
      await review(app);
      await open(app, '#/new-simulation/hips');
      await page.getByText('Simulate a study').click();
      await train(app, 'Start simulation');
      await open(app, '#/data/hips');
      await createAndJoin(app);
    });
  },
);

async function addWriter(home: string): Promise<void> {
  const path = join(folder, 'tiny-writer');
  await writeRandomModel(path, tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  execFileSync(process.execPath, [builtProgram('cloister'), 'model', 'add', path], {
    env: { ...process.env, CLOISTER_HOME: home },
  });
}

async function chooseSchema({ page }: RunningApp, unit: string): Promise<void> {
  const properties = {
    weight_kg: { type: 'number', unit },
    side: { enum: ['left', 'right'] },
    drug: { type: 'string' },
  };
  const buffer = Buffer.from(JSON.stringify({ properties }));
  await page.locator('input[type="file"]').setInputFiles({ name: 'form.json', mimeType: 'application/json', buffer });
}

test('a column edit is kept while a schema is being read', { tag: '@release' }, async () => {
  await withApp(async (app) => {
    const { page } = app;
    await openColumns(app);
    // Reading a file now takes until the test sends the event.
    await page.evaluate(() => {
      File.prototype.arrayBuffer = async function (this: File) {
        await new Promise((resolve) => window.addEventListener('file-read', resolve));
        return await new Response(this).arrayBuffer();
      };
    });
    await chooseSchema(app, 'kg');
    await choose(page, /Use of fever/, 'Label or response');
    await page.evaluate(() => window.dispatchEvent(new Event('file-read')));
    await see(app, 'Remove definition');
    for (const name of fields)
      await expect(page.getByRole('button', { name: new RegExp(`Use of ${name}`) })).toContainText('Label or response');
  });
});

test('the import cannot continue while a schema is being checked', { tag: '@release' }, async () => {
  await withApp(async (app) => {
    await openColumns(app);
    await choose(app.page, /Use of fever/, 'Label or response');
    const next = app.page.getByRole('button', { name: /^Check for identifiers/ });
    await expect(next).toBeEnabled();
    const enclave = await enclavePid(app);
    process.kill(enclave, 'SIGSTOP');
    try {
      await chooseSchema(app, 'kg');
      await expect(next).toBeDisabled();
    } finally {
      process.kill(enclave, 'SIGCONT');
    }
    await next.click();
    await see(app, 'Continue to approval');
    expect(await app.api.imports.list()).toMatchObject([{ answers: { fields: { schema: { name: 'form.json' } } } }]);
  });
});

test(
  'a generative model fills forms from a schema, and is trained with differential privacy',
  { tag: '@release' },
  async () => {
    test.setTimeout(420_000);
    await withApp(
      async (app) => {
        const { page } = app;
        page.setDefaultTimeout(30_000);
        await importTable(app, async () => {
          await chooseSchema(app, 'stone');
          await see(app, 'The field "weight_kg" has the unknown unit "stone"');
          await chooseSchema(app, 'kg');
          await expect(page.getByRole('button', { name: /Use of side/ })).toContainText('Label or response');
        });
        await open(app, '#/data/hips');
        await press(app, 'Fill forms');
        await choose(page, /Suggestions from/, 'tiny-writer');
        await expect(page.getByText('Letter 1 of 80')).toBeVisible({ timeout: 120_000 });
        await page.getByLabel('weight_kg (number in kg)').fill('99,5');
        await page.keyboard.press('Control+Enter');
        await see(app, 'Letter 2 of 80');
        await press(app, 'Finish');
        await see(app, 'Reviewed forms in this version: 1.');

        await open(app, '#/new-simulation/hips');
        await choose(page, /Base model/, 'tiny-writer');
        await choose(page, /No differential privacy/, 'ε 8');
        const id = await train(app, 'Start training');
        const plan: unknown = JSON.parse(await readFile(join(app.home, 'runs', id, 'plan.json'), 'utf8'));
        // The rows have one decimal place, which the model must not reveal.
        const form = { fields: [{ decimals: 2 }, { type: 'category' }, { type: 'text' }] };
        expect(plan).toMatchObject({
          privacy: { epsilon: 8 },
          recipe: { adapter: 'lora', extractor: 'generative', form },
        });
        await press(app, 'Use this model');
        await press(app, 'Start review');
        await expect(page.getByLabel('weight_kg (number in kg)')).toBeVisible();
      },
      { prepare: addWriter },
    );
  },
);
