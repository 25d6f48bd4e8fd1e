// Follows the app steps of docs/first-model.md with its own files, and checks that it uses exactly the controls that the page has in bold.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { passphrase } from '../../support/steward.ts';
import { expect, openDialog, test, withApp } from './app-fixture.ts';
import { choose } from './permission-form.ts';

const root = join(import.meta.dirname, '../../..');
const tutorial = readFileSync(join(root, 'docs/first-model.md'), 'utf8').replaceAll(/\s+/g, ' ');

test('the tutorial leads from a file to a model in use', { tag: '@release' }, async () => {
  test.setTimeout(900_000);
  const used: string[] = [];
  const named = (name: string): string => {
    used.push(name);
    return name;
  };
  await withApp(async ({ page, pick }) => {
    page.setDefaultTimeout(40_000);
    const press = async (name: string, timeout = 40_000) =>
      await page
        .getByRole('button', { name: named(name), exact: true })
        .first()
        .click({ timeout });
    const fill = async (name: string, text: string, within: Page | Locator = page) =>
      await within.getByLabel(named(name)).fill(text);
    const pickSample = async (name: string, file: string) =>
      await pick(join(root, 'assets/samples', file), async () => await press(name));
    await expect(page.getByRole('button', { name: 'Start simulation' })).toBeFocused();
    await press('Import dataset…');
    await page.getByLabel('New passphrase').fill(passphrase);
    await page.getByLabel('Confirm passphrase').fill(passphrase);
    await press('Set passphrase');
    await pickSample('Choose file…', 'tutorial-ash.csv');
    await fill('Title', 'Thrombosis in letters');
    await press('Choose columns');
    await choose(page, /Use of thrombosis/, named('Label or response'));
    await expect(page.getByText('Without a patient ID column')).toBeHidden();
    await page.getByText(named('Not in this file'), { exact: true }).click();
    for (const name of ['Check for identifiers', 'Continue to approval']) await press(name);

    await page.getByText(named('Permit a project now')).click();
    await choose(page, named('Basis'), named('Public data'));
    await fill('Hospital name', 'Ash');
    await press('New project…');
    for (const name of ['Title', 'Sponsor', 'Purpose']) await fill(name, 'Tutorial', openDialog(page));
    await fill('End date', '2099-12-31');
    await press('Add project');
    await fill('Permission ends', '2099-12-31');
    for (const name of ['Continue to preview', 'Continue to sign-off']) await press(name);
    for (const statement of [/^I know of no other/, /^I am authorised/]) await page.getByText(statement).click();
    await fill('Your name (as signature)', 'A. Steward');
    for (const name of ['Sign and register', 'Train a model', 'Start training']) await press(name);

    await press('Use this model', 720_000);
    await press('Put in use and open table');
    await expect(page.getByText('Model 1 is in use.')).toBeVisible();
    await pickSample('Add letters…', 'tutorial-next-month.csv');
    await press('Add');
    await expect(page.getByText('Needs review (30)')).toBeVisible();
    await expect(page.getByRole('cell', { name: 'Needs review' }).first()).toBeVisible();
    await press('Review these 30 letters');
    await expect(page.getByText('Letter 1 of 30')).toBeVisible();
    await page.keyboard.press('1');
    await press('Finish');
    await expect(page.getByText('Needs review (29)')).toBeVisible();
    await press('Export…');
  });
  expect([...tutorial.matchAll(/\*\*(.+?)\*\*/g)].map(([, name]) => name)).toEqual(used);
});
