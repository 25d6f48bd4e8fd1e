// What the page of a finished run or study says first, and what it does not claim.

import { expect } from '@playwright/test';
import { scenarioNamed, test } from './stage-fixture.ts';

for (const [name, subject] of [
  ['office-figures', 'office'],
  ['study-pooled', 'study'],
  ['study-pooled-at-office', 'office'],
] as const)
  test(`${name} leads with the pooled result, and has one Report button`, async ({ page, show }) => {
    await using _opened = await show(scenarioNamed(name));
    await expect(page.locator('.status-line .first')).toContainText('on 210 rows from 3 hospitals');
    await expect(page.getByRole('img', { name: /^Chart of the table/ }).first()).toBeVisible();
    await expect(page.getByText('No differential privacy in the terms')).toBeVisible();
    await page.getByRole('button', { name: /report/i }).click();
    await expect(page).toHaveURL(new RegExp(`/${subject}/`));
  });

test('deleting the model in use says what the question loses', async ({ page, show }) => {
  await using _opened = await show({ ...scenarioNamed('question'), place: '#/runs/2026-10-22-0930-41aa' });
  await page.getByRole('button', { name: /^More/ }).click();
  await page.getByRole('menuitem', { name: 'Delete…' }).click();
  await expect(page.getByRole('alertdialog')).toContainText(/This is the model in use of .*new letters get none/);
});

test('local figures appear only under their own heading', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('study-pooled-at-office'));
  const local = page.getByText('6 of 10 correct');
  await expect(page.getByText('Pooled test results')).toBeVisible();
  await expect(local).toBeHidden();
  await page.getByText('Local result').click();
  await expect(local).toBeVisible();
  await page.getByRole('button', { name: 'Report' }).click();
  await page.getByRole('button', { name: 'Other reports' }).click();
  await page.getByRole('menuitem', { name: 'local results' }).click();
  await expect(page).toHaveURL(/\/study\//);
});

test('the terms list their limits one by one', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('study-limits'));
  const limits = page.locator('.pair', { hasText: 'Your computer stops the study' });
  await expect(limits.locator('li')).toContainText(['gradients, one for each step', 'the test results of one model']);
  await expect(limits).toContainText('The server has no influence on anything else that you send.');
});
