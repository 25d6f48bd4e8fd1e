// A real study on a server that is not attested: it is created in the app, signed by three hospitals with registered datasets, and run on
// a server that is started with the command that the app shows.

import { spawn } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { builtProgram } from '../../support/built-programs.ts';
import { freePort } from '../../support/free-port.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { hasDelirium, writeUnlabelledLetters } from '../../support/unlabelled-letters.ts';
import { expect, test, withApp, type RunningApp } from './app-fixture.ts';
import { choose } from './permission-form.ts';
import { openDetails } from '../result-details.ts';
import { joinWith } from './short-join.ts';
import { predictTable } from './table.ts';

const title = 'Delirium';
const falseClaims = /SIMULATED|Simulated study|made-up|must pass attestation|server attestation|Server enclave/;

let folder = '';
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cloister-unattested-'));
  writeUnlabelledLetters(join(folder, 'letters.csv'), 180);
});
test.afterAll(async () => await rm(folder, { recursive: true, force: true }));

const press = async (page: Page, name: string): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).click();
const visit = async (page: Page, place: string): Promise<unknown> =>
  await page.evaluate((hash) => (window.location.hash = hash), place);

async function labelledFile(place: number): Promise<string> {
  const [, ...letters] = (await readFile(join(folder, 'letters.csv'), 'utf8')).split('\n');
  const rows = letters.slice(60 * place, 60 * place + 60).map((row) => `${row},${hasDelirium(row) ? 'yes' : 'no'}`);
  const file = join(folder, `labelled-${place}.csv`);
  await writeFile(file, ['patient_id,letter,delirium', ...rows].join('\n'));
  return file;
}

/** Opens the app of a hospital whose steward has registered 60 labelled letters. */
async function withHospital(place: number, work: (app: RunningApp) => Promise<void>): Promise<void> {
  const prepare = async (home: string): Promise<void> => {
    const file = await labelledFile(place);
    const data = await openStewardData(home);
    for (const record of [{ ...pilotStudy, title }, pilotApproval]) data.records.add(record, Date.now());
    const answers = questionAnswers({
      task: {
        task: 'classification',
        dataset: 'letters',
        title: 'Letters',
        noun: 'letter',
        description: '',
        licence: '',
      },
      fields: { columns: { patient_id: 'person', letter: 'text', delirium: 'answer' } },
    });
    await importFile(data, file, answers);
    data.close();
  };
  await withApp(
    async (app) => {
      await app.api.vault.unlock({ passphrase });
      await work(app);
    },
    { prepare },
  );
}

async function createStudy({ page }: RunningApp, server: string): Promise<void> {
  await visit(page, '#/new-study');
  await page.getByText('Each hospital’s update', { exact: true }).click();
  await page.getByText('Real study, ordinary server').click();
  await expect(page.getByRole('radio', { name: /^Only the total/ })).toBeChecked();
  await expect(page.getByText('An unattested server must not see a single hospital’s update.')).toBeVisible();
  const privacy = page.getByRole('button', { name: /Differential privacy/ });
  await expect(privacy).toContainText(/ε\s3/);
  await page.getByText('Real study, attested server').click();
  await expect(privacy).toContainText('No differential privacy');
  await page.getByText('Real study, ordinary server').click();
  // These hospitals have too few letters for differential privacy.
  await choose(page, /Differential privacy/, 'No differential privacy');
  await page.getByRole('button', { name: /Test results for the study office/ }).click();
  await expect(page.getByRole('option', { name: /each hospital that agrees/ })).toBeDisabled();
  await page.keyboard.press('Escape');
  const typed = {
    Title: title,
    'Study office': 'Northfield University',
    Purpose: 'To find patients who had a delirium.',
    'Label 1': 'no',
    'Label 2': 'yes',
    'Training hospitals': 'ash\nbirch',
    'Server address': server,
  };
  for (const [label, text] of Object.entries(typed)) await page.getByLabel(label, { exact: true }).fill(text);
  await page.getByText('Classification head only', { exact: true }).click();
  await press(page, 'Review terms');
  await expect(page.getByText('An unattested server needs at least three training hospitals.').first()).toBeVisible();
  await page.getByLabel('Training hospitals', { exact: true }).fill('ash\nbirch\ncedar');
  await press(page, 'Review terms');
  await expect(page.getByText('The operator can falsify results').first()).toBeVisible();
  // Only a computer without a keystore asks for a passphrase for the office's key.
  for (const field of await page.locator('input[type=password]').all()) await field.fill('a long office passphrase');
  await press(page, 'Create study');
  await expect(page.getByText('cloister serve delirium.cloister-server')).toBeVisible();
  await expect(page.getByRole('main')).not.toContainText(/--evidence|Start server/);
}

