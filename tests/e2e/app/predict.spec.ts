// A trained model is put to use: a file of new cases is answered through a stop, a reload and a killed enclave.

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { simulationChoiceSchema } from '../../../src-main/contract/index.ts';
import { enclavePid, expect, test, withApp } from './app-fixture.ts';
import { addTinyModel, tinyModel, untilState } from './tiny-runs.ts';

const ids = Array.from({ length: 12_000 }, (_, row) => String(row).padStart(6, '0'));

let folder = '';
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cloister-predict-'));
});
test.afterAll(() => rm(folder, { recursive: true }));

test(
  'every row of a file gets a prediction despite a stop, a reload and a killed enclave',
  { tag: '@release' },
  async () => {
    const file = join(folder, 'new.csv');
    const rows = ids.map((id, row) => `${id},W${row % 4},Ultrasound on day ${row % 90} showed no thrombosis.`);
    await writeFile(file, ['Patient ID,Ward,Letter', ...rows].join('\n'));
    await withApp(
      async (app) => {
        const { page, api } = app;
        const press = async (name: string): Promise<void> => await page.getByRole('button', { name }).click();
        const done = async (): Promise<number> => (await api.models.prediction())?.progress?.done ?? 0;
        const choice = { model: tinyModel, hospitals: 2, rounds: 1, data: 'alike', local: false };
        const { id } = await api.runs.start(simulationChoiceSchema.parse(choice));
        await untilState(app, id, 'finished');
        await page.evaluate((run) => (window.location.hash = `#/try/${run}`), id);
        await app.pick(file, async () => await press('Choose file…'));
        await expect(page.getByRole('button', { name: /ID column/ })).toHaveText('Patient ID');
        await expect(page.getByText('Correct label column')).toHaveCount(0);

        const start = async (): Promise<void> => await press('Predict for new.csv');
        const target = app.saveTo(folder, start);
        await expect.poll(done, { intervals: [20] }).toBeGreaterThan(0);
        await press('Stop');
        await expect(page.getByText('The predictions for new.csv are incomplete.')).toBeVisible();
        const kept = await done();
        await page.reload();
        await press('Resume');
        await expect.poll(done, { intervals: [20] }).toBeGreaterThan(kept);
        process.kill(await enclavePid(app), 'SIGKILL');
        await press('Resume');

        await expect(page.getByText('Made predictions for 12,000 of 12,000 rows.')).toBeVisible({ timeout: 120_000 });
        const saved = join(await target, 'answers-new.csv');
        const lines = parse<Record<string, string>>(await readFile(saved), { bom: true, columns: true });
        expect(lines.map((line) => line['id'])).toEqual(ids);
      },
      { prepare: addTinyModel },
    );
  },
);
