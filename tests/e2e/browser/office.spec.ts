// The study office's screens around a study: Trust, the list of studies, and the form for a new study.

import { expect } from '@playwright/test';
import { scenarioNamed, test } from './stage-fixture.ts';

test('Trust names the server that the study office is connected to', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('office-trust'));
  await expect(page.getByRole('heading', { name: /is connected to the server of Question pairs/ })).toBeVisible();
  await expect(page.getByText('wss://study.example.org:7443')).toBeVisible();
});

test('a running study is removed from the list only after a question', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('office'));
  await page.getByRole('button', { name: 'Manage study' }).click();
  await page.getByRole('menuitem', { name: 'Remove from list' }).click();
  await expect(page.getByRole('alertdialog')).toContainText('This does not end the study.');
  await page.getByRole('button', { name: 'Remove from list' }).click();
  await expect(page).toHaveURL(/#\/studies$/);
});

test('Enter sets the passphrase of the office’s key', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('office'));
  await page.getByRole('button', { name: 'Manage study' }).click();
  await page.getByRole('menuitem', { name: 'Key passphrase…' }).click();
  for (const field of await page.getByRole('dialog').locator('input').all()) await field.fill('a long passphrase');
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^The key is protected/).first()).toBeVisible();
});

test('a study that has ended lists no files to send', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('office-ended'));
  await expect(page.getByText('Files to send')).toHaveCount(0);
});

test('the form of a new study survives a visit to another page', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('new-study'));
  const title = page.getByLabel('Title', { exact: true });
  await title.fill('Thrombosis');
  await page.evaluate(() => (window.location.hash = '#/studies'));
  await expect(title).toHaveCount(0);
  await page.goBack();
  await expect(title).toHaveValue('Thrombosis');
  await page.getByRole('button', { name: 'Reset form' }).click();
  await expect(title).toHaveValue('');
});
