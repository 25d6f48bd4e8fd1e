// The app asks for a label's description once, and offers it again for the dataset's next run.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { expect, test, withApp } from './app-fixture.ts';
import { untilState } from './tiny-runs.ts';

async function prepare(home: string): Promise<void> {
  const data = await openStewardData(home);
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  const path = join(home, 'notes.csv');
  const rows = Array.from(
    { length: 60 },
    (_, row) => `p${row},${row % 2 ? 'Small' : 'No'} effusion of ${row} ml,${row % 2 ? 'yes' : 'no'}`,
  );
  await writeFile(path, ['patient,note,effusion', ...rows].join('\n'));
  const answers = questionAnswers({
    task: { task: 'classification', dataset: 'scans', title: 'Scans', noun: 'letter', description: '', licence: '' },
    fields: { columns: { patient: 'person', note: 'text', effusion: 'answer' } },
  });
  await importFile(data, path, answers);
  data.close();
}

test('a label description entered for one run is prefilled for the next', { tag: '@release' }, async () => {
  await withApp(
    async (app) => {
      const { page, api } = app;
      const openForm = () => page.evaluate(() => (window.location.hash = '#/new-simulation/scans'));
      const field = page.getByLabel('Description of the label “yes”');
      await api.vault.unlock({ passphrase });
      await openForm();
      await field.fill('pleural effusion');
      await page.getByRole('button', { name: 'Start training' }).first().click();
      await expect.poll(async () => (await api.runs.list()).length).toBe(1);
      await untilState(app, (await api.runs.list())[0]?.id ?? '', 'finished');
      await openForm();
      await expect(field).toHaveValue('pleural effusion');
    },
    { prepare },
  );
});
