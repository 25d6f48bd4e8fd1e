// A description ranks the letters on the labelling screen, against the real enclave and the built-in model.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeUnlabelledLetters } from '../../support/unlabelled-letters.ts';
import { expect, test, withApp } from './app-fixture.ts';
import { labelByKeys } from './labelling.ts';
import { quickStart } from './quick-start.ts';

let folder = '';
test.afterAll(async () => await rm(folder, { recursive: true }));

test(
  'a description of the finding ranks the letters and highlights the matching passage',
  { tag: '@release' },
  async () => {
    test.setTimeout(240_000);
    folder = await mkdtemp(join(tmpdir(), 'cloister-description-'));
    const file = join(folder, 'letters.csv');
    writeUnlabelledLetters(file, 120);
    await withApp(async (app) => {
      const { page } = app;
      const [soon, letter] = [
        expect.configure({ timeout: 60_000 }),
        page.getByRole('document', { name: 'Redacted text' }),
      ];
      await quickStart(app, file);
      await letter.waitFor();
      await page.getByLabel('What are you looking for?').fill('broken hip');
      await page.keyboard.press('Enter');
      await soon(letter.locator('mark')).toContainText('broken hip');
      await expect(page.getByText(/^Not measured The description finds [1-9]/)).toBeVisible();
      await soon(page.getByText('Still ranking')).toBeHidden();
      const match = page.getByRole('list', { name: 'Best matches' }).getByRole('button').last();
      const passage = (await match.locator('.passage').textContent()) ?? '';
      const before = (await letter.textContent()) ?? '';
      await match.click();
      // Several letters share a passage, and a key that is pressed before the chosen letter appears is dropped.
      await soon(letter).not.toHaveText(before);
      await soon(letter.locator('mark')).toHaveText(passage);
      await page.getByRole('button', { name: 'Ranked list…' }).click();
      const list = page.getByRole('dialog', { name: 'Ranked list' });
      await expect(list.getByRole('listitem')).toHaveCount(50);
      await expect(list.getByRole('listitem').first()).toContainText(/broken hip.*Affirmed/);
      await page.keyboard.press('Escape');
      await labelByKeys(app, 60);
      await soon(page.getByText(/too few positives or negatives .* in 15 texts/)).toBeVisible();
      await page.getByRole('button', { name: 'Learning curve…' }).click();
      await expect(page.getByRole('dialog', { name: 'Learning curve' })).toContainText('AUROC on 15 test texts');
    });
  },
);
