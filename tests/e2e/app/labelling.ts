// Letters without labels, by the words on the screens: import, label with keys, try.

import { passphrase } from '../../support/steward.ts';
import { hasDelirium } from '../../support/unlabelled-letters.ts';
import { expect as expectSoon, type RunningApp } from './app-fixture.ts';
import { untilState } from './tiny-runs.ts';

const expect = expectSoon.configure({ timeout: 60_000 });

const press = async ({ page }: RunningApp, name: string): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).click();

/**
 * From Home of a computer without stored data to the first letter: 13 clicks and 4 fields, the passphrase twice among them.
 * @param file Of `writeUnlabelledLetters`.
 */
export async function importToLabel(app: RunningApp, file: string): Promise<void> {
  const { page } = app;
  await app.pick(file, async () => await press(app, 'Use my own file…'));
  await press(app, 'Label letters…');
  await page.getByLabel('New passphrase').fill(passphrase);
  await page.getByLabel('Confirm passphrase').fill(passphrase);
  await press(app, 'Set passphrase');
  await press(app, 'Choose columns');
  await page.getByLabel('Question (optional)').fill('Did the patient have a delirium?');
  await press(app, 'Check for identifiers');
  const onward = page.getByRole('button', { name: 'Continue to approval' });
  await expect(onward).not.toHaveAttribute('aria-disabled', 'true');
  await onward.click();
  await page.getByText('Later', { exact: true }).click();
  await press(app, 'Continue to preview');
  await expect(page.getByText('Split by patient: each patient is in only one set.')).toBeVisible();
  await press(app, 'Continue to sign-off');
  await page.getByText('I know of no other information').click();
  await page.getByText('I am authorised to give this permission').click();
  await page.getByLabel('Your name (as signature)').fill('M. Okafor');
  await press(app, 'Sign and register');
  await press(app, 'Start labelling');
}

/** Reads so many letters, and presses 1 for a delirium and 2 for none. */
export async function labelByKeys({ page }: RunningApp, letters: number): Promise<void> {
  const counter = page.getByText(/^\d+ of \d+ labelled$/);
  const before = Number.parseInt((await counter.textContent()) ?? '', 10);
  for (let given = before + 1; given <= before + letters; given++) {
    const letter = await page.getByRole('document', { name: 'Redacted text' }).textContent();
    await page.keyboard.press(hasDelirium(letter ?? '') ? '1' : '2');
    await page.getByText(new RegExp(`^${given} of \\d+ labelled$`)).waitFor();
  }
}

/** One click. Returns the finished run, whose page offers "Create study…". */
export async function tryLabels(app: RunningApp): Promise<string> {
  await press(app, 'Start test run');
  await expect(app.page.getByText('Test run on your labels.')).toBeVisible();
  const id = (await app.api.runs.list())[0]?.id ?? '';
  await untilState(app, id, 'finished');
  return id;
}
