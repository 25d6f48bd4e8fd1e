// End-to-end tests on the built app. CLOISTER_E2E says in which shell: `browser` (the default; the system's Chromium
// through the browser shell, and the report) or `electron` (the runtime that ELECTRON_OVERRIDE_DIST_PATH names).
// No browser is downloaded. The app has one worker, because it trains on all cores; its pages alone, which need one core, are
// judged beside it.
// In Chromium, `.ci/release` runs the tests tagged `@release` and `.ci/run` runs all others. In Electron, `.ci/run` runs the
// tests tagged `@electron-smoke` and `.ci/release` runs the full suite.

import { defineConfig } from '@playwright/test';
import { chromiumLaunch } from './tests/e2e/chromium.ts';

const isElectron = process.env['CLOISTER_E2E'] === 'electron';

const electron = [{ name: 'electron', testMatch: ['app/*.spec.ts', 'electron/*.spec.ts'] }];
const browser = [
  {
    name: 'pages',
    testMatch: [
      'report.spec.ts',
      'browser/accessibility.spec.ts',
      'browser/results.spec.ts',
      'browser/sentences.spec.ts',
      'browser/tasks.spec.ts',
    ],
    fullyParallel: true,
  },
  {
    name: 'app',
    testMatch: ['app/*.spec.ts', 'browser/generate.spec.ts', 'browser/large-run.spec.ts'],
    workers: 1,
  },
];

export default defineConfig({
  testDir: 'tests/e2e',
  projects: isElectron ? electron : browser,
  outputDir: process.env['E2E_OUT'] ?? 'test-results',
  fullyParallel: false,
  workers: isElectron ? 1 : 2,
  timeout: 240_000,
  expect: { timeout: 30_000 },
  forbidOnly: process.env['CI'] !== undefined,
  reporter: [['list']],
  use: { launchOptions: chromiumLaunch, viewport: { width: 1280, height: 832 } },
});
