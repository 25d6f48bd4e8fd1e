// A simulation on the hospital's own dataset runs the protocol of a study, as the demo does.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { simulationChoiceSchema } from '../../../src-main/contract/index.ts';
import { clinicAnswers, writeClinicLetters } from '../../support/clinic-table.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { prepareQuestions } from '../../support/predicted-questions.ts';
import { expect, test, withApp, type RunningApp } from './app-fixture.ts';
import { choose } from './permission-form.ts';
import { addTinyModel, tinyModel, untilRound, untilState, writeDecoder } from './tiny-runs.ts';

async function prepare(home: string): Promise<void> {
  await addTinyModel(home);
  const data = await openStewardData(home);
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  const [notes, letters] = [join(home, 'notes.csv'), join(home, 'letters.csv')];
  const rows = Array.from(
    { length: 120 },
    (_, at) => `p${at},On day ${at} the patient ${at % 2 ? 'had a high fever.,yes' : 'felt well.,no'}`,
  );
  await writeFile(notes, ['patient,text,fever', ...rows].join('\n'));
  const answers = questionAnswers({
    task: { task: 'classification', dataset: 'fever', title: 'Fever', noun: 'rows', description: '', licence: '' },
    fields: { columns: { patient: 'person', text: 'text', fever: 'answer' } },
  });
  await importFile(data, notes, answers);
  writeClinicLetters(letters);
  await importFile(data, letters, clinicAnswers);
  data.close();
}

const withDatasets = (work: (app: RunningApp) => Promise<void>) => async () => {
  await withApp(
    async (app) => {
      await app.api.vault.unlock({ passphrase });
      await work(app);
    },
    { prepare },
  );
};

test(
  'a simulation of one’s own dataset shows its protections, and is listed by its method and adapter',
  { tag: '@release' },
  withDatasets(async ({ page }) => {
    const press = async (name: string) => await page.getByRole('button', { name, exact: true }).first().click();
    await press('New simulation…');
    await choose(page, /Dataset/, 'Fever');
    for (const option of ['Shielded (method 1)', 'P-tuning v2']) await page.getByText(option, { exact: true }).click();
    await page.getByRole('textbox', { name: 'Rounds' }).fill('2');
    await page.getByRole('textbox', { name: 'Number of hospitals' }).fill('3');
    // The list closes if the page moves under it, as it does when the time estimate arrives.
    await expect(async () => {
      await page.getByRole('button', { name: /Base model/ }).click({ timeout: 5000 });
      await page.getByRole('option', { name: tinyModel }).click({ timeout: 5000 });
    }).toPass();
    await press('Start simulation');

    await expect(page.getByRole('button', { name: 'View result' })).toBeVisible({ timeout: 180_000 });
    const diagram = page.getByRole('region', { name: 'Hospitals and server' });
    await expect(page.getByText(/^Consent: /)).toBeVisible();
    await expect(diagram.getByText('Simulated permission')).toHaveCount(3);
    await expect(diagram.getByText('Simulated attestation')).toHaveCount(3);
    await expect(diagram.getByRole('meter', { name: 'Pad left' })).toHaveCount(3);
    await expect(page.getByRole('region', { name: 'Run status' })).toContainText(/model is the linear stage|was kept/);

    await page.evaluate(() => (window.location.hash = '#/data/fever/models'));
    await expect(page.getByRole('row', { name: /^Model 1/ })).toContainText(
      /Shielded \(method 1\) · P-tuning v2.*Scored: /,
    );
    await press('Use model 1');
    await expect(page.getByText('Model 1 is in use.')).toBeVisible();
    await page.getByRole('tab', { name: 'Models and studies' }).click();
    await page.getByRole('link', { name: 'Model 1' }).click();
    await expect(page.getByRole('button', { name: 'Try the model in use' })).toBeVisible();
  }),
);

const secure = { kind: 'federated', isMasked: true } as const;
const modes = {
  'secure aggregation': { method: secure },
  rounds: { method: { kind: 'federated', isMasked: false } },
  'split training': { method: { kind: 'split', cut: 1, spf: null }, adapter: 'prefix' },
  'shielded rounds': { method: { kind: 'shielded', isMasked: false } },
  'differential privacy': { method: secure, adapter: 'head', epsilon: 8 },
  'one example for each patient': { method: secure, patientLevel: true },
  'the linear extractor': { method: secure, dataset: 'letters', model: 'minilm-med', data: 'alike' },
} as const;

test(
  'the hospitals attest the server in every training mode',
  { tag: '@release' },
  withDatasets(async (app) => {
    test.setTimeout(600_000);
    const usual = { dataset: 'fever', study: pilotStudy.id, model: tinyModel, hospitals: 3, rounds: 2, local: false };
    for (const [name, mode] of Object.entries(modes)) {
      const choice = simulationChoiceSchema.parse({ ...usual, ...mode, usesProtocol: true });
      const { id } = await app.api.runs.start(choice);
      await untilState(app, id, 'finished', 'failed');
      const { summary, links } = await app.api.runs.get({ id });
      expect.soft(summary.failure, name).toBeNull();
      const pad = choice.dataset === 'letters' ? null : { totalBytes: expect.any(Number) };
      const link = { hasApproved: true, attestation: 'accepted', pad };
      expect.soft(links?.hospitals, name).toMatchObject([link, link, link]);
    }
  }),
);

for (const task of ['spans', 'multi-label', 'generation'] as const)
  test(`the hospitals attest the server and use pads for the task ${task}`, { tag: '@release' }, async () => {
    const prepareTask = async (home: string): Promise<void> => {
      await addTinyModel(home, task === 'generation' ? writeDecoder : undefined);
      await prepareQuestions(home, [task]);
    };
    await withApp(
      async (app) => {
        await app.api.vault.unlock({ passphrase });
        const choice = {
          dataset: task,
          study: pilotStudy.id,
          model: tinyModel,
          hospitals: 2,
          rounds: 2,
          data: 'alike',
        };
        const { id } = await app.api.runs.start(simulationChoiceSchema.parse({ ...choice, usesProtocol: true }));
        await untilState(app, id, 'finished', 'failed');
        const { summary, links } = await app.api.runs.get({ id });
        expect(summary.failure).toBeNull();
        const link = { hasApproved: true, attestation: 'accepted', pad: { totalBytes: expect.any(Number) } };
        expect(links?.hospitals).toMatchObject([link, link]);
      },
      { prepare: prepareTask },
    );
  });

test(
  'a withdrawal stops the simulation before its next round',
  { tag: '@release' },
  withDatasets(async (app) => {
    const choice = { dataset: 'fever', study: pilotStudy.id, model: tinyModel, hospitals: 2, rounds: 50, local: false };
    const { id } = await app.api.runs.start(simulationChoiceSchema.parse({ ...choice, usesProtocol: true }));
    await untilRound(app, id, 1);
    await app.page.evaluate(() => (window.location.hash = '#/withdraw'));
    await app.page.getByRole('textbox', { name: 'Patient ID' }).fill('p7');
    for (const name of ['Preview effect', 'Withdraw and issue certificate'])
      await app.page.getByRole('button', { name }).click();
    await untilState(app, id, 'failed', 'finished');
    expect((await app.api.runs.get({ id })).summary.failure).toMatchObject({ withdrawal: 'WC-0001' });
  }),
);
