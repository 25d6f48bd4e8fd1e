// The paper's methods and adapters, chosen on the screens and run to the end on a tiny model.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { freePort } from '../../support/free-port.ts';
import { expect, test, withApp, type RunningApp } from './app-fixture.ts';
import { choose } from './permission-form.ts';
import { addTinyModel, tinyModel } from './tiny-runs.ts';

const hospitals = ['ash', 'birch'];
const press = async (within: Page | Locator, name: string) =>
  await within.getByRole('button', { name, exact: true }).click();
const visit = async (page: Page, place: string) => await page.evaluate((hash) => (window.location.hash = hash), place);

async function select(page: Page, ...options: readonly string[]): Promise<void> {
  for (const option of options) await page.getByText(option, { exact: true }).click();
}

async function createStudy({ page }: RunningApp, ...options: readonly string[]): Promise<void> {
  await visit(page, '#/new-study');
  await choose(page, /Base model/, tinyModel);
  const typed = {
    Title: 'Fever',
    'Study office': 'Northfield',
    Purpose: 'To find fever.',
    'Label 1': 'no',
    'Label 2': 'yes',
    'Model licence': 'MIT',
    'Training hospitals': hospitals.join('\n'),
    'Server address': `ws://127.0.0.1:${await freePort()}`,
  };
  for (const [label, text] of Object.entries(typed)) await page.getByLabel(label, { exact: true }).fill(text);
  await select(page, ...options);
  await press(page, 'Review terms');
  await press(page, 'Create study');
  await expect(page.getByText('The server runs on this computer')).toBeVisible();
}

/** Joins as both hospitals on this computer, and returns their studies once they have finished. */
async function runStudy({ page, api, home, pick }: RunningApp, hasPads: boolean) {
  const file = join(home, 'notes.csv');
  const rows = Array.from(
    { length: 40 },
    (_, at) => `On day ${at} the patient ${at % 2 ? 'had a high fever.,yes' : 'felt well.,no'}`,
  );
  await writeFile(file, ['text,label', ...rows].join('\n'));
  const [office] = await api.office.list();
  for (const hospital of hospitals) {
    const { id } = await api.office.takePart({ id: office?.id ?? '', hospital });
    await visit(page, `#/studies/${id}/terms`);
    await select(page, 'Your own file');
    await pick(file, async () => await press(page, 'Choose file…'));
    if (hasPads) await expect(page.getByRole('button', { name: new RegExp(`· ${hospital}-.*Pad book`) })).toBeVisible();
    await page.getByText('I am authorised to give this permission').click();
    await press(page, 'Agree and join');
    await expect(page).toHaveURL(/(?<!terms)$/);
  }
  const states = async () => (await api.studies.list()).map(({ state, failure }) => failure ?? state);
  await expect.poll(states, { timeout: 240_000 }).toEqual(['finished', 'finished']);
  return await api.studies.list();
}

const withTinyModel = (work: (app: RunningApp) => Promise<void>) => async () => {
  test.setTimeout(400_000);
  await withApp(
    async (app) => {
      app.page.setDefaultTimeout(60_000);
      await work(app);
    },
    { prepare: addTinyModel },
  );
};

test(
  'a simulation on the question pairs shows its method and adapter',
  withTinyModel(async ({ page }) => {
    await visit(page, '#/new-simulation');
    await choose(page, /Dataset/, 'Medical question pairs');
    await select(page, 'Split (method 2)', 'P-tuning v2', 'More options');
    await page.getByRole('textbox', { name: 'Rounds' }).fill('1');
    await choose(page, /Base model/, tinyModel);
    await page.getByText('Local-only training at each hospital').click();
    await press(page, 'Start simulation');
    await expect(page.getByText(/Split \(method 2\) · P-tuning v2, 16 virtual tokens on tiny-bert/)).toBeVisible({
      timeout: 120_000,
    });
  }),
);

test(
  'a split study with pad books is created from a blank form and runs to completion',
  { tag: '@release' },
  withTinyModel(async (app) => {
    const { page } = app;
    await createStudy(app, 'Split (method 2)', 'One-time pad (pre-shared)');
    for (const hospital of hospitals) {
      await press(page.getByRole('row', { name: new RegExp(`^${hospital} Not created`) }), 'Create…');
      await page.getByText('This hospital joins on this computer').click();
      await press(page, 'Create pad book');
      await expect(page.getByRole('dialog')).toHaveCount(0);
    }
    const [study] = await runStudy(app, true);
    expect(study?.terms).toMatchObject({ channel: 'pad', recipe: { split: { cut: 1 } } });
    const books = await app.api.pads.list();
    expect(books.map(({ leftToSend, halfBytes }) => (leftToSend ?? halfBytes) < halfBytes)).toEqual([true, true]);
  }),
);

test(
  'the hospitals of a shielded study start with an accelerator',
  { tag: '@release' },
  withTinyModel(async (app) => {
    await createStudy(app, 'Shielded (method 1)', 'P-tuning v2', 'Each hospital’s update');
    const shielded = {
      terms: { shielded: true, recipe: { adapter: 'prefix' } },
      agreement: { accelerator: { address: null } },
    };
    expect(await runStudy(app, false)).toMatchObject([shielded, shielded]);
  }),
);
