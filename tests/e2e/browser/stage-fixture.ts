// Scenarios share one page and one server, so the browser keeps the app's files and their compiled code. Each scenario still loads the app
// again, with a double of its own.

import { test as base, type Page } from '@playwright/test';
import type { SettingsChange } from '../../../src-main/contract/index.ts';
import { openScenario, openStage, type OpenedScenario, type Stage } from '../../support/app-pages.ts';
import { scenarios, type Scenario } from '../../support/screens/app-scenarios.ts';

export function scenarioNamed(wanted: string): Scenario {
  const scenario = scenarios.find(({ name }) => name === wanted);
  if (scenario === undefined) throw new RangeError(`There is no scenario ${wanted}.`);
  return scenario;
}

type TestFixtures = { readonly show: (scenario: Scenario, settings?: SettingsChange) => Promise<OpenedScenario> };
type WorkerFixtures = { readonly shared: { readonly page: Page; readonly stage: Stage } };

export const test = base.extend<TestFixtures, WorkerFixtures>({
  shared: [
    async ({ browser }, use) => {
      await using stage = await openStage();
      await using page = await browser.newPage();
      await use({ page, stage });
    },
    { scope: 'worker' },
  ],
  page: async ({ shared: { page }, viewport }, use) => {
    if (viewport) await page.setViewportSize(viewport);
    await use(page);
  },
  show: async ({ page, shared: { stage } }, use) => {
    await use((scenario, settings) => openScenario(page, scenario, settings, stage));
  },
});
