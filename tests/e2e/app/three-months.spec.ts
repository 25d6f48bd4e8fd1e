// One question over three months, following only the screens: a study's model is put in use, letters are added and reviewed, a patient
// withdraws, and a model that was trained here replaces the study's.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { expect, openDialog, type RunningApp, test, withApp } from './app-fixture.ts';
import { exportedTable } from './table.ts';
import { untilState } from './tiny-runs.ts';
import { freePort } from '../../support/free-port.ts';
import { writeUnlabelledLetters, patientKey } from '../../support/unlabelled-letters.ts';
import { effortOf, wordsShown } from './effort.ts';
import { firstForm } from '../../../src-renderer/features/new-study/first-form.ts';
import { joinWith } from './short-join.ts';

const title = 'Delirium in letters';
const press = async (within: Page | Locator, name: string): Promise<void> =>
  await within.getByRole('button', { name, exact: true }).click();
const rowOf = (page: Page, id: string): Locator => page.getByRole('row', { name: new RegExp(`^${id} `) });
/** Every third letter describes a delirium. */
const truthOf = (id: string): string => (Number(id.slice(2)) % 3 === 0 ? 'yes' : 'no');

/** Writes a range of the same 300 letters, of which 50 patients share the first 150. If they have labels, that of N-0 is wrong. */
async function exportOf({ home }: RunningApp, from: number, to: number, hasLabels: boolean): Promise<string> {
  const file = join(home, `letters-${from}.csv`);
  writeUnlabelledLetters(file, 300);
  const [header, ...letters] = (await readFile(file, 'utf8')).split('\n');
  const rows = letters
    .map((row, at) => [
      `N-${at}`,
      row.replace(/^[^,]+/, patientKey(at < 150 ? at % 50 : at)),
      at === 0 ? 'no' : truthOf(`N-${at}`),
    ])
    .slice(from, to);
  await writeFile(
    file,
    [['note_id', header, 'delirium'], ...rows].map((cells) => cells.slice(0, hasLabels ? 3 : 2).join()).join('\n'),
  );
  return file;
}

/** Returns the folder of the invitations. The hospitals can use the study's model, but cannot take it. */
async function createStudy({ api, home }: RunningApp): Promise<string> {
  const form = firstForm({ run: null, plan: null, card: null, finding: null, records: [], offices: [], models: [] });
  await api.office.make({
    ...form,
    title,
    office: 'Birch',
    purpose: 'To find patients who had a delirium.',
    labels: [
      { name: 'no', meaning: '' },
      { name: 'yes', meaning: 'Confused during the stay' },
    ],
    adapter: 'head',
    hospitals: 'Ash\nBirch',
    secureAggregation: false,
    feasibility: false,
    modelFor: 'office',
    server: `ws://127.0.0.1:${await freePort()}`,
  });
  return join(home, 'offices', 'delirium-in-letters', 'send');
}

async function openQuestion(page: Page): Promise<void> {
  await page.getByRole('link', { name: title, exact: true }).click();
  await expect(page.getByRole('tab', { name: 'Letters', selected: true })).toBeVisible();
}

const goHome = async (page: Page): Promise<void> => await page.getByRole('link', { name: 'Home' }).first().click();

/** Opens a row, gives it its true label, and returns to the table. */
async function label(page: Page, id: string): Promise<void> {
  await press(rowOf(page, id), 'Open');
  await page.getByRole('button', { name: new RegExp(`^${truthOf(id)}\\b`) }).click();
  await press(page, 'Finish');
}

async function addLetters(app: RunningApp, file: string, counts: RegExp): Promise<void> {
  const { page } = app;
  await goHome(page);
  const { clicks } = await effortOf('a file in the review queue', page, async () => {
    await openQuestion(page);
    await app.pick(file, async () => await press(page, 'Add letters…'));
    await expect(openDialog(page)).toContainText(counts);
    await press(page, 'Add');
    await expect(page.getByRole('row').filter({ hasText: 'Needs review' }).last()).toBeVisible();
  });
  expect(clicks).toBe(3);
}

