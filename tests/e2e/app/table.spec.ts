// The classification path and the form path end in one exported table, which has the corrected value and its record ID.

import { join } from 'node:path';
import { clinicAnswers, writeClinicLetters } from '../../support/clinic-table.ts';
import { importFile, openStewardData, passphrase, pilotApproval, pilotStudy } from '../../support/steward.ts';
import { expect, test, withApp } from './app-fixture.ts';
import { annotator, quickStart } from './quick-start.ts';
import { exportedTable } from './table.ts';
import { untilState } from './tiny-runs.ts';

test('a corrected label is exported with the record ID of the user’s file', async () => {
  await withApp(async (app) => {
    const { page, home } = app;
    writeClinicLetters(join(home, 'letters.csv'), 24, 0);
    await quickStart(app, join(home, 'letters.csv'), 'fever');
    await page.keyboard.press('1');
    await page.getByRole('button', { name: 'Open table' }).click();
    const row = page.getByRole('row').filter({ hasText: 'Labelled' });
    await expect(row).toContainText('LVEF was');
    const id = await row.getByRole('rowheader').textContent();
    await row.getByRole('button', { name: 'Open' }).click();
    for (const name of ['no', 'Finish']) await page.getByRole('button', { name, exact: true }).click();
    await expect(page.getByText('Corrected', { exact: true })).toBeVisible();
    await page.getByText('Needs review (23)').click();
    await expect(page.getByText('Rows: 23 of 24')).toBeVisible();
    const lines = await exportedTable(app);
    expect(lines.map((line) => line['note_id'])).toEqual(Array.from({ length: 24 }, (_, at) => `N-${at}`));
    expect(lines.filter(({ label }) => label !== '')).toMatchObject([
      { note_id: id, label: 'no', status: 'corrected', annotator },
    ]);
    expect(JSON.stringify(lines)).not.toContain('LVEF');
  });
});

async function prepare(home: string): Promise<void> {
  const data = await openStewardData(home);
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  writeClinicLetters(join(home, 'letters.csv'), 60, 50);
  await importFile(data, join(home, 'letters.csv'), clinicAnswers);
  data.close();
}

test('a form’s value that was corrected from 23 to 11 is exported as 11', async () => {
  await withApp(
    async (app) => {
      const { page, api } = app;
      await api.vault.unlock({ passphrase });
      const { id } = await api.trials.onLabels({ dataset: 'letters@1' });
      await untilState(app, id, 'finished');
      await page.evaluate(() => (window.location.hash = '#/data/letters/letters'));
      await page.getByRole('button', { name: 'Use model 1' }).click();
      await expect(page.getByText('so every prediction needs review')).toBeVisible();
      await page.getByText('Needs review (10)').click();
      const row = page.getByRole('row', { name: /^N-53 / });
      await expect(row).toContainText('Needs review');
      await expect(row).not.toContainText('lvef: 23');
      await row.getByRole('button', { name: 'Open' }).click();
      const field = page.getByRole('textbox', { name: /^lvef/ });
      await expect(page.getByRole('main')).toContainText('This letter is in the test set');
      await expect(field).toHaveValue('');
      await field.fill('11');
      await page.getByRole('button', { name: 'Save and next' }).click();
      await expect(page.getByRole('main')).toContainText('You have not filled in fever and side.');
      for (const name of ['Save as “not stated”', 'Finish']) await page.getByRole('button', { name }).click();
      await expect(page.getByText('Needs review (9)')).toBeVisible();
      // Outside the test set, the untouched fields keep their predictions.
      await page
        .getByRole('row', { name: /^N-50 / })
        .getByRole('button', { name: 'Open' })
        .click();
      await expect(field).toHaveValue('20');
      await field.fill('12');
      for (const name of ['Save and next', 'Finish']) await page.getByRole('button', { name }).click();
      await expect(page.getByText('Needs review (8)')).toBeVisible();
      const { 50: line, 53: testLine } = await exportedTable(app);
      expect(testLine).toMatchObject({ note_id: 'N-53', lvef: '11', 'lvef (prediction)': '23' });
      expect(line).toMatchObject({
        lvef: '12',
        fever: line?.['fever (prediction)'],
        side: line?.['side (prediction)'],
      });
      expect(line?.['side']).toMatch(/left|right/);
      expect((await exportedTable(app, 'REDCap')).at(-1)).toMatchObject({ note_id: 'N-53', lvef: '11' });
    },
    { prepare },
  );
});
