// A hospital that has joined one study of an office joins another, with a dataset that already has a permission.

import { expect } from '@playwright/test';
import { scenarioNamed, test } from './stage-fixture.ts';

test('a further study takes three clicks from its terms, one of which names the ethics approval', async ({
  page,
  show,
}) => {
  await using _opened = await show(scenarioNamed('study-invited-further'));
  await expect(page.getByText('Stated by the study office: Health; Non-commercial.')).toBeVisible();
  const join = page.getByRole('button', { name: 'Agree and join' });
  await page.getByText(/^I am authorised/).click();
  await expect(join).toHaveAttribute('aria-disabled', 'true');
  await page
    .getByRole('radiogroup', { name: 'Ethics approval that covers this study' })
    .getByText(/NREC/)
    .first()
    .click();
  await expect(join).not.toHaveAttribute('aria-disabled', 'true');
  await join.click();
  await expect(page.getByText(/^Agreed\./).first()).toBeVisible();
});