async function sign(app: RunningApp, invitation: string): Promise<void> {
  const { page } = app;
  await visit(page, '#/studies');
  await app.pick(invitation, async () => await press(page, 'Open invitation…'));
  await expect(page.getByText(/Missing: .*attestation/).first()).toBeVisible();
  await expect(page.getByText('Its operator sees the same').first()).toBeVisible();
  await expect(page.getByLabel('Your name (as signature)')).toHaveValue('A. Steward');
  await expect(page.locator('body')).not.toContainText(falseClaims);
  await expect(page.getByText('Your own file')).toHaveCount(0);
  for (const statement of await page.getByText(/^I have confirmed this code|^I am authorised/).all())
    await statement.click();
  await press(page, 'Agree and join');
  await expect(page.getByText(/^Agreed\./).first()).toBeVisible();
}

async function compareCodes(pages: readonly Page[]): Promise<void> {
  const codes = new Set<string>();
  for (const page of pages) {
    await expect(page.getByText(/waiting for you to confirm the members’ code/).first()).toBeVisible({
      timeout: 120_000,
    });
    codes.add(await page.getByText(/^(?:\d{5} ){11}\d{5}$/).innerText());
    await page.getByText('Each of the other hospitals has read me this same code.').click();
    await press(page, 'Confirm code');
  }
  expect(codes.size).toBe(1);
}

test('a real study on an unattested server is created, signed and run', { tag: '@release' }, async () => {
  test.setTimeout(600_000);
  const address = `127.0.0.1:${await freePort()}`;
  await withHospital(0, async (ash) => {
    const { page } = ash;
    await createStudy(ash, `ws://${address}`);
    const sent = (file: string): string => join(ash.home, 'offices', 'delirium', 'send', file);
    const command = [builtProgram('cloister'), 'serve', sent('delirium.cloister-server'), '--listen', address];
    const server = spawn(process.execPath, command, { cwd: folder, stdio: 'ignore' });
    try {
      await sign(ash, sent('ash.cloister-study'));
      await withHospital(1, async (birch) => {
        await sign(birch, sent('birch.cloister-study'));
        await withApp(async (cedar) => {
          const words = await joinWith(cedar, sent('cedar.cloister-study'), await labelledFile(2), false);
          process.stdout.write(`from a real invitation to joined: ${words} words\n`);
          await compareCodes([ash.page, birch.page, cedar.page]);
          for (const app of [cedar, birch, ash]) {
            await openDetails(app.page, 300_000);
            await expect(app.page.getByText(/^Pooled test results$/).first()).toBeVisible();
            await expect(app.page.locator('body')).not.toContainText(falseClaims);
          }
          await press(cedar.page, 'Use this model');
          await predictTable(cedar);
          await cedar.pick(join(folder, 'letters.csv'), async () => await press(cedar.page, 'Add letters…'));
          await press(cedar.page, 'Add');
          await expect(cedar.page.getByText('Needs review (120)')).toBeVisible();
          const predicted = cedar.page.getByRole('row').filter({ hasText: /%.*Needs review/ });
          await predicted.first().getByRole('button', { name: 'Open' }).click();
          await expect(
            cedar.page.getByRole('document', { name: 'Redacted text' }).locator('mark').first(),
          ).toBeVisible();
          for (const name of ['Accept prediction', 'Finish']) await press(cedar.page, name);
          await expect(cedar.page.getByText('Needs review (119)')).toBeVisible();
        });
      });
      await expect(page).not.toHaveTitle(falseClaims);
      const [study] = await ash.api.studies.list();
      expect(study).toMatchObject({ terms: { isSimulated: false }, progress: { proof: { class: 'unattested' } } });
      await visit(page, '#/trust/server');
      await expect(page.getByText('holds the key named in the terms')).toBeVisible();
      await expect(page.locator('body')).not.toContainText(falseClaims);
    } finally {
      server.kill('SIGKILL');
    }
  });
});
