// The review view against the real enclave, for every task, and a second question about the same letters.

import { join } from 'node:path';
import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { noLabelFilter } from '../../../src-enclave/common/schemas/datasets/label-review.ts';
import { prepareQuestions, questions, type ReviewedTask } from '../../support/predicted-questions.ts';
import { passphrase } from '../../support/steward.ts';
import { enclavePid, expect, openDialog, test, withApp, type RunningApp } from './app-fixture.ts';
import { effortOf } from './effort.ts';
import { choose } from './permission-form.ts';

const press = async (page: Page, name: string | RegExp): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).first().click();
const see = async (page: Page, text: string | RegExp): Promise<void> =>
  await expect(page.getByText(text).first()).toBeVisible();
const letterOn = (page: Page) => page.getByRole('document', { name: 'Redacted text' });
const rowWith = (page: Page, hasText: string) => page.getByRole('row').filter({ hasText }).first();

async function withQuestions(tasks: readonly ReviewedTask[], work: (app: RunningApp) => Promise<void>): Promise<void> {
  await withApp(
    async (app) => {
      app.page.setDefaultTimeout(30_000);
      await app.api.vault.unlock({ passphrase });
      await work(app);
    },
    { prepare: async (home) => await prepareQuestions(home, tasks) },
  );
}

async function openQueue(page: Page, dataset: string, status: 'Needs review' | 'Random check'): Promise<void> {
  await page.evaluate((hash) => (window.location.hash = hash), `#/data/${dataset}/review`);
  await rowWith(page, status).getByRole('button', { name: 'Open' }).click();
  await expect(letterOn(page)).toBeVisible();
}

/** Presses keys, and waits for the letter that is `step` places further on. */
async function goOn(page: Page, keys: readonly string[], step = 1): Promise<void> {
  const at = Number(/\d+/.exec(await page.getByText(/^Letter \d+ of/).innerText()));
  for (const key of keys) await page.keyboard.press(key);
  await see(page, `Letter ${at + step} of`);
}

async function savedValues({ api }: RunningApp, dataset: string) {
  const { rows } = await api.labels.page({ dataset, filter: { ...noLabelFilter, by: 'A. Steward' }, page: 0 });
  return rows.map(({ human }) => human);
}

const tasks = ['classification', 'multi-label', 'spans', 'generation', 'fields'] as const;

test(
  '20 predictions per task are accepted with one key each, and none is lost when the enclave is killed',
  { tag: '@release' },
  async () => {
    await withQuestions(tasks, async (app) => {
      const { page } = app;
      for (const task of tasks) {
        await openQueue(page, task, 'Needs review');
        await expect(page.getByRole('heading', { level: 1 })).toHaveText(
          task === 'fields' ? 'Review' : 'Review: label',
        );
        await expect(letterOn(page)).toContainText('<code>well</code>');
        await expect(letterOn(page).locator('code')).toHaveCount(0);
        await expect(letterOn(page).locator('mark').first()).toContainText('iron');
        await expect(page.getByRole('main')).toContainText(
          task === 'generation' ? 'not supported by the input' : '81%',
        );
        expect((await new AxeBuilder({ page }).setLegacyMode().analyze()).violations).toEqual([]);
        for (let letter = 0; letter < 20; letter++) await goOn(page, ['Enter']);
      }
      process.kill(await enclavePid(app), 'SIGKILL');
      await app.relaunch();
      await expect.poll(async () => (await app.api.enclave.status()).processId).not.toBeNull();
      if ((await app.api.vault.status()).state === 'locked') await app.api.vault.unlock({ passphrase });
      for (const task of tasks)
        expect(await savedValues(app, task)).toEqual(Array.from({ length: 20 }, () => questions[task].values));
    });
  },
);

test('entities are corrected and removed, a missed identifier is redacted, and a random check hides the prediction', async () => {
  await withQuestions(['spans'], async (app) => {
    const { page } = app;
    await openQueue(page, 'spans', 'Random check');
    await expect(letterOn(page).locator('mark')).toHaveCount(0);
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    await see(page, 'You have marked nothing.');
    await goOn(page, ['Control+Enter']);
    await goOn(page, ['ArrowLeft'], -1);
    await see(page, 'It shows no prediction');
    expect(await savedValues(app, 'spans')).toEqual([]);

    await openQueue(page, 'spans', 'Needs review');
    await goOn(page, ['Space', 'Delete', 'ArrowRight', 'Shift+ArrowRight', '1', 'Enter']);
    const { x = 0, y = 0 } = (await letterOn(page).locator('mark').boundingBox()) ?? {};
    await page.mouse.move(x + 4, y + 8);
    await page.mouse.down();
    await page.mouse.move(x + 14, y + 8);
    await page.mouse.up();
    await expect(letterOn(page).locator('.selected')).toHaveText('iron');
    await goOn(page, ['Delete', 'Enter']);
    expect(await savedValues(app, 'spans')).toEqual([['drug: tablets daily'], ['']]);

    for (const key of ['Space', 'ArrowDown']) await page.keyboard.press(key);
    await press(page, 'Redact an identifier…');
    await expect(openDialog(page)).toContainText(/Redact “Quillfeather” everywhere\?.*60 letters/);
    await press(page, 'Redact everywhere');
    await expect(letterOn(page)).toContainText('[NAME] has gout');
    await press(page, 'Finish');
    await page.getByRole('radio', { name: 'All' }).click();
    await page.getByLabel(/^Search/).fill('quillfeather');
    await see(page, 'Rows: 0 of 60');
  });
});

