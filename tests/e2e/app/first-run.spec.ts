// The first run, as a new user meets it: launch, one click, a live federation, one more click to its result. Real
// processes, the built-in model, the sample, no network.

import { access } from 'node:fs/promises';
import { join } from 'node:path';
import { sampleSimulation } from '../../../src-enclave/common/ipc/run-calls.ts';
import { expect, isElectron, openDialog, test, withApp, type RunningApp } from './app-fixture.ts';
import { addTinyModel, tinyModel } from './tiny-runs.ts';
import { openDetails } from '../result-details.ts';
import { wordsShown } from './effort.ts';
import { readEvents } from '../../../src-enclave/reports/read-events.ts';

/** Follows the demo from the welcome screen to its saved summary page, and returns the run's summary. */
async function followDemo(app: RunningApp) {
  const { page } = app;
  const start = page.getByRole('button', { name: 'Start simulation' });
  await expect(start).toBeFocused();
  await expect(page.getByText('synthetic letters').first()).toBeVisible();
  await start.click();
  await expect(page.getByText('Simulation.', { exact: false }).first()).toBeVisible();
  await expect(page).toHaveTitle(/SIMULATED/);
  await expect(page.getByText('Simulation, no network')).toBeVisible();
  await expect(page.getByText('Consent: 640 of 680 patients')).toBeVisible({ timeout: 60_000 });
  const diagram = page.getByRole('region', { name: 'Hospitals and server' });
  await expect(diagram.getByText('Simulated attestation')).toHaveCount(4, { timeout: 240_000 });
  await expect(diagram.getByText('Simulated permission')).toHaveCount(4);
  await expect(diagram.getByRole('meter', { name: 'Pad left' })).toHaveCount(4);
  await expect(page.getByRole('heading', { name: /^F1/ })).toBeVisible();
  await diagram.getByRole('button', { name: 'Tamper with the evidence…' }).click();
  await page.getByRole('menuitem', { name: 'Alter the signature' }).click();
  await expect(diagram.getByText('Evidence refused')).toHaveCount(4, { timeout: 60_000 });
  await expect(page.getByText('Its signature is invalid.')).toBeVisible();
  await page.getByRole('button', { name: 'Restore the evidence' }).click();
  const seeResult = page.getByRole('button', { name: 'View result' });
  await expect(seeResult).toBeVisible({ timeout: 720_000 });
  await expect(diagram).toContainText('the server sees only the total');
  await seeResult.click();
  await expect(page.getByText('Details', { exact: true })).toBeVisible();
  expect(await wordsShown(page)).toBeLessThanOrEqual(120);
  await openDetails(page);
  await expect(page.getByText('0 bytes').first()).toBeVisible();
  await page.getByRole('button', { name: 'Report', exact: true }).click();
  await page.getByRole('button', { name: 'Other reports' }).click();
  const save = async (): Promise<void> => await page.getByRole('menuitem', { name: 'One-page summary (HTML)' }).click();
  await app.saveTo(app.home, save);
  await expect(page.getByText(/SIMULATED-page-.*\.html/).first()).toBeVisible();
  const [summary] = await app.api.runs.list();
  expect(summary).toMatchObject({ state: 'finished', roundsDone: 3 });
  expect(summary?.dataset).toBe('sample-discharge-letters.csv');
  await access(join(app.home, 'runs', summary?.id ?? '', 'adapter', 'adapter_model.safetensors'));
  // The hospitals approve the terms before the model first reads their texts, for its evaluation before training.
  const events = await readEvents(join(app.home, 'runs', summary?.id ?? '', 'metrics.jsonl'));
  expect(events.find(({ kind }) => kind === 'links' || kind === 'evaluation')).toMatchObject({
    links: { hospitals: Array.from({ length: 4 }, () => ({ hasApproved: true, attestation: 'pending' })) },
  });
  return summary;
}

test('the demo runs from launch to a result, and its one-page summary is saved', { tag: '@release' }, async () => {
  test.setTimeout(900_000);
  await withApp(async (app) => {
    const summary = await followDemo(app);
    const record = await app.api.runs.get({ id: summary?.id ?? '' });
    expect(record.plan?.model.name).toBe('minilm-notes');
    const { federated, localOnly } = summary ?? {};
    expect(federated?.finding?.f1).toBeGreaterThan(localOnly?.finding?.f1 ?? 1);
  });
});

test('the demo runs from launch to a saved summary on a tiny model', async () => {
  test.skip(isElectron, 'Only the calls of the browser shell can be redirected.');
  const postData = { ...sampleSimulation, model: tinyModel, maxTokens: 16 };
  await withApp(
    async (app) => {
      await app.page.route('**/call/runs.startSample', (route) =>
        route.continue({ url: route.request().url().replace('startSample', 'start'), postData }),
      );
      const summary = await followDemo(app);
      expect((await app.api.runs.get({ id: summary?.id ?? '' })).plan?.model.name).toBe(tinyModel);
    },
    { prepare: addTinyModel },
  );
});

test('the demo is started and stopped with the keyboard alone', { tag: '@release' }, async () => {
  await withApp(async (app) => {
    const { page } = app;
    await expect(page.getByRole('button', { name: 'Start simulation' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: /Pause after this round/ })).toBeVisible();
    // Around the window: F6 goes from region to region, Tab reaches every control of the content.
    await page.keyboard.press('F6');
    await page.keyboard.press('F6');
    await page.keyboard.press('F6');
    const stop = page.getByRole('button', { name: /^Stop/ });
    await tabTo(page, stop);
    await page.keyboard.press('Enter');
    const confirm = openDialog(page).getByRole('button', { name: /^Stop/ });
    await expect(confirm).toBeVisible();
    await tabTo(page, confirm);
    await page.keyboard.press('Enter');
    await expect(page.getByText(/Stopped by you/).first()).toBeVisible();
    // The question goes when the call has been answered, which may be a moment later.
    await expect(openDialog(page)).toHaveCount(0);
    await page.keyboard.press(process.platform === 'darwin' ? 'Meta+4' : 'Control+4');
    await expect(page.getByRole('heading', { level: 1, name: 'Activity' })).toBeFocused();
  });
});

test('the demo says that nothing is sent or attested, and the page makes no external request', async () => {
  await withApp(async ({ page }) => {
    const outside: string[] = [];
    page.on('request', (request) => {
      // `URL.origin` is "null" for the desktop app's own scheme, so the prefix is built from its parts.
      const { protocol, host } = new URL(page.url());
      if (!request.url().startsWith(`${protocol}//${host}/`)) outside.push(request.url());
    });
    await page.getByRole('button', { name: 'Start simulation' }).click();
    await expect(page.getByText('Nothing sent', { exact: false })).toBeVisible();
    await expect(page.getByText('no real hardware is attested').first()).toBeVisible();
    expect(outside).toEqual([]);
  });
});

type Page = Parameters<Parameters<typeof withApp>[0]>[0]['page'];
type Target = ReturnType<Page['getByRole']>;

/** Presses Tab until the target has the focus; fails after a full turn. */
async function tabTo(page: Page, target: Target): Promise<void> {
  for (let presses = 0; presses < 80; presses++) {
    if (await target.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  await expect(target).toBeFocused();
}
