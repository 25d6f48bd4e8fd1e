// The journey from a file to a study's report, following only the screens. Each of four hospitals has its own app and data.
// Clicks and typed fields are counted, so that the test fails if a step becomes longer.

import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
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
import { expect as expectSoon, test, withApp, type RunningApp } from './app-fixture.ts';
import { labelByKeys, tryLabels } from './labelling.ts';
import { choose } from './permission-form.ts';
import { quickStart, signOff } from './quick-start.ts';
import { exportedTable, predictTable } from './table.ts';
import { type Effort, effortOf } from './effort.ts';
import { openDetails } from '../result-details.ts';

const expect = expectSoon.configure({ timeout: 60_000 });
const title = 'Delirium in discharge letters';

let folder = '';
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cloister-journey-'));
  writeUnlabelledLetters(join(folder, 'letters.csv'), 300);
});
test.afterAll(async () => await rm(folder, { recursive: true, force: true }));

const press = async (page: Page, name: string): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).click();
const type = async (page: Page, label: string, text: string): Promise<void> =>
  await page.getByLabel(label, { exact: true }).fill(text);
const see = async (page: Page, words: string | RegExp, timeout = 60_000): Promise<void> =>
  await expect(page.getByText(words).first()).toBeVisible({ timeout });
/** By the sidebar; where nothing has run yet, Home has a link instead. */
const toStudies = async (page: Page): Promise<void> =>
  await page
    .getByRole('link', { name: /^(?:Studies|Join a study)/ })
    .first()
    .click();

/** @returns The path of what was saved: the only thing there whose name is so. */
async function saved(app: RunningApp, button: string, name: RegExp): Promise<string> {
  const target = await app.saveTo(folder, async () => await press(app.page, button));
  const found = async () => (await readdir(target).catch(() => [])).find((one) => name.test(one));
  await expect.poll(found).toBeDefined();
  return join(target, (await found()) ?? '');
}