test('a stray drag, a reload or a key press too many loses nothing, and an export says what it omits', async () => {
  await withQuestions(['spans', 'classification', 'fields'], async (app) => {
    const { page } = app;
    const entities = letterOn(page).locator('mark.entity');
    await openQueue(page, 'spans', 'Needs review');
    await entities.click();
    const { x = 0, y = 0 } = (await letterOn(page).locator('p').boundingBox()) ?? {};
    await page.mouse.move(x + 300, y + 8);
    await page.mouse.down();
    await page.mouse.move(1270, y + 8, { steps: 5 });
    await page.mouse.up();
    await expect(letterOn(page).locator('.selected')).not.toContainText('iron');
    for (const key of ['Escape', 'Space', 'ArrowRight', '1', 'Escape']) await page.keyboard.press(key);
    await goOn(page, ['ArrowRight']);
    await goOn(page, ['ArrowLeft'], -1);
    await expect(entities).toHaveText(['iron', 'tablets']);
    await page.reload();
    await expect(entities).toHaveText(['iron', 'tablets']);
    await entities.last().click();
    await press(page, 'drug');
    await goOn(page, ['Enter']);
    expect(await savedValues(app, 'spans')).toEqual([['drug: iron; drug: tablets']]);

    await app.api.labels.ask({ dataset: 'spans', question: { title: 'Signs', task: 'spans', labels: ['sign'] } });
    await page.evaluate((hash) => (window.location.hash = hash), '#/data/signs/letters');
    await press(page, 'Export…');
    await expect(openDialog(page)).toContainText(/will not have the entities.*its own permission/);
    await press(page, 'Cancel');

    await page.evaluate((hash) => (window.location.hash = hash), '#/data/classification/letters');
    await choose(page, /Prediction/, 'Prediction: yes');
    await see(page, /letters of the test set hide their predictions/);
    await press(page, /^Review these/);
    await goOn(page, ['ArrowRight']);
    const position = await page.getByText(/^Letter 2 of/).innerText();
    await page.reload();
    await see(page, position);

    await page.evaluate((hash) => (window.location.hash = hash), '#/review/fields');
    await expect(page.locator('.form-values')).toBeVisible();
    await page.keyboard.press('Control+Enter');
    await expect(page.getByRole('alert')).toContainText('You have not filled in');
    expect(await savedValues(app, 'fields')).toEqual([]);
  });
});

test('the table is filtered by patient and prediction, and creating a second question takes at most 5 clicks', async () => {
  await withQuestions(['classification'], async (app) => {
    const { page, api } = app;
    const dataset = 'classification';
    await page.evaluate((hash) => (window.location.hash = hash), `#/data/${dataset}/letters`);
    await page.getByLabel(/^Search/).fill('P-4417');
    await see(page, 'Rows: 1 of 60');
    await page.getByLabel(/^Search/).clear();
    await choose(page, /Prediction/, 'Prediction: yes');
    await see(page, /letters of the test set hide their predictions/);
    await expect(page.getByRole('button', { name: /Most probable first/ })).toBeVisible();
    await expect(rowWith(page, 'Needs review')).toContainText(/yes.*worded unlike the training texts.*81%/);
    const before = await api.labels.page({ dataset, filter: noLabelFilter, page: 1 });

    const { clicks } = await effortOf('a second question', page, async () => {
      await press(page, 'New question…');
      await page.keyboard.type('Smoking');
      await app.pick(join(app.home, `${dataset}.jsonl`), async () => await press(page, /^Take each letter’s label/));
      await see(page, 'smoker (2 labels)');
      await press(page, 'Create question');
      await expect(page.getByRole('heading', { level: 1, name: 'Smoking' })).toBeVisible();
    });
    expect(clicks).toBeLessThanOrEqual(5);
    await see(page, '20 of its 60 letters have a value.');
    expect(await api.labels.page({ dataset, filter: noLabelFilter, page: 1 })).toEqual(before);
    await api.withdrawals.withdraw({ request: { scope: 'person', keys: ['P-4417'], dataset }, hospital: 'Ash' });
    await see(page, 'Rows: 59 of 59');
  });
});
