// A test run's model is used: two clicks lead from its result to a file of predictions, and it is kept once its permission is recorded.

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { labelLetters, lettersConsent } from '../../support/partly-labelled.ts';
import { openStewardData, passphrase } from '../../support/steward.ts';
import { expect, test, withApp } from './app-fixture.ts';
import { untilState } from './tiny-runs.ts';

async function prepare(home: string): Promise<void> {
  const data = await openStewardData(home);
  await labelLetters(data, join(home, 'letters.csv'), { rows: 100, labelled: 60 });
  data.close();
}

test('two clicks lead from a test run to the predictions for the rest', { tag: '@release' }, async () => {
  await withApp(
    async (app) => {
      const { page, api, home } = app;
      let clicks = 0;
      const press = async (name: string): Promise<void> => {
        clicks++;
        await page.getByRole('button', { name, exact: true }).click();
      };
      const exported = async (): Promise<readonly string[]> => await readdir(join(home, 'exports')).catch(() => []);
      const linesOf = async (name: string): Promise<Record<string, string>[]> => {
        await expect.poll(exported).toContain(name);
        return parse<Record<string, string>>(await readFile(join(home, 'exports', name)), { bom: true, columns: true });
      };
      await api.vault.unlock({ passphrase });
      const { id } = await api.trials.onLabels({ dataset: 'letters@2' });
      await untilState(app, id, 'finished');
      await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);

      const download = app.electron === null ? page.waitForEvent('download') : null;
      await press('Use this model');
      await press('Predict 40 unlabelled rows');
      const lines = await linesOf('predictions-letters.csv');
      if (download !== null) expect((await download).suggestedFilename()).toBe('predictions-letters.csv');
      expect(clicks).toBe(2);
      // The row number leads to the same letter in the user's file.
      const letters = parse<Record<string, string>>(await readFile(join(home, 'letters.csv')), { columns: true });
      expect(lines.map(({ row }) => Number(row))).toEqual(Array.from({ length: 40 }, (_, at) => 62 + at));
      for (const { row, passage } of lines) expect(letters[Number(row) - 1]?.['letter']).toBe(passage);
      expect(lines[0]?.['permitted use']).toMatch(/^Test run/);

      const field = page.getByRole('textbox', { name: 'Threshold' });
      await field.fill('99');
      await field.press('Enter');
      await expect(page.getByText('at a probability of 99.0% or more')).toBeVisible();
      await press('Save threshold');
      await expect(page.getByText('at the saved threshold of 99.0%')).toBeVisible();

      await press('Keep this model…');
      await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
      await expect(page.getByRole('dialog')).toHaveCount(0);
      await api.records.add({ record: lettersConsent });
      await press('Keep this model…');
      await expect(page.getByRole('button', { name: 'Export adapter…' })).toBeVisible();
      expect((await api.runs.get({ id })).summary.trial).toBeNull();

      await press('Predict 40 unlabelled rows');
      const again = await linesOf('predictions-letters-2.csv');
      expect(again.map(({ label }) => label)).toEqual(
        again.map((line) => (Number(line['p(yes)']) >= 0.99 ? 'yes' : 'no')),
      );
      expect(again.map(({ label }) => label)).not.toEqual(lines.map(({ label }) => label));
      expect(again[0]).not.toHaveProperty('permitted use');

      await press('Export adapter…');
      const save = async () =>
        await page
          .getByRole('dialog')
          .getByRole('button', { name: /^Export/ })
          .click();
      await app.saveTo(join(home, 'exports'), save);
      await expect(page.getByText('The exported adapter was reloaded').first()).toBeVisible({ timeout: 60_000 });
      const decision = await readFile(join(home, 'exports', `minilm-clinical-${id}`, 'decision.json'), 'utf8');
      expect(JSON.parse(decision)).toMatchObject({ finding: { threshold: 0.99 } });
      expect(JSON.stringify(await api.audit.entries({ before: null, most: 50 }))).toMatch(
        /trial\.kept[^]*predictions\.exported/,
      );
    },
    { prepare },
  );
});