/** A hospital whose steward has signed 60 labelled letters, for a study of this title. */
async function withHospital(place: number, signedFor: string, work: (app: RunningApp) => Promise<void>): Promise<void> {
  const prepare = async (home: string): Promise<void> => {
    const [, ...letters] = (await readFile(join(folder, 'letters.csv'), 'utf8')).split('\n');
    const rows = letters.slice(60 * place, 60 * place + 60).map((row) => `${row},${hasDelirium(row) ? 'yes' : 'no'}`);
    const file = join(folder, `labelled-${place}.csv`);
    await writeFile(file, ['patient_id,letter,delirium', ...rows].join('\n'));
    const data = await openStewardData(home);
    for (const record of [{ ...pilotStudy, title: signedFor }, pilotApproval]) data.records.add(record, Date.now());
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
  await withApp(work, { prepare });
}

/** The two clicks that only a simulated study needs, because it preselects no dataset. */
async function chooseMadeUpData(page: Page): Promise<void> {
  await page
    .getByRole('radiogroup')
    .getByText(/^letters/i)
    .first()
    .click();
  await page.getByText('This dataset contains only public or made-up data.').click();
}

/** From Home. @param more What this hospital has to do besides. */
async function joinStudy(name: string, app: RunningApp, file: string, more: () => Promise<void>): Promise<Effort> {
  const { page } = app;
  return await effortOf(name, page, async () => {
    await toStudies(page);
    await app.pick(file, async () => await press(page, 'Open invitation…'));
    await see(page, 'Confused or disoriented during the stay');
    await more();
    await expect(page.getByLabel('Your name (as signature)')).toHaveValue('A. Steward');
    await page.getByText('I have confirmed this code').click();
    await page.getByText('I am authorised to give this permission').click();
    await page.getByRole('button', { name: /^Agree and (?:join|validate)$/ }).click();
    await see(page, /^(?:Agreed|You have agreed)\./);
  });
}

const unlock = (page: Page) => async (): Promise<void> => {
  await type(page, 'Passphrase', passphrase);
  await press(page, 'Unlock');
};

async function makeStudy(app: RunningApp): Promise<void> {
  const { page } = app;
  await press(page, 'Create study…');
  await expect(page.getByLabel('Label 2', { exact: true })).toHaveValue('yes');
  await type(page, 'Title', title);
  await type(page, 'Study office', 'Northfield University');
  await type(page, 'Purpose', 'To find patients who had a delirium.');
  await type(page, 'Definition of label 2', 'Confused or disoriented during the stay');
  await page.getByText('Classification head only', { exact: true }).click();
  await type(page, 'Training hospitals', 'Northfield');
  await type(page, 'Validation-only hospitals', 'Lakeside');
  await page.getByText('Count rows and labels first').click();
  await page.getByText('Simulated, on this computer').click();
  await type(page, 'Server address', `ws://127.0.0.1:${await freePort()}`);
  await press(page, 'Review terms');
  await see(page, 'Enter at least two hospitals');
  await type(page, 'Training hospitals', 'Northfield\nSt. Anna\nRiverside');
  await press(page, 'Review terms');
  await see(page, 'The server sees only totals of 3 or more hospitals');
  await press(page, 'Create study');
  await see(page, 'The server runs on this computer');
}

async function predictRest(app: RunningApp): Promise<void> {
  await press(app.page, 'Use this model');
  await predictTable(app);
}

/** Checks the exported predictions for the 240 letters without a label, and leaves the table. */
async function checkRest(app: RunningApp): Promise<void> {
  const lines = (await exportedTable(app)).filter((line) => line['annotator'] === '');
  await app.page.goBack();
  expect(lines).toHaveLength(240);
  // Every third letter describes a delirium.
  const right = lines.filter(({ row, label }) => label === (Number(row) % 3 === 1 ? 'yes' : 'no'));
  expect(right.length).toBeGreaterThan(216);
}

/** The study office joins as a hospital. Its letters were imported without a sign-off or an approval. */
async function takePartToo(app: RunningApp): Promise<void> {
  const { page } = app;
  await page
    .getByRole('row', { name: /^northfield\.cloister-study/ })
    .getByRole('button', { name: 'Join as this hospital' })
    .click();
  await chooseMadeUpData(page);
  await press(page, 'Review and sign…');
  await signOff(app);
  await type(page, 'Committee', 'Northfield Research Ethics Committee');
  await type(page, 'Reference', 'NREC 26/0417');
  await type(page, 'Expiry date', '2099-09-30');
  await choose(page, /Legal basis/, /public interest/);
  await page.getByText('I am authorised to give this permission').click();
  await press(page, 'Agree and join');
  await see(page, /aiting for Riverside and St\. Anna/);
}

test(
  'from 300 unlabelled letters to a model that three hospitals train and a fourth validates',
  { tag: '@release' },
  async () => {
    test.setTimeout(900_000);
    await withApp(async (office) => {
      const { page } = office;
      const start = await effortOf('file, description, first letter', page, async () => {
        await quickStart(office, join(folder, 'letters.csv'), 'acute confusion');
      });
      expect.soft(start.clicks).toBe(3);
      const labelling = await effortOf('60 labels, test run', page, async () => {
        await labelByKeys(office, 60);
        await tryLabels(office);
      });
      expect.soft(labelling).toEqual({ clicks: 1, fields: 0 });
      const predicting = await effortOf('predictions for the rest', page, async () => await predictRest(office));
      expect.soft(predicting).toEqual({ clicks: 2, fields: 0 });
      await checkRest(office);
      await page.goBack();
      let sent = '';
      const making = await effortOf('make the study, save its files', page, async () => {
        await makeStudy(office);
        sent = await saved(office, 'Save all…', /-send$/);
      });
      expect.soft(making).toEqual({ clicks: 8, fields: 7 });
      const invitation = (hospital: string): string => join(sent, `${hospital}.cloister-study`);
      await effortOf('the office takes part too', page, async () => await takePartToo(office));

      await withHospital(1, title, async (anna) => {
        const joining = await joinStudy('join, with stored data locked', anna, invitation('st-anna'), async () => {
          await unlock(anna.page)();
          await chooseMadeUpData(anna.page);
        });
        expect.soft(joining).toEqual({ clicks: 8, fields: 1 });
        expect((await anna.api.records.list()).filter(({ kind }) => kind === 'study')).toHaveLength(1);
        await see(anna.page, /aiting for Riverside/);
        await withHospital(2, 'A pilot of our own', async (riverside) => {
          await riverside.api.vault.unlock({ passphrase });
          const chooseApproval = async (): Promise<void> => {
            await chooseMadeUpData(riverside.page);
            await riverside.page.getByText(/^NREC 26\/0417/).click();
          };
          const other = await joinStudy(
            'join, signed for another title',
            riverside,
            invitation('riverside'),
            chooseApproval,
          );
          expect.soft(other).toEqual({ clicks: 8, fields: 0 });

          await effortOf('feasibility, training', page, async () => {
            await see(page, /^Feasibility$/);
            await press(page, 'Start training');
            await see(page, /^Pooled test results$/, 420_000);
          });
          for (const hospital of [anna, riverside]) {
            await openDetails(hospital.page);
            await see(hospital.page, /^Pooled test results$/);
          }
        });
      });
      await withHospital(3, title, async (lakeside) => {
        await lakeside.api.vault.unlock({ passphrase });
        const validating = await joinStudy(
          'validate',
          lakeside,
          invitation('lakeside'),
          async () => await chooseMadeUpData(lakeside.page),
        );
        expect.soft(validating).toEqual({ clicks: 7, fields: 0 });
        await expect.poll(async () => (await office.api.office.list())[0]?.state).toBe('over');
        await openDetails(page);
        await see(page, /on \d+ rows from Lakeside/);
      });

      const reporting = await effortOf('report', page, async () => {
        await press(page, 'Report');
        const report = join(await saved(office, 'Export HTML', /^SIMULATED-report-/), 'SIMULATED-report.html');
        await see(page, /^Saved .*SIMULATED-report-/);
        expect.soft(await readFile(report, 'utf8')).toMatch(/from 3 hospitals[^]*documents from Lakeside[^]*TRIPOD/);
      });
      expect.soft(reporting).toEqual({ clicks: 2, fields: 0 });
      await expect(page.getByRole('textbox', { name: 'Ethics approval and consent' })).toHaveValue(/was approved by/);
      await press(page, 'Other reports');
      await page.getByRole('menuitem', { name: 'local results' }).click();
      await expect(page.getByRole('textbox', { name: 'Outcome definition' })).toHaveValue(/acute confusion|Confused/);
      await page.goBack();
      await page.goBack();
      const using = await effortOf('predictions of the study’s model', page, async () => {
        await predictRest(office);
      });
      expect.soft(using).toEqual({ clicks: 2, fields: 0 });
      await checkRest(office);
    });
  },
);
