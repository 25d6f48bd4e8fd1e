// The home page while the app starts, when it does not know yet whether the welcome page will replace it.

import { expect } from '@playwright/test';
import { scenarioNamed, test } from './stage-fixture.ts';

test('Home offers to choose a file only after the runs have been read', async ({ page, show }) => {
  const ownFile = page.getByRole('button', { name: 'Use my own file…' });
  await show(scenarioNamed('runs-loading'));
  await expect(page.getByRole('heading', { name: 'Home', level: 1 })).toBeVisible();
  await expect(ownFile).toHaveCount(0);
  await show({ ...scenarioNamed('run-finished'), place: '#/home' });
  await expect(ownFile).toBeVisible();
});
