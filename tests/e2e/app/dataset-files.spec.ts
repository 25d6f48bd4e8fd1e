// Adding a file with empty cells and a misfiled letter, removing it again, and erasing the dataset.

import { appendFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { noteOf } from '../../support/model-reader.ts';
import { expect, openDialog, test, withApp } from './app-fixture.ts';

const line = (at: number, codes: string, patient = at): string =>
  `n${at},p${patient},"${noteOf(`letter ${at}`)}",${codes}`;

async function write(home: string, name: string, lines: readonly string[]): Promise<string> {
  await writeFile(join(home, name), ['note_id,patient,text,codes', ...lines, ''].join('\n'));
  return join(home, name);
}

async function prepare(home: string): Promise<void> {
  const data = await openStewardData(home);
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  const answers = questionAnswers({
    task: { task: 'multi-label', dataset: 'letters', title: 'Findings', noun: 'letters', description: '', licence: '' },
    fields: { columns: { patient: 'person', text: 'text', codes: 'answer' }, recordId: 'note_id' },
  });
  const lines = Array.from({ length: 20 }, (_, at) => line(at, at % 2 ? 'gout' : 'fall;gout'));
  await importFile(data, await write(home, 'october.csv', lines), answers);
  data.close();
}

test('a file is added after the user resolves empty labels and a misfiled letter, and is removed after a preview', async () => {
  await withApp(
    async (app) => {
      const { page, api, home } = app;
      const button = (name: string) => page.getByRole('button', { name, exact: true }).first();
      await api.vault.unlock({ passphrase });
      await page.getByRole('link', { name: 'Findings' }).first().click();
      const file = await write(home, 'november.csv', [line(0, ''), line(1, 'gout', 2), line(20, 'fall')]);
      await app.pick(file, async () => await button('Add letters…').click());
      await expect(button('Add')).toBeDisabled();
      await page.getByText('An empty label cell means').click();
      await expect(openDialog(page)).not.toContainText('Rows whose label cells are empty');
      await page.getByText('The letters were misfiled').click();
      await expect(openDialog(page)).toContainText('Misfiled letters that move to another patient: 1.');
      await button('Add').click();
      await expect(openDialog(page)).toBeHidden();
      await expect
        .poll(async () => await readdir(home, { recursive: true }))
        .not.toContainEqual(expect.stringMatching(/uploads.*november/));
      await page.getByRole('tab').last().click();
      await button('Remove…').click();
      await expect(page.getByRole('alertdialog')).toContainText(/leave the dataset: 1\..*value back: 2\./);
      await button('Remove file').click();
      await expect(page.getByRole('row', { name: /november/ })).toContainText('Removed');

      // The addition is found in the audit log although more than a page of entries follows it.
      const log = openAuditLog(join(home, 'ledger'), Date.now);
      const shown = { action: 'rows.shown', role: 'steward', outcome: 'done' } as const;
      await log.use(
        async (chain) => await Promise.all(Array.from({ length: 250 }, async () => await chain.append(shown))),
      );
      await page.evaluate(() => (window.location.hash = '#/activity'));
      await page.getByRole('searchbox', { name: 'Filter entries' }).fill('changed rows');
      await expect(page.getByRole('row', { name: /File read for import/ })).toContainText('Data steward');

      await api.withdrawals.withdraw({ request: { scope: 'dataset', dataset: 'letters' }, hospital: 'Ash' });
      await page.evaluate(() => (window.location.hash = '#/home'));
      await expect(page.getByRole('button', { name: 'Restore a backup…' })).toBeVisible();
      await expect(page.getByRole('link', { name: 'Findings' })).toHaveCount(0);
    },
    { prepare },
  );
});

test('a letter is removed, a withdrawn patient’s letter is erased, and an old file drops no later letter unasked', async () => {
  await withApp(
    async (app) => {
      const { page, api, home } = app;
      const button = (name: string) => page.getByRole('button', { name, exact: true }).first();
      await api.vault.unlock({ passphrase });
      await page.getByRole('link', { name: 'Findings' }).first().click();
      const file = await write(home, 'november.csv', [line(20, 'fall')]);
      // The file ends in the middle of a row.
      await appendFile(file, 'n21,p2');
      await app.pick(file, async () => await button('Add letters…').click());
      await expect(openDialog(page)).toContainText('The file may have been misread.');
      await expect(button('Add')).toBeDisabled();
      await page.getByText('I have checked this').click();
      await button('Add').click();
      await expect(page.getByText(/november\.csv.*1 new/).first()).toBeVisible();
      await button('Open').click();
      await button('Remove letter…').click();
      await expect(page.getByRole('alertdialog')).toContainText('every version of “Findings”: 1.');
      await button('Remove and erase').click();
      await expect(page.getByText('certificate WC-0001 was issued').first()).toBeVisible();
      await expect(page.locator('.review-letter')).toContainText(noteOf('letter 1'));

      await api.withdrawals.withdraw({
        request: { scope: 'person', keys: ['p5'], dataset: null },
        hospital: 'Ash',
        confirmed: [],
      });
      await page.evaluate(() => (window.location.hash = '#/withdraw'));
      await page.getByLabel('Withdrawn patient', { exact: true }).fill('p5');
      await button('Erase letters…').click();
      await button('Erase').click();
      await expect(page.getByText('The erasure is complete.').first()).toBeVisible();

      await page.evaluate(() => (window.location.hash = '#/data/letters'));
      await button('More').click();
      await page.getByRole('menuitem', { name: 'Import new version…' }).click();
      await app.pick(join(home, 'october.csv'), async () => await button('Choose file…').click());
      for (const name of ['Check for identifiers', 'Continue to sign-off']) await button(name).click();
      await expect(page.getByText(/november\.csv\. Letters that it lacks: 1\./).first()).toBeVisible();
      await button('Continue without them').click();
      for (const statement of [/^I know of no other/, /^I am authorised to give/])
        await page.getByText(statement).click();
      await page.getByLabel('Your name (as signature)').fill('A. Steward');
      await button('Sign and register').click();
      await expect(page.getByText(/^Dataset Findings, version 3, is ready/)).toBeVisible();
    },
    { prepare },
  );
});