test(
  'a dataset keeps its labels and its test set through three months of additions, reviews and retraining',
  { tag: '@release' },
  async () => {
    test.setTimeout(600_000);
    await withApp(async (app) => {
      const { page, api } = app;
      page.setDefaultTimeout(30_000);
      await withApp(async (office) => {
        const sent = await createStudy(office);
        const file = await exportOf(app, 0, 100, true);
        const { clicks } = await effortOf('from the invitation to joined', page, async () => {
          const words = await joinWith(app, join(sent, 'ash.cloister-study'), file, false);
          process.stdout.write(`from the invitation to joined: ${words} words\n`);
          expect.soft(words).toBeLessThanOrEqual(820);
        });
        expect.soft(clicks).toBeLessThanOrEqual(11);
        await expect(page.getByRole('list', { name: 'Connections' })).toContainText('Consent: not recorded');
        await joinWith(office, join(sent, 'birch.cloister-study'), await exportOf(office, 200, 300, true), true);
        expect((await office.api.records.list()).map(({ kind }) => kind).sort()).toEqual(['consent', 'study']);
        await expect.poll(async () => (await api.studies.list())[0]?.state, { timeout: 240_000 }).toBe('finished');
        await expect(page.getByText('Details', { exact: true })).toBeVisible();
        expect.soft(await wordsShown(page)).toBeLessThanOrEqual(450);
      });
      await goHome(page);
      await openQuestion(page);
      await press(page, 'Use model 1');
      await expect(page.getByText('Model 1 is in use.')).toBeVisible();
      const first = await exportedTable(app);

      // In the second month, the export overlaps with the first one and has no labels.
      await addLetters(app, await exportOf(app, 90, 150, false), /New\D*50.*Unchanged\D*10/);
      const queue = page.getByRole('row').filter({ hasText: /Random check|Needs review/ });
      const sampled = await queue.filter({ hasText: 'Random check' }).getByRole('rowheader').allTextContents();
      const reviewed = new Set([...sampled, ...(await queue.getByRole('rowheader').allTextContents()).slice(0, 10)]);
      for (const id of reviewed) {
        await label(page, id);
        await expect(rowOf(page, id)).toHaveCount(0);
      }
      await expect(page.getByText(new RegExp(`the model was right on \\d+ of ${sampled.length}\\.`))).toBeVisible();
      await page.getByRole('radio', { name: 'All' }).click();
      await label(page, 'N-0');
      await press(rowOf(page, 'N-0'), 'Open');
      await expect(page.getByRole('main')).toContainText(/Until .*: no \(Imported\)/);
      await press(page, 'Finish');
      await api.withdrawals.withdraw({
        request: { scope: 'person', keys: [patientKey(2)], dataset: null },
        hospital: 'Ash',
      });
      await expect(page.getByText('Its training used letters that were later withdrawn')).toBeVisible();

      // In the third month, the export has all letters again, including those of the patient who withdrew.
      await addLetters(app, await exportOf(app, 0, 200, false), /New\D*50.*consent or are restricted: 3/);
      await expect.poll(async () => (await api.models.prediction())?.state).toBe('done');
      await press(page, 'Train again');
      await page.getByText('Classification head only', { exact: true }).click();
      await press(page, 'Start training');
      await expect.poll(async () => await api.runs.list()).toHaveLength(1);
      const id = (await api.runs.list())[0]?.id ?? '';
      await untilState(app, id, 'finished');
      await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
      await expect(page.getByText('Details', { exact: true })).toBeVisible();
      expect.soft(await wordsShown(page)).toBeLessThanOrEqual(120);
      await press(page, 'Compare model 2');
      await expect(openDialog(page)).toContainText('neither model has seen');
      const comparison = await openDialog(page).innerText();
      await press(page, 'Use model 2');
      await expect(page.getByText('Model 2 is in use.')).toBeVisible();
      await expect(page.getByText('later withdrawn')).toBeHidden();

      const last = new Map((await exportedTable(app)).map((line) => [line['note_id'], line]));
      expect([last.size, last.has('N-2'), last.has('N-102')]).toEqual([197, false, false]);
      for (const { note_id: note = '', set } of first.filter((line) => last.has(line['note_id'])))
        expect(last.get(note)).toMatchObject({
          set: set ?? 'missing',
          label: truthOf(note),
          status: note === 'N-0' ? 'corrected' : 'imported',
        });
      reviewed.delete('N-102');
      for (const note of reviewed)
        expect(last.get(note)).toMatchObject({
          label: truthOf(note),
          status: expect.stringMatching(/labelled|corrected/),
        });
      // The export hides the prediction of an open random check, and with it the model.
      const predicted = [...last.values()].filter(
        ({ status = '' }) => !/imported|labelled|corrected|random check/.test(status),
      );
      expect(predicted.length).toBeGreaterThan(50);
      for (const line of predicted) expect(line['model']).toContain(id);
      const scored = [...last.values()].filter(
        ({ set, status = '' }) => set === 'test' && /imported|labelled|corrected/.test(status),
      );
      expect(comparison.match(/(?<=\d of )\d+/g)?.map(Number)).toEqual([scored.length, scored.length]);

      await page.getByRole('tab', { name: 'Models and studies' }).click();
      await press(page, 'Compare model 1');
      await press(page, 'Use model 1');
      await expect(page.getByText('Model 1 is in use.')).toBeVisible();
      await page.getByRole('tab', { name: 'Models and studies' }).click();
      await press(page, 'Repeat the study');
      await press(page, 'Review terms');
      await expect(page.getByText('Confused during the stay').first()).toBeVisible();

      // After a further withdrawal, the export of model 2 needs a confirmation.
      await api.withdrawals.withdraw({
        request: { scope: 'person', keys: [3, 4, 5, 6].map(patientKey), dataset: null },
        hospital: 'Ash',
      });
      await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
      await press(page, 'Export model…');
      await openDialog(page)
        .getByRole('button', { name: /^Export/ })
        .click();
      await expect(page.getByRole('alertdialog')).toContainText('Export despite a withdrawal?');
      await press(page, 'Export anyway');
      await expect(page.getByRole('alertdialog')).toBeHidden();
      await expect(page.getByText(/saved/i).last()).toBeVisible();
    });
  },
);
