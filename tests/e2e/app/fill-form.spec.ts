// "Fill a form", by the words on the screens: from letters without labels to blank forms, through a crash, to a test run.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Route } from '@playwright/test';
import { parse } from 'csv-parse/sync';
import { assetPath } from '../../../src-enclave/common/base/assets.ts';
import { asJsonLines } from '../../support/filled-forms.ts';
import { passphrase } from '../../support/steward.ts';
import { enclavePid, expect, isElectron, test, withApp, type RunningApp } from './app-fixture.ts';
import { answerNotInFile } from './consent-answer.ts';
import { choose } from './permission-form.ts';
import { annotator } from './quick-start.ts';
import { exportedTable } from './table.ts';
import { untilState } from './tiny-runs.ts';
import { skipTestForms } from './test-forms.ts';

type SampleRow = Record<'record_id' | 'patient_id' | 'letter' | 'age' | 'ejection_fraction', string>;
const letters = parse<SampleRow>(readFileSync(assetPath('samples', 'sample-heart-letters.csv')), {
  columns: true,
}).slice(40);

const press = async ({ page }: RunningApp, name: string): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).click();
const see = async ({ page }: RunningApp, text: string | RegExp): Promise<void> =>
  await expect(page.getByText(text).first()).toBeVisible({ timeout: 60_000 });
const clicks = async ({ page }: RunningApp): Promise<number> =>
  await page.evaluate(() => performance.getEntriesByName('click').length);

async function chooseLetters(app: RunningApp): Promise<void> {
  const file = join(app.home, 'letters.jsonl');
  writeFileSync(
    file,
    asJsonLines(letters.map(({ record_id, patient_id, letter }) => ({ record_id, patient_id, letter }))),
  );
  await app.pick(file, async () => await press(app, 'Use my own file…'));
  await app.page.getByText('Fill a form', { exact: true }).click();
}

async function start(app: RunningApp): Promise<void> {
  await app.page.getByLabel('Your name').fill(annotator);
  if (!(await app.api.vault.status()).isKeystoreAvailable)
    for (const label of ['New passphrase', 'Confirm passphrase']) await app.page.getByLabel(label).fill(passphrase);
  await press(app, 'Fill forms');
}

async function startSample(app: RunningApp): Promise<void> {
  await app.page.getByRole('button', { name: /sample…$/ }).click();
  await app.page.getByText('Fill a form', { exact: true }).click();
  await press(app, 'Use the sample');
  await start(app);
}

async function defineFields(app: RunningApp): Promise<void> {
  const { page } = app;
  const buffer = Buffer.from('name,ward\nA,3\n');
  await page
    .locator('.field-editor input[type="file"]')
    .setInputFiles({ name: 'wards.csv', mimeType: 'text/csv', buffer });
  await see(app, /wards\.csv is neither a JSON Schema nor a REDCap data dictionary.*Choose another file/);
  await page.getByLabel('Field name').fill('Age');
  await press(app, 'Add field');
  await page.keyboard.type('Ejection fraction');
  await page.getByLabel('Description').last().fill('On the latest echo');
  await page.getByLabel('Unit').last().fill('beans');
  await press(app, 'Fill forms');
  await see(app, 'This unit is unknown');
  await page.getByLabel('Unit').last().fill('%');
  await press(app, 'Move or remove field 2');
  await page.getByRole('menuitem', { name: 'Move up' }).click();
}

/** Fills the open form as its letter says, and waits for the letter at position `next`. */
async function fillForm(app: RunningApp, next: number): Promise<void> {
  const { page } = app;
  const text = await page.getByRole('document', { name: 'Redacted text' }).textContent();
  const { age = '?', ejection_fraction: fraction = '?' } = letters.find(({ letter }) => letter === text) ?? {};
  await expect(page.locator('.form-values label')).toHaveText([/^Ejection fraction/, /^Age/]);
  await page.getByLabel(/^Ejection fraction/).fill(fraction);
  await page.getByLabel(/^Age/).fill(age);
  await page.keyboard.press('Control+Enter');
  await see(app, `Letter ${next} of`);
}

