// `npm run pictures`: every screen and state of the app as PNG files, from the built renderer over the contract's double. To be looked
// at beside the design. Usage: npm run pictures [-- FOLDER [NAME…] [--theme dark] [--language de] [--zoom 2] [--height 720]]
// With --guides, it takes the pictures in the guides instead: npm run pictures:guides [-- NAME…]

import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { openScenario, openStage } from '../support/app-pages.ts';
import { scenarios } from '../support/screens/app-scenarios.ts';
import { chromiumLaunch } from './chromium.ts';
import { guidePictures, type Picture } from './guide-pictures.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    theme: { type: 'string', default: 'both' },
    language: { type: 'string', default: 'en' },
    zoom: { type: 'string', default: '1' },
    height: { type: 'string', default: '720' },
    guides: { type: 'boolean', default: false },
  },
});
const [folder = 'test-results/pictures', ...names] = positionals;
const language = values.language === 'de' ? 'de' : 'en';
const themes = (['light', 'dark'] as const).filter((theme) => values.theme === 'both' || values.theme === theme);
const zoom = Number(values.zoom);
const pictures: readonly Picture[] = values.guides ? guidePictures : scenarios;
const target = resolve(folder);
await mkdir(target, { recursive: true });
const browser = await chromium.launch(chromiumLaunch);
const page = await browser.newPage({ deviceScaleFactor: zoom });
try {
  await using stage = await openStage();
  for (const scenario of pictures) {
    if (names.length > 0 && !names.includes(scenario.name)) continue;
    const { height = Number(values.height), prepare, part } = scenario;
    await page.setViewportSize({ width: Math.round(1280 / zoom), height: Math.round(height / zoom) });
    for (const theme of themes) {
      await using _opened = await openScenario(page, scenario, { theme, language }, stage);
      await page.locator(`html[data-theme="${theme}"]`).waitFor();
      await prepare?.(page);
      // What appears after 300 ms belongs to the picture.
      await page.waitForTimeout(500);
      const marks = [theme === 'dark' ? '-dark' : '', language === 'de' ? '-de' : '', zoom === 1 ? '' : `-${zoom}x`];
      await (part?.(page) ?? page).screenshot({ path: join(target, `${scenario.name}${marks.join('')}.png`) });
    }
    process.stdout.write(`${scenario.name}\n`);
  }
} finally {
  await browser.close();
}
