// Runs under everything that happens to them: paused, stopped, continued, the enclave killed, the app closed and opened.
// Whatever happened, the adapter ends with the same bits as in a run that nothing happened to.

import { simulationChoiceSchema } from '../../../src-main/contract/index.ts';
import { enclavePid, expect, openDialog, test, withApp, type RunningApp } from './app-fixture.ts';
import { adapterDigest, addTinyModel, onlyFolder, tinyModel, untilRound, untilState } from './tiny-runs.ts';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const choice = simulationChoiceSchema.parse({
  model: tinyModel,
  adapter: 'lora',
  rank: 4,
  virtualTokens: 8,
  hospitals: 2,
  rounds: 6,
  seed: 5,
});

let reference: Promise<string> | null = null;

/** The digest that this choice ends with when nothing happens; the same in every data folder, so found once. */
function undisturbedDigest(app: RunningApp): Promise<string> {
  reference ??= finishedRun(app).then((id) => adapterDigest(app, id));
  return reference;
}

async function finishedRun(app: RunningApp): Promise<string> {
  const { id } = await app.api.runs.start(choice);
  await untilState(app, id, 'finished');
  return id;
}

test(
  'a run that is stopped and resumed in the window produces a bit-identical adapter',
  { tag: '@release' },
  async () => {
    await withApp(
      async (app) => {
        const digest = await undisturbedDigest(app);
        const { id } = await app.api.runs.start(choice);
        await untilRound(app, id, 1);
        const { page } = app;
        await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
        await page.getByRole('button', { name: /^Stop/ }).click();
        await openDialog(page).getByRole('button', { name: /^Stop/ }).click();
        await untilState(app, id, 'stopped');
        await expect(page.getByText(/Stopped by you/).first()).toBeVisible();
        await page.getByRole('button', { name: 'Resume' }).click();
        await untilState(app, id, 'finished');
        expect(await adapterDigest(app, id)).toBe(digest);
      },
      { prepare: addTinyModel },
    );
  },
);

test(
  'a run that is paused after a round resumes to the same result after an app restart',
  { tag: '@release' },
  async () => {
    await withApp(
      async (app) => {
        const digest = await undisturbedDigest(app);
        const { id } = await app.api.runs.start(choice);
        await untilRound(app, id, 1);
        await app.page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
        await app.page.getByRole('button', { name: /Pause after this round/ }).click();
        await untilState(app, id, 'paused');
        await app.relaunch();
        await untilState(app, id, 'paused', 'stopped', 'interrupted');
        await app.api.runs.resume({ id });
        await untilState(app, id, 'finished');
        expect(await adapterDigest(app, id)).toBe(digest);
      },
      { prepare: addTinyModel },
    );
  },
);

test('a run resumes to the same result after its enclave is killed', { tag: '@release' }, async () => {
  await withApp(
    async (app) => {
      const digest = await undisturbedDigest(app);
      const { id } = await app.api.runs.start(choice);
      await untilRound(app, id, 2);
      const before = await enclavePid(app);
      process.kill(before, 'SIGKILL');
      await untilState(app, id, 'finished');
      expect(await enclavePid(app)).not.toBe(before);
      expect((await app.api.enclave.status()).restarts).toBe(1);
      expect(await adapterDigest(app, id)).toBe(digest);
      const record = await app.api.runs.get({ id });
      expect(record.summary.isResumed).toBe(true);
      expect(record.points.filter(({ hospital, split }) => hospital === null && split === 'validation')).toHaveLength(
        choice.rounds + 1,
      );
    },
    { prepare: addTinyModel },
  );
});

test(
  'a shielded run is started from the form, and shows an active accelerator until it finishes',
  { tag: '@release' },
  async () => {
    await withApp(
      async (app) => {
        const { page } = app;
        await page.evaluate(() => (window.location.hash = '#/new-simulation'));
        await page.getByText('More options').click();
        await page.getByText('Shielded (method 1)', { exact: true }).click();
        await expect(page.getByText('Slower than training without an accelerator')).toBeVisible();
        // A list closes when the page moves under it, as it does while what shielding costs is being told: it is opened again then.
        await expect(async () => {
          await page.getByRole('button', { name: /Base model/ }).click({ timeout: 5000 });
          await page.getByRole('option', { name: tinyModel }).click({ timeout: 5000 });
        }).toPass();
        await page.getByRole('textbox', { name: 'Rounds' }).fill('1');
        await page.getByText('Local-only training at each hospital').click();
        await page.getByRole('button', { name: 'Start simulation' }).click();
        await expect.poll(async () => (await app.api.runs.list())[0]?.method).toBe('shielded');
        const id = (await app.api.runs.list())[0]?.id ?? '';
        await page.evaluate(() => (window.location.hash = '#/trust/computer'));
        await expect(page.getByText('The accelerator is computing the frozen layers')).toBeVisible();
        await untilState(app, id, 'finished');
        await expect(page.getByText('The accelerator is computing the frozen layers')).toHaveCount(0);
        expect(await adapterDigest(app, id)).toMatch(/^[0-9a-f]{64}$/);
      },
      { prepare: addTinyModel },
    );
  },
);

test('an adapter is exported and loaded again', { tag: '@release' }, async () => {
  const exports = await mkdtemp(join(tmpdir(), 'cloister-exports-'));
  try {
    await withApp(
      async (app) => {
        const { page } = app;
        const first = { id: await finishedRun(app) };
        await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), first.id);
        await page.getByRole('button', { name: /^Export model/ }).click();
        const press = (): Promise<void> =>
          page
            .getByRole('dialog')
            .getByRole('button', { name: /^Export/ })
            .click();
        const target = await app.saveTo(exports, press);
        await expect(page.getByText('The exported model was reloaded').first()).toBeVisible({ timeout: 60_000 });
        const folder = await onlyFolder(target);
        expect(folder).toMatch(/SIMULATED-/);
        expect(await readdir(folder)).toEqual(
          expect.arrayContaining(['adapter_config.json', 'adapter_model.safetensors', 'README.md']),
        );
        expect(await readFile(join(folder, 'README.md'), 'utf8')).toContain('SIMULATED');

        await page.getByRole('button', { name: /^Export model/ }).click();
        await page.getByRole('dialog').getByText('ONNX Runtime', { exact: true }).click();
        await app.saveTo(exports, press);
        await expect(page.getByText(/^Saved .*-onnx/).first()).toBeVisible({ timeout: 60_000 });
        expect(await readFile(`${folder}-onnx/README.md`, 'utf8')).toMatch(/SIMULATED[^]*measured during the run/);
      },
      { prepare: addTinyModel },
    );
  } finally {
    await rm(exports, { recursive: true, force: true });
  }
});
