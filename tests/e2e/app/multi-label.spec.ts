// A table with several codes in a cell: a trial finds that out by itself, and its model gives each of them.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, withApp } from './app-fixture.ts';
import { untilState } from './tiny-runs.ts';
import { openDetails } from '../result-details.ts';

const signs = Object.entries({ asthma: 'J45', diabetes: 'E11', hypertension: 'I10' });
const lines = Array.from({ length: 64 }, (_, row) => {
  const own = signs.filter((_sign, at) => (row >> at) & 1);
  const found = own.map(([sign]) => sign).join(' and ') || 'nothing';
  return `The patient in bed ${row} is known to have ${found},${own.map(([, code]) => code).join('; ')}`;
});

let folder = '';
test.afterAll(async () => await rm(folder, { recursive: true }));

test('a test run learns each of several codes in a cell as its own label', { tag: '@release' }, async () => {
  test.setTimeout(240_000);
  folder = await mkdtemp(join(tmpdir(), 'cloister-codes-'));
  const file = join(folder, 'notes.csv');
  await writeFile(file, ['Note,Diagnoses', ...lines].join('\n'));
  await withApp(async (app) => {
    const { page, api } = app;
    const press = async (name: string | RegExp): Promise<void> => await page.getByRole('button', { name }).click();
    await page.evaluate(() => (window.location.hash = '#/trial'));
    await app.pick(file, async () => await press('Use my own file…'));
    await page.getByText('I am authorised to use this file').click();
    await press('Start test run');
    await expect.poll(async () => (await api.runs.list()).length).toBe(1);
    const id = (await api.runs.list())[0]?.id ?? '';
    await untilState(app, id, 'finished');
    await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
    await openDetails(page);
    await expect(page.getByRole('rowheader', { name: 'E11' })).toBeVisible();
    await page.evaluate((run) => (window.location.hash = `#/try/${run}`), id);
    await page.getByRole('textbox', { name: 'Text' }).fill('The patient is known to have asthma and diabetes');
    await page.getByRole('button', { name: 'Predict', exact: true }).click();
    await expect(page.getByText(/^Predicted labels: (?:E11; J45|J45; E11)$/).first()).toBeVisible({ timeout: 60_000 });
  });
});
