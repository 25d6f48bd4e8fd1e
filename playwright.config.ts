// End-to-end tests on the built app. CLOISTER_E2E says in which shell: `browser` (the default; the system's Chromium
// through the browser shell, and the report) or `electron` (the runtime that ELECTRON_OVERRIDE_DIST_PATH names).
// No browser is downloaded. The app has one worker, because it trains on all cores; its pages alone, which need one core, are
// judged beside it.
// In Chromium, `.ci/release` runs the tests tagged `@release` and `.ci/run` runs all others. In Electron, `.ci/run` runs the
// tests tagged `@electron-smoke` and `.ci/release` runs the full suite.

import { join } from 'node:path';
import { defineConfig, type ReporterDescription } from '@playwright/test';
import { chromiumLaunch } from './tests/e2e/chromium.ts';

const isElectron = process.env['CLOISTER_E2E'] === 'electron';

// The app's processes compile its code once, not in each test. Electron's tests cannot write to the checkout.
if (!isElectron) process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, 'node_modules/.cache/compile');

const electron = [{ name: 'electron', testMatch: ['app/*.spec.ts', 'electron/*.spec.ts'] }];
const browser = [
  {
    name: 'pages',
    testMatch: [
      'report.spec.ts',
      'browser/accessibility.spec.ts',
      'browser/further-study.spec.ts',
      'browser/office.spec.ts',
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

const reporter: ReporterDescription[] = [['list']];
// Electron's tests run as a user who cannot write to the checkout.
if (!isElectron) reporter.push(['./tests/runner/playwright-reporter.ts']);
const jsonReport = process.env['CLOISTER_TEST_REPORT'];
if (jsonReport !== undefined) reporter.push(['json', { outputFile: jsonReport }]);

export default defineConfig({
  testDir: 'tests/e2e',
  // Node strips the product's types much faster than Playwright's Babel transforms them.
  build: { external: ['**/src-enclave/**', '**/src-main/**'] },
  projects: isElectron ? electron : browser,
  outputDir: process.env['E2E_OUT'] ?? 'test-results',
  fullyParallel: false,
  workers: isElectron ? 1 : 2,
  timeout: 240_000,
  expect: { timeout: 30_000 },
  forbidOnly: process.env['CI'] !== undefined,
  reporter,
  use: {
    launchOptions: chromiumLaunch,
    viewport: { width: 1280, height: 832 },
    // A trace of the calls and one last picture explain a failure, without the cost of filming every test.
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false },
    screenshot: 'only-on-failure',
  },
});
