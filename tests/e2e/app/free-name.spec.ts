// Importing the same file again must not replace the question that it already has.

import { join } from 'node:path';
import { prepareQuestions } from '../../support/predicted-questions.ts';
import { passphrase } from '../../support/steward.ts';
import { expect, test, withApp } from './app-fixture.ts';

test(
  'the wizard proposes an unused dataset name when a file or a title is already in use',
  { tag: '@release' },
  async () => {
    await withApp(
      async (app) => {
        const { page, api } = app;
        const press = async (name: string) => await page.getByRole('button', { name, exact: true }).first().click();
        await api.vault.unlock({ passphrase });
        await expect(page.getByRole('link', { name: 'Iron (spans)' })).toBeVisible();
        await press('Import dataset…');
        await app.pick(join(app.home, 'spans.jsonl'), async () => await press('Choose file…'));
        await expect(page.getByLabel('Title')).toHaveValue('spans (2)');
        await page.getByLabel('Title').fill('Spans');
        await press('Choose columns');
        await expect
          .poll(async () => (await api.imports.list()).map(({ answers }) => answers.task?.dataset))
          .toContain('spans-2');
      },
      { prepare: async (home) => await prepareQuestions(home, ['spans']) },
    );
  },
);