async function testRun(app: RunningApp): Promise<void> {
  await press(app, 'Start test run');
  await expect.poll(async () => await app.api.runs.list()).toHaveLength(1);
  const id = (await app.api.runs.list())[0]?.id ?? '';
  await untilState(app, id, 'finished');
}

test(
  'unlabelled letters lead to blank forms, which survive a crash and train a model',
  { tag: '@release' },
  async () => {
    test.setTimeout(300_000);
    await withApp(async (app) => {
      await see(app, 'Use my own file…');
      await app.page.evaluate(() => window.addEventListener('pointerdown', () => performance.mark('click'), true));
      await chooseLetters(app);
      const before = await clicks(app);
      await defineFields(app);
      const defining = (await clicks(app)) - before;
      await start(app);
      await answerNotInFile(app.page);
      await see(app, 'Letter 1 of 40');
      expect((await clicks(app)) - defining).toBe(4);
      await see(app, 'On the latest echo');
      for (const label of [/^Ejection fraction/, /^Age/]) await expect(app.page.getByLabel(label)).toHaveValue('');
      await expect(app.page.getByRole('button', { name: 'Start test run' })).toBeDisabled();

      await fillForm(app, 2);
      await app.page.getByLabel(/^Age/).fill('about 7');
      const second = { filler: null, dataset: 'letters', version: 1, row: 1 };
      await expect.poll(async () => (await app.api.models.showForm(second)).values[1]?.draft).toBe('about 7');
      process.kill(await enclavePid(app), 'SIGKILL');
      await app.relaunch();
      await expect.poll(async () => (await app.api.enclave.status()).processId).not.toBeNull();
      if ((await app.api.vault.status()).state === 'locked') await app.api.vault.unlock({ passphrase });
      await app.page.evaluate(() => (window.location.hash = '#/data/letters'));
      await press(app, 'Fill forms');
      await see(app, 'Letter 1 of 39');
      await expect(app.page.getByLabel(/^Age/)).toHaveValue('about 7');

      for (let next = 2; next <= 17; next++) {
        await fillForm(app, next);
        // The test fills forms faster than a person, and faster than the model learns from them.
        await app.api.models.formsLearned();
      }
      const position = await skipTestForms(app, 17);
      await see(app, /\d+ of \d+ were right on filled forms/);
      await expect(app.page.getByLabel(/^Age/)).toHaveValue(/^\d\d$/);
      const text = await app.page.getByRole('document', { name: 'Redacted text' }).textContent();
      await app.page.getByLabel(/^Age/).fill('11');
      await press(app, 'Save and next');
      await see(app, `Letter ${position + 1} of`);
      await testRun(app);
      expect(await app.api.datasets.list()).toMatchObject([{ card: { reviewed: { forms: 18 } }, permissions: [] }]);
      await app.page.evaluate(() => (window.location.hash = '#/data/letters/letters'));
      const corrected = (await exportedTable(app)).filter(({ age }) => age === '11');
      expect(corrected).toMatchObject([{ record_id: letters.find(({ letter }) => letter === text)?.record_id ?? '?' }]);
    });
  },
);

for (const button of ['Finish', 'Start test run'])
  test(`${button} includes a form that is still being saved`, async () => {
    await withApp(async (app) => {
      const { page } = app;
      await startSample(app);
      await page.getByLabel(/^Age/).fill('70');
      // Only the browser shell sends its calls over HTTP, where they can be held back.
      const held: Route[] = [];
      await page.route('**/call/labels.correct', (route) => void held.push(route));
      await press(app, 'Save and next');
      await press(app, button);
      if (app.electron === null) await expect.poll(() => held.length).toBe(1);
      await held[0]?.continue();
      await expect
        .poll(async () => await app.api.datasets.list())
        .toMatchObject([{ card: { reviewed: { forms: 1 } } }]);
    });
  });

