// A test run's model is used: two clicks lead from its result to a table of predictions, and it is kept once its permission is recorded.

import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { labelLetters, lettersConsent } from '../../support/partly-labelled.ts';
import { openStewardData, passphrase } from '../../support/steward.ts';
import { expect, test, withApp } from './app-fixture.ts';
import { exportedTable, predictTable } from './table.ts';
import { untilState } from './tiny-runs.ts';

async function prepare(home: string): Promise<void> {
  const data = await openStewardData(home);
  await labelLetters(data, join(home, 'letters.csv'), { rows: 100, labelled: 60 });
  data.close();
}

test('two clicks lead from a test run to predictions for the unlabelled letters', { tag: '@release' }, async () => {
  await withApp(
    async (app) => {
      const { page, api, home } = app;
      const press = async (name: string): Promise<void> => {
        await page.getByRole('button', { name, exact: true }).click();
      };
      const predicted = async (): Promise<Record<string, string>[]> => {
        await predictTable(app);
        // The test set is too small to show that any prediction is reliable.
        await expect(page.getByText('Needs review (40)')).toBeVisible();
        const all = await exportedTable(app);
        await page.goBack();
        return all.filter(({ status }) => status === 'needs review');
      };
      await api.vault.unlock({ passphrase });
      const { id } = await api.trials.onLabels({ dataset: 'letters@2' });
      await untilState(app, id, 'finished');
      await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), id);

      await press('Use this model');
      const lines = await predicted();
      // The file's first row has no text, and the next 60 are labelled.
      expect(lines.map(({ row }) => Number(row))).toEqual(Array.from({ length: 40 }, (_, at) => 62 + at));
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
      await expect(page.getByRole('button', { name: 'Export model…' })).toBeVisible();
      expect((await api.runs.get({ id })).summary.trial).toBeNull();

      const again = await predicted();
      expect(again.map(({ label }) => label)).toEqual(
        again.map(({ label, confidence }) =>
          (label === 'yes' ? Number(confidence) : 1 - Number(confidence)) >= 0.99 ? 'yes' : 'no',
        ),
      );
      expect(again.map(({ label }) => label)).not.toEqual(lines.map(({ label }) => label));
      expect(again[0]).not.toHaveProperty('permitted use');

      await mkdir(join(home, 'saved'), { recursive: true });
      await press('Export model…');
      const save = async () =>
        await page
          .getByRole('dialog')
          .getByRole('button', { name: /^Export/ })
          .click();
      await app.saveTo(join(home, 'saved'), save);
      await expect(page.getByText('The exported model was reloaded').first()).toBeVisible({ timeout: 60_000 });
      const decision = await readFile(join(home, 'saved', `minilm-notes-${id}`, 'decision.json'), 'utf8');
      expect(JSON.parse(decision)).toMatchObject({ finding: { threshold: 0.99 } });
      expect(JSON.stringify(await api.audit.entries({ before: null, most: 50 }))).toMatch(
        /trial\.kept[^]*predictions\.exported/,
      );
    },
    { prepare },
  );
});
