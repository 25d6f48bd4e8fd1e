// What the app saves reaches the user: the browser downloads it, and Electron shows it in its folder.

import { readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { simulationChoiceSchema } from '../../../src-main/contract/index.ts';
import { expect, test, withApp, type RunningApp } from './app-fixture.ts';
import { addTinyModel, tinyModel, untilState } from './tiny-runs.ts';

/** Presses a button that saves, and returns the name of what the user receives, with its content if it is a download. */
async function received(app: RunningApp, press: () => Promise<void>): Promise<{ name: string; content?: Buffer }> {
  if (app.electron === null) {
    const [download] = await Promise.all([app.page.waitForEvent('download'), press()]);
    return { name: download.suggestedFilename(), content: await readFile(await download.path()) };
  }
  const shown = await app.electron.electron.evaluateHandle(({ shell }) => ({
    path: new Promise<string>((resolve) => (shell.showItemInFolder = resolve)),
  }));
  await app.pick(app.home, press);
  return { name: basename(await shown.evaluate(({ path }) => path)) };
}

test(
  'an exported adapter and a predictions file are downloaded, or shown in their folder',
  { tag: '@release' },
  async () => {
    await withApp(
      async (app) => {
        const { page, api } = app;
        const press = (name: string | RegExp) => () => page.getByRole('button', { name }).last().click();
        const choice = { model: tinyModel, hospitals: 2, rounds: 1, data: 'alike', local: false };
        const { id } = await api.runs.start(simulationChoiceSchema.parse(choice));
        await untilState(app, id, 'finished');

        await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);
        await press(/^Export model/)();
        const dialog = page.getByRole('dialog');
        const adapter = await received(app, () => dialog.getByRole('button', { name: /^Export/ }).click());
        expect(adapter.name).toMatch(app.electron === null ? /^SIMULATED-.*\.zip$/ : /^SIMULATED-/);
        if (app.electron === null) expect(adapter.content?.includes('/adapter_model.safetensors')).toBe(true);

        const file = join(app.home, 'new.csv');
        await writeFile(file, 'Patient ID,Letter\n1,Ultrasound showed no thrombosis.\n2,The wound has healed well.\n');
        await page.evaluate((run) => (window.location.hash = `#/try/${run}`), id);
        await app.pick(file, press('Choose file…'));
        const predictions = await received(app, press('Predict for new.csv'));
        expect(predictions.name).toBe('answers-new.csv');
        if (app.electron !== null) return;
        expect(predictions.content?.toString()).toContain('label');
        await expect.poll(() => readdir(join(app.home, 'exports', 'outgoing'))).toEqual([]);
        await expect(page.getByRole('button', { name: 'Download' })).toBeHidden();
      },
      { prepare: addTinyModel },
    );
  },
);