test('a form can be filled while the model learns, which the page says', async () => {
  test.skip(isElectron, 'Only the browser shell sends its calls over HTTP, where they can be held back.');
  await withApp(async (app) => {
    const { page } = app;
    const held: Route[] = [];
    await page.route('**/call/models.formsLearned', (route) => void held.push(route), { times: 1 });
    await startSample(app);
    const learning = page.getByRole('progressbar', { name: 'Learning from your latest forms' });
    await expect(learning).toBeVisible();
    await page.getByLabel(/^Age/).fill('70');
    await press(app, 'Save and next');
    await see(app, 'Letter 2 of');
    await expect(learning).toBeVisible();
    await held[0]?.continue();
    await expect(learning).toHaveCount(0);
  });
});

test('a slow review hides a redacted name and shows that it is at work, and a late Finish changes no page', async () => {
  test.skip(isElectron, 'Only the browser shell sends its calls over HTTP, where they can be held back.');
  await withApp(async (app) => {
    const { page } = app;
    await startSample(app);
    const letter = page.getByRole('document', { name: 'Redacted text' });
    await letter.press('Shift+ArrowRight');
    await press(app, 'Redact an identifier…');
    const reads: Route[] = [];
    await page.route('**/call/models.showForm', (route) => void reads.push(route), { times: 1 });
    await press(app, 'Redact everywhere');
    await expect.poll(() => reads.length).toBe(1);
    await expect(letter).toHaveCount(0);
    await reads[0]?.continue();
    await expect(letter).toHaveText(/^\[NAME\]/);

    await page.getByLabel(/^Age/).fill('70');
    const held: Route[] = [];
    await page.route('**/call/labels.correct', (route) => void held.push(route));
    await press(app, 'Save and next');
    await expect(page.getByRole('progressbar', { name: 'Preparing the next letters' })).toBeVisible();
    await press(app, 'Finish');
    await page.evaluate(() => (window.location.hash = '#/settings'));
    await expect(page.getByRole('heading', { level: 1, name: 'Settings' })).toBeVisible();
    const kept = page.waitForResponse('**/call/labelling.keep');
    await held[0]?.continue();
    await (await kept).finished();
    expect(await app.api.datasets.list()).toMatchObject([{ card: { reviewed: { forms: 1 } } }]);
    await expect(page).toHaveURL(/#\/settings/);
  });
});

test('the sample opens a blank form, and has enough filled ones for a test run', async () => {
  await withApp(async (app) => {
    await startSample(app);
    await see(app, 'Letter 1 of 80');
    await expect(app.page.getByLabel(/^Age/)).toHaveValue('');
    await testRun(app);
    expect(await app.api.datasets.list()).toMatchObject([
      { card: { isModelLabelled: true }, filled: { unfilled: 40 } },
    ]);
  });
});

test(
  'a form with a date continues in the import wizard, where its fields can be edited',
  { tag: '@release' },
  async () => {
    await withApp(async (app) => {
      const { page } = app;
      await chooseLetters(app);
      await page.getByLabel('Field name').fill('Visit');
      await choose(page, /Type/, 'Date');
      await see(app, 'Two people must sign');
      await start(app);
      await see(app, 'The form has a date field');
      await press(app, 'Full import…');
      await press(app, 'Back');
      await press(app, 'Define fields…');
      await expect(page.getByLabel('Field name')).toHaveValue('Visit');
      await choose(page, /Type/, 'Yes or no');
      await press(app, 'Use these fields');
      await see(app, 'yes/no');
      await answerNotInFile(page);
      await press(app, 'Check for identifiers');
      await expect(page.getByRole('button', { name: 'Continue to approval' })).toBeEnabled();
    });
  },
);
