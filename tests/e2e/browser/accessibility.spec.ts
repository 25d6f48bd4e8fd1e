// Every screen and state of the app, from the contract's test double: no violations that axe knows in either theme, nothing
// cut off with text 40 % longer at 1024 pixels, one column without loss at 200 % zoom, few words and one banner at most.

import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { scenarios } from '../../support/screens/app-scenarios.ts';
import { scenarioNamed, test } from './stage-fixture.ts';

/** How far the content sticks out of the window, in pixels: only what is inside it scrolls. */
async function overflow(page: Page): Promise<number> {
  return await page.evaluate(() => {
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
    return Math.max(scrollWidth - clientWidth, scrollHeight - clientHeight);
  });
}

/** The app has no frames, so the page can be judged where it is: a third of the time that a page of axe's own takes. */
const judge = (page: Page): AxeBuilder =>
  new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
const axe = (page: Page): ReturnType<AxeBuilder['analyze']> => judge(page).analyze();

/** Words of the page before any click, numbers included, and tinted boxes over its whole width that are no failure. */
async function atFirstSight(page: Page): Promise<{ readonly words: number; readonly banners: number }> {
  return await page.getByRole('main').evaluate((main: HTMLElement) => ({
    words: main.innerText.match(/\S*[\p{L}\d]\S*/gu)?.length ?? 0,
    banners: [...main.querySelectorAll(':is(.main-inner, .page) > :is(.banner, .note:not(.danger))')].filter(
      (box) => box.checkVisibility() && getComputedStyle(box).backgroundColor !== 'rgba(0, 0, 0, 0)',
    ).length,
  }));
}

const mostWords: Readonly<Record<string, number>> = {
  'run-finished': 260,
  'run-rare-finding': 340,
  'run-trained-here': 150,
  'new-simulation': 110,
  'new-training': 235,
};

/** What a theme can change. */
const colourRules = ['color-contrast', 'link-in-text-block'];

test('a shielded simulation is chosen and its cost measured by keyboard', async ({ page, show }) => {
  const scenario = scenarioNamed('new-simulation');
  await using opened = await show(scenario);
  await page.getByRole('radio', { name: /^Federated/ }).focus();
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('radio', { name: /^Shielded/ })).toBeChecked();
  await expect(page.getByText('Slower than training without an accelerator')).toBeVisible();
  await page.getByRole('button', { name: 'Measure slowdown' }).focus();
  await page.keyboard.press('Enter');
  await expect(page.getByText(/takes 2\.4 s instead of 0\.6 s, 4\.0 times as long/).first()).toBeVisible();
  expect((await axe(page)).violations).toEqual([]);
  await opened.change({ language: 'de' });
  await expect(page.getByRole('radio', { name: /^Abgeschirmt/ })).toBeChecked();
  await expect(page.getByText(/4,0-mal so lang/).first()).toBeVisible();
  expect(opened.complaints).toEqual([]);
});

test('a split simulation is chosen by keyboard, and warns that the text can be reconstructed', async ({
  page,
  show,
}) => {
  const scenario = scenarioNamed('new-simulation');
  await using opened = await show(scenario);
  await page.getByRole('radio', { name: /^Federated/ }).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('radio', { name: /^Split/ })).toBeChecked();
  await expect(page.getByText('from which the text can be reconstructed')).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(page.getByLabel('Layers computed by the hospitals')).toBeFocused();
  await page.keyboard.type('3');
  await page.keyboard.press('Tab');
  await page.keyboard.type('50');
  await page.keyboard.press('Tab');
  await expect(page.getByLabel('Share of base model weights to train')).toHaveValue('50%');
  expect((await axe(page)).violations).toEqual([]);
  await opened.change({ language: 'de' });
  await expect(page.getByRole('radio', { name: /^Split \(Methode 2\)/ })).toBeChecked();
  expect(opened.complaints).toEqual([]);
});

test('a model that stays on the server is queried by keyboard', async ({ page, show }) => {
  const scenario = scenarioNamed('study-ask');
  await using opened = await show(scenario);
  await page.getByLabel('First text').focus();
  await page.keyboard.type('Can I take aspirin with warfarin?');
  await page.keyboard.press('Tab');
  await page.keyboard.type('Does warfarin interact with aspirin?');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('row', { name: /^true\s*94\.0%/ })).toBeVisible();
  expect((await axe(page)).violations).toEqual([]);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('First text')).toHaveValue('');
  await expect(page.getByRole('table')).toHaveCount(0);
  expect(opened.complaints).toEqual([]);
});

/** `.ci/run` checks these screens. The others are tagged `@release`, because checking all of them takes several minutes. */
const coreScreens = new Set(['welcome', 'new-simulation', 'run-finished', 'study-terms', 'import-fields', 'settings']);

test.describe('every screen', () => {
  for (const scenario of scenarios) {
    const tag = coreScreens.has(scenario.name) ? [] : ['@release'];
    test(
      `passes axe, and does not overflow with longer texts or zoom: ${scenario.name}`,
      { tag },
      async ({ page, show }) => {
        await using opened = await show(scenario);
        const { words, banners } = await atFirstSight(page);
        expect(words, 'words').toBeLessThanOrEqual(mostWords[scenario.name] ?? Infinity);
        expect(banners, 'banners').toBeLessThanOrEqual(1);
        await page.locator('details').evaluateAll((all) => all.forEach((one) => one.setAttribute('open', '')));
        for (const theme of ['light', 'dark'] as const) {
          await opened.change({ theme });
          await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
          const { violations } = await (theme === 'light' ? axe(page) : judge(page).withRules(colourRules).analyze());
          expect(
            violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 120)).join(' | ')}`),
            theme,
          ).toEqual([]);
        }
        await page.setViewportSize({ width: 1024, height: 680 });
        await opened.change({ language: 'pseudo' });
        await expect(page.locator('html')).not.toHaveAttribute('lang', 'en');
        expect(await overflow(page), 'long words').toBeLessThanOrEqual(0);
        // 200 % zoom of a 1280 pixel window: the page has 640 of its own pixels.
        await page.setViewportSize({ width: 640, height: 416 });
        await opened.change({ language: 'en' });
        await expect(page.locator('html')).toHaveAttribute('lang', 'en');
        expect(await overflow(page), 'large text').toBeLessThanOrEqual(0);
        expect(opened.complaints).toEqual([]);
      },
    );
  }
});
