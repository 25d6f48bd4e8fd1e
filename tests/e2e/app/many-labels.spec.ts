import { expect, test, withApp } from './app-fixture.ts';

const codes = (count: number): string => Array.from({ length: count }, (_, at) => `C${at}\tFinding ${at}\n`).join('');

test('a study takes a pasted list of up to 2,000 labels', async () =>
  await withApp(async ({ page }) => {
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const fill = (label: string, text: string) => page.getByLabel(label, { exact: true }).fill(text);
    // `fill` would insert the lines one by one.
    const paste = (text: string) =>
      page.getByLabel('Labels', { exact: true }).evaluate((area: HTMLTextAreaElement, value) => {
        area.setRangeText(value, 0, area.value.length);
        area.dispatchEvent(new Event('input', { bubbles: true }));
      }, text);
    await page.evaluate(() => (window.location.hash = '#/new-study'));
    const typed = {
      Title: 'Codes',
      'Study office': 'Northfield',
      Purpose: 'To code letters.',
      'Training hospitals': 'ash\nbirch\ncedar',
    };
    for (const [label, text] of Object.entries(typed)) await fill(label, text);
    await press('Paste a list');
    await paste(codes(2001));
    await press('Review terms');
    await expect(page.getByRole('alert').getByText('A study can have at most 2,000 labels.')).toBeVisible();
    await paste(codes(2000));
    await press('Review terms');
    await expect(page.getByRole('button', { name: 'Create study' })).toBeVisible();
    await expect(page.getByText('Finding 1999').first()).toBeAttached();
  }));
