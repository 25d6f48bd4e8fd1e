// Models as a person adds them: from a file of their own, refused when it is damaged or could run code, from a hub that
// does not answer; and tried on a made-up case.

import { mkdtemp, open, rm, stat, writeFile, copyFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { simulationChoiceSchema } from '../../../src-main/contract/index.ts';
import { closedPort } from '../other-site.ts';
import { expect, test, withApp, type RunningApp } from './app-fixture.ts';
import { addTinyModel, tinyModel, untilState } from './tiny-runs.ts';
import { openDetails } from '../result-details.ts';

const smollm2 = process.env['CLOISTER_SMOLLM2'];

let folder = '';
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cloister-models-'));
});
test.afterAll(() => rm(folder, { recursive: true }));

async function addGguf(app: RunningApp, path: string): Promise<void> {
  const { page } = app;
  await page.evaluate(() => (window.location.hash = '#/add-model'));
  await page
    .getByText(/^GGUF file/)
    .first()
    .click();
  await app.pick(path, () => page.getByRole('button', { name: /^Choose/ }).click());
  await page.getByRole('button', { name: /^Add/ }).last().click();
}

test('SmolLM2 is added from its GGUF file', { tag: '@release' }, async () => {
  test.skip(smollm2 === undefined, 'needs SmolLM2 (CLOISTER_SMOLLM2)');
  await withApp(async (app) => {
    await addGguf(app, smollm2 ?? '');
    await expect
      .poll(async () => (await app.api.models.list()).map(({ name }) => name), { timeout: 120_000 })
      .toContain('SmolLM2-135M-Instruct.Q4_1');
    await app.page.evaluate(() => (window.location.hash = '#/settings'));
    await expect(app.page.getByText('SmolLM2-135M-Instruct.Q4_1').first()).toBeVisible();
  });
});

test('a corrupt file is refused with an error code, and no model is added', { tag: '@release' }, async () => {
  test.skip(smollm2 === undefined, 'needs SmolLM2 (CLOISTER_SMOLLM2)');
  const broken = join(folder, 'broken.gguf');
  await copyFile(smollm2 ?? '', broken);
  const { size } = await stat(broken);
  const file = await open(broken, 'r+');
  await file.truncate(Math.floor(size * 0.6));
  await file.close();
  await withApp(async (app) => {
    await addGguf(app, broken);
    await expect(app.page.getByText('CL-MOD-103').first()).toBeVisible({ timeout: 60_000 });
    expect((await app.api.models.list()).map(({ name }) => name)).toEqual([
      'minilm-med',
      'minilm-clinical',
      'minilm-notes',
    ]);
  });
});

test('a pickle file is refused', async () => {
  const pickle = join(folder, 'pytorch_model.gguf');
  await writeFile(pickle, Buffer.from('80049526000000000000008c05706f736978948c0673797374656d9493', 'hex'));
  await withApp(async (app) => {
    await addGguf(app, pickle);
    await expect(app.page.getByText('not a safetensors or GGUF model').first()).toBeVisible();
  });
});

test(
  'an unreachable hub is reported in Settings, and its host is listed on the Trust page',
  { tag: '@release' },
  async () => {
    await withApp(async (app) => {
      await app.api.settings.change({ hubMirror: `http://127.0.0.1:${await closedPort()}` });
      await app.api.models.addFromHub({ repo: 'example/encoder', revision: 'main', file: null, name: null });
      await expect.poll(async () => (await app.api.models.jobs())[0]?.failure?.code).toBe('hub-offline');
      await app.page.evaluate(() => (window.location.hash = '#/settings'));
      await expect(app.page.getByText('CL-HUB-101').first()).toBeVisible();
      await app.page.evaluate(() => (window.location.hash = '#/trust/left'));
      await expect(app.page.getByText('127.0.0.1').first()).toBeVisible();
    });
  },
);

test('a trained model classifies a typed text, and warns that it is unusually short', { tag: '@release' }, async () => {
  await withApp(
    async (app) => {
      const { page } = app;
      const { id } = await app.api.runs.start(
        simulationChoiceSchema.parse({
          model: tinyModel,
          adapter: 'lora',
          rank: 4,
          virtualTokens: 8,
          hospitals: 2,
          rounds: 1,
          data: 'alike',
          local: false,
          seed: 1,
        }),
      );
      await untilState(app, id, 'finished');
      await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
      await openDetails(page);
      await expect(page.getByRole('table', { name: 'Hospitals' })).not.toContainText('not measured');
      await page.evaluate((run) => (window.location.hash = `#/try/${run}`), id);
      await page.getByRole('textbox', { name: 'Discharge letter' }).fill('Ultrasound showed a deep vein thrombosis.');
      await page.getByRole('button', { name: 'Predict', exact: true }).click();
      await expect(page.getByText(/^The prediction is “/)).toBeVisible();
      await expect(page.getByText('%').first()).toBeVisible();
      // One sentence is unlike the letters on which the model was tested, so their results must not be quoted for it.
      await expect(page.getByText('This text is much shorter than the training texts.')).toBeVisible();
      await expect(page.getByRole('main')).not.toContainText('at least 90% confidence');
    },
    { prepare: addTinyModel },
  );
});
