// Opens scenarios of the app in a page: the built renderer, the browser shell's own server, and the contract's double behind
// it. The clock of the page stands still, so that pictures repeat.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ConsoleMessage, Page } from '@playwright/test';
import { Downloads } from '../../src-main/browser-shell/downloads.ts';
import { startBrowserServer } from '../../src-main/browser-shell/server.ts';
import type { SettingsChange } from '../../src-main/contract/index.ts';
import type { AppServices } from '../../src-main/services/app-services.ts';
import { detailsOf } from '../e2e/result-details.ts';
import { appDouble, emptyState, pictureNowMs } from './screens/app-double.ts';
import type { Scenario } from './screens/app-scenarios.ts';

/** One server for scenarios that follow each other in a page, which then has the app's files and their compiled code already. */
export type Stage = AsyncDisposable & {
  /** Puts these services behind the server; gives an address that lets the page in. */
  readonly link: (services: AppServices) => string;
};

export async function openStage(): Promise<Stage> {
  const uploads = await mkdtemp(join(tmpdir(), 'cloister-uploads-'));
  const listeners = new Set<Parameters<AppServices['listen']>[0]>();
  let { services } = appDouble(emptyState());
  const server = await startBrowserServer({
    services: {
      ...services,
      dispatch: async (name, input) => await services.dispatch(name, input),
      listen: (listener) => {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
    },
    rendererFolder: join(import.meta.dirname, '../../dist/renderer'),
    uploads: { folder: uploads },
    downloads: new Downloads(join(uploads, 'outgoing')),
    port: 0,
  });
  return {
    link: (next) => {
      services = next;
      next.listen((name, payload) => {
        if (services === next) for (const listener of listeners) listener(name, payload);
      });
      return server.newLink();
    },
    [Symbol.asyncDispose]: async () => {
      await server.close();
      await rm(uploads, { recursive: true, force: true });
    },
  };
}

export type OpenedScenario = AsyncDisposable & {
  /** What the browser complained about in its console: a refused script or style, a missing file, an error. */
  readonly complaints: readonly string[];
  /** Changes settings as another window would. */
  readonly change: (settings: SettingsChange) => Promise<void>;
};

/** @param shared Where the page stays on one stage; else the scenario has one of its own. */
export async function openScenario(
  page: Page,
  { place, state, press }: Scenario,
  settings: SettingsChange = {},
  shared?: Stage,
): Promise<OpenedScenario> {
  const double = appDouble(state());
  // What is pressed is found by its English name.
  const { language = 'system' } = settings;
  const first = press === undefined ? language : 'system';
  await double.services.dispatch('settings.change', { theme: 'light', ...settings, language: first });
  const stage = shared ?? (await openStage());
  const complaints: string[] = [];
  const onConsole = (message: ConsoleMessage): void => {
    if (message.type() === 'error') complaints.push(message.text());
  };
  const onError = (error: Error): void => void complaints.push(error.message);
  page.on('console', onConsole).on('pageerror', onError);
  // A theme that is still fading in has colours of its own.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.clock.setFixedTime(pictureNowMs);
  await page.goto(stage.link(double.services));
  await page.evaluate((hash) => (window.location.hash = hash), place);
  await page.getByRole('main').waitFor();
  // Screens are loaded when they are first shown; until then there is a placeholder.
  await page.getByRole('heading', { level: 1 }).waitFor();
  if (press !== undefined) {
    const tab = page.getByRole('tab', { name: press });
    const target = page.getByRole('button', { name: press, exact: true }).or(tab).first();
    await target.or(detailsOf(page)).first().waitFor();
    if (!(await target.isVisible())) await detailsOf(page).click();
    await target.click();
    const chosenFilePage = page.getByRole('button', { name: 'Full import…' });
    const letter = page.getByRole('document', { name: 'Redacted text' });
    await page
      .getByRole('dialog')
      .or(page.getByRole('alertdialog'))
      .or(tab)
      .or(chosenFilePage)
      .or(letter)
      .or(page.getByRole('button', { name: 'Create study' }))
      .first()
      .waitFor();
    await double.services.dispatch('settings.change', { language });
    if (language !== 'system' && language !== 'en')
      await page.locator('html:not([lang="en"])').waitFor({ state: 'attached' });
  }
  await page.evaluate('document.fonts.ready');
  return {
    complaints,
    change: async (change) => {
      await double.services.dispatch('settings.change', change);
    },
    [Symbol.asyncDispose]: async () => {
      await page.goto('about:blank');
      page.off('console', onConsole).off('pageerror', onError);
      if (shared === undefined) await stage[Symbol.asyncDispose]();
    },
  };
}
