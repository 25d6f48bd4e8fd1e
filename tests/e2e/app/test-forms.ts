// Moves past the forms of the test set, which get no suggestions.

import { expect, type RunningApp } from './app-fixture.ts';

/** Skips letters from the given position on, and returns the position of the first one that is not in the test set. */
export async function skipTestForms({ page }: RunningApp, from: number): Promise<number> {
  for (let position = from; ; position++) {
    await expect(page.getByText(`Letter ${position} of`)).toBeVisible();
    await expect(page.locator('.form-values')).toBeVisible();
    if (!(await page.getByText('This letter is in the test set').isVisible())) return position;
    await expect(page.locator('mark')).toHaveCount(0);
    await page.getByRole('button', { name: 'Skip', exact: true }).click();
  }
}
