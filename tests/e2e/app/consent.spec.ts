// A second question's file says that a patient has refused. The wizard stops until the steward has withdrawn that patient.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { importFile, openStewardData, passphrase, questionAnswers } from '../../support/steward.ts';
import { expect, test, withApp } from './app-fixture.ts';

const rows = Array.from(
  { length: 20 },
  (_, at) => `p${at},The patient came with a cough and a pulse of ${50 + at}.,${at % 2},${at === 3 ? 'no' : 'yes'}`,
);

async function prepare(home: string): Promise<void> {
  const path = join(home, 'letters.csv');
  await writeFile(path, ['patient_id,text,label,consent', ...rows].join('\n'));
  const data = await openStewardData(home);
  for (const title of ['Cough', 'Fever']) {
    const answers = questionAnswers({
      task: {
        task: 'classification',
        dataset: title.toLowerCase(),
        title,
        noun: 'letters',
        description: '',
        licence: '',
      },
      fields: { columns: { patient_id: 'person', text: 'text', label: 'answer' }, notConsent: ['consent'] },
      permission: { when: 'later' },
    });
    await importFile(data, path, answers);
  }
  data.close();
}

test('a refusal stops the wizard, and the withdrawal reaches every question', async () => {
  await withApp(
    async ({ page, api, pick, home }) => {
      const press = async (name: string): Promise<void> => await page.getByRole('button', { name }).first().click();
      const open = async (hash: string) => await page.evaluate((to) => (window.location.hash = to), hash);
      await api.vault.unlock({ passphrase });
      await open('#/data');
      await press('Import dataset…');
      await pick(join(home, 'letters.csv'), async () => await press('Choose file…'));
      await press('Choose columns');
      await press('Check for identifiers');
      await expect(page.getByRole('alert').filter({ hasText: '“consent”' })).toContainText('Rows affected: 1.');
      const wizard = new URL(page.url()).hash;

      await open('#/withdraw/cough');
      await page.getByRole('textbox', { name: 'Patient ID' }).fill('P3');
      await press('Preview effect');
      await expect(page.getByText('Found in: Cough and Fever.')).toBeVisible();
      await press('Withdraw and issue certificate');
      await expect(page.getByText('Excluded from now on: 2 rows.')).toBeVisible();

      await open(wizard);
      await press('Check again');
      await expect(page.getByText('Their rows will not be used.')).toBeVisible();
    },
    { prepare },
  );
});
