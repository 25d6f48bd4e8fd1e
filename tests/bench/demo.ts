// `node tests/bench/demo.ts [--runs N] [--electron]` times the app's demo against `npm run simulate` in turn, and compares their adapters.
// It needs the built app. The app is timed from the click to the result, with its window open, and the command from start to exit. Both use
// one data folder, whose hardware self-tests run beforehand. The command takes the app's arithmetic, which can differ in Electron.

import { execFile } from 'node:child_process';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { median } from '../../src-enclave/programs/bench/bench-report.ts';
import { probeGpu } from '../../src-enclave/workflows/host/probes.ts';
import { readRunPlan } from '../../src-enclave/workflows/runs/folder/run-folder.ts';
import { chromiumLaunch } from '../e2e/chromium.ts';
import { startBrowserShell } from '../support/browser-shell.ts';
import { adapterDigest } from '../support/cli-runs.ts';
import { launchElectronApp } from '../support/electron-app.ts';

const { values } = parseArgs({ options: { runs: { type: 'string', default: '3' }, electron: { type: 'boolean' } } });
const home = await mkdtemp(join(tmpdir(), 'cloister-bench-'));
const runs = join(home, 'runs');
const say = (text: string): void => void process.stdout.write(`${text}\n`);

async function secondsOf(work: Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await work;
  return (performance.now() - startedMs) / 1000;
}

async function demoIn(page: Page): Promise<number> {
  await page.getByRole('button', { name: 'Start simulation' }).click();
  // A selector by role would use noticeable processor time while it waits.
  return await secondsOf(
    page.locator('.status-line button', { hasText: 'View result' }).waitFor({ timeout: 1_800_000 }),
  );
}

async function app(): Promise<number> {
  await using opened = new AsyncDisposableStack();
  if (values.electron === true)
    return await demoIn(opened.adopt(await launchElectronApp({ home }), ({ quit }) => quit()).page);
  const shell = await startBrowserShell({ home });
  opened.defer(async () => void (await shell.stop()));
  const page = await opened.use(await chromium.launch(chromiumLaunch)).newPage();
  await page.goto(shell.url);
  return await demoIn(page);
}

let arithmetic = 'auto';

async function command(): Promise<number> {
  const args = [join(import.meta.dirname, '../../bin/cloister.js'), 'simulate', '--demo', '--out', join(runs, 'demo')];
  args.push('--arithmetic', arithmetic);
  return await secondsOf(promisify(execFile)(process.execPath, args, { env: { ...process.env, CLOISTER_HOME: home } }));
}

const times = { command: new Array<number>(), app: new Array<number>() };
const adapters = new Set<string>();
try {
  await probeGpu(join(home, 'models'), 1);
  for (let turn = 0; turn < Number(values.runs); turn++)
    for (const name of ['app', 'command'] as const) {
      const seconds = await { command, app }[name]();
      const folder = join(runs, ...(await readdir(runs)));
      arithmetic = (await readRunPlan(folder)).arithmetic ?? 'float32';
      times[name].push(seconds);
      adapters.add(adapterDigest(folder));
      say(`${name.padEnd(8)} ${seconds.toFixed(1)} s, ${arithmetic}, adapter ${adapterDigest(folder).slice(0, 16)}`);
      await rm(runs, { recursive: true });
    }
} finally {
  await rm(home, { recursive: true, force: true });
}
say(`The app takes ${(median(times.app) / median(times.command)).toFixed(2)} times the command's time (medians).`);
say(adapters.size === 1 ? 'All adapters are identical.' : 'The adapters differ.');
if (adapters.size !== 1) process.exitCode = 1;
