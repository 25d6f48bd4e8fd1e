// A file of marked notes is tried as it is suggested, and the model marks a typed text.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeMarkedNotes } from '../../support/marked-notes.ts';
import { expect, test, withApp } from './app-fixture.ts';
import { untilState } from './tiny-runs.ts';
import { openDetails } from '../result-details.ts';

let folder = '';
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cloister-spans-'));
});
test.afterAll(async () => await rm(folder, { recursive: true }));

test('a test run learns entity spans, and its model highlights them in a typed text', { tag: '@release' }, async () => {
  test.setTimeout(600_000);
  await withApp(async (app) => {
    const { page, api } = app;
    await app.pick(
      writeMarkedNotes(folder, 40),
      async () => await page.getByRole('button', { name: /^Use my own file/ }).click(),
    );
    await page.getByText('I am authorised to use this file').click();
    await page.getByRole('button', { name: 'Start test run' }).click();
    await expect.poll(async () => (await api.runs.list()).length).toBe(1);
    const id = (await api.runs.list())[0]?.id ?? '';
    await untilState(app, id, 'finished');
    await page.getByRole('button', { name: 'View result' }).click();
    await openDetails(page);
    await expect(page.getByText('If partly overlapping spans count as correct').first()).toBeVisible();
    await page.evaluate((run) => (window.location.hash = `#/try/${run}`), id);
    await page.getByRole('textbox', { name: 'Text' }).fill('Dr. Okafor saw lung cancer and gave aspirin for 3 days.');
    await page.getByRole('button', { name: 'Predict', exact: true }).click();
    await expect(page.locator('mark')).toContainText(['lung cancer Disease', 'aspirin Drug']);
  });
});
