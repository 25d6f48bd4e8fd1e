// What only the contract's double or the browser shell can show: a model that is too large, and a slow download or upload.

import { join } from 'node:path';
import type { Route } from '@playwright/test';
import { openScenario } from '../../support/app-pages.ts';
import { tooLittleMemory } from '../../support/screens/quick-start-scenarios.ts';
import { writeChats } from '../../support/tiny-chats.ts';
import { expect, test, withApp } from '../app/app-fixture.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { scenarios } from '../../support/screens/app-scenarios.ts';

test('insufficient memory is reported before the run starts, with a next step', async ({ page }) => {
  await using _opened = await openScenario(page, tooLittleMemory);
  await expect(page.getByText(/needs at least 30(\.0)?\sGB, but only 8(\.0)?\sGB/).first()).toBeVisible();
  await page.getByText('I am authorised to use this file').click();
  await expect(page.getByRole('button', { name: 'Start test run' })).toBeDisabled();
  await page.getByRole('button', { name: 'Add another model…' }).click();
  await expect(page).toHaveURL(/add-model$/);
});

test('the status bar shows the connection of a download', async ({ page }) => {
  const downloading = scenarios.find(({ name }) => name === 'models-jobs');
  await using _opened = await openScenario(page, expectDefined(downloading, 'scenario'));
  await expect(page.getByRole('contentinfo')).toContainText('Connected only for a download');
});

test('a model is still added if the user leaves the form during its upload', async () => {
  await withApp(async ({ page, api, pick, home }) => {
    await writeChats(home);
    const held: Route[] = [];
    await page.route('**/upload/*/0', (route) => void held.push(route));
    await page.evaluate(() => (window.location.hash = '#/add-model'));
    await pick(join(home, 'tiny'), async () => await page.getByRole('button', { name: /^Choose/ }).click());
    await page.getByRole('button', { name: /^Add/ }).last().click();
    await page.getByRole('link', { name: 'Settings' }).first().click();
    await expect(page.getByRole('heading', { level: 1, name: 'Settings' })).toBeVisible();
    await expect(page.getByRole('progressbar')).toBeVisible();
    await page
      .getByRole('link', { name: /^Studies/ })
      .first()
      .click();
    await expect.poll(() => held.length).toBe(1);
    await held[0]?.continue();
    await expect.poll(async () => (await api.models.list()).map(({ name }) => name)).toContain('tiny');
    await expect(page).toHaveURL(/studies$/);
  });
});
