// `node tests/bench/study-pages.ts` profiles the renderer during a real synchronous study on loopback. Each hospital has its own browser
// shell and an open page in Chromium; the first is also the study office and runs the server. It reports each page's longest tasks and the
// notifications that the page received. The target is that no task exceeds 100 ms. Run `npm run build` first.
//
// CPU time counts only the time in which the renderer's thread ran, so other programs distort it less than they distort wall time.

import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { z } from 'zod';
import { appContract, createClient } from '../../src-main/contract/index.ts';
import { chromiumLaunch } from '../e2e/chromium.ts';
import { startBrowserShell, type BrowserShell } from '../support/browser-shell.ts';
import { freePort } from '../support/free-port.ts';
import { studyForm } from '../support/study-form.ts';

const { values } = parseArgs({
  options: {
    hospitals: { type: 'string', default: '3' },
    adapter: { type: 'string', default: 'lora' },
    /** The measurement ends after this time if the study has not finished. */
    seconds: { type: 'string', default: '300' },
  },
});
const names = ['ash', 'birch', 'cedar', 'elm'].slice(0, Number(values.hospitals));
const say = (text: string): void => void process.stdout.write(`${text}\n`);

/** An event of Chromium's Trace Event Format. `dur` is wall time and `tdur` is the thread's CPU time, both in microseconds. */
const traceSchema = z.object({
  traceEvents: z.array(
    z.object({
      name: z.string(),
      pid: z.number(),
      tid: z.number(),
      ts: z.number(),
      dur: z.number().default(0),
      tdur: z.number().default(0),
    }),
  ),
});

/** Runs in the page. It records the name, size and arrival time of each notification. */
function recordNotifications(): void {
  const received: (readonly [string, number, number])[] = [];
  Object.assign(window, { received });
  window.EventSource = class extends EventSource {
    constructor(url: string | URL) {
      super(url);
      this.addEventListener('message', ({ data }: MessageEvent<string>) => {
        received.push([/"name":"([^"]+)"/.exec(data)?.[1] ?? '', data.length, performance.now()]);
      });
    }
  };
}
const receivedSchema = z.array(z.tuple([z.string(), z.number(), z.number()]));

const clientOf = (page: Page) =>
  createClient(appContract, {
    call: async (name, input) =>
      await page.evaluate(
        async ([call, body]): Promise<unknown> => {
          const headers = { 'content-type': 'application/json' };
          return await (await fetch(`/call/${call}`, { method: 'POST', headers, body })).json();
        },
        [name, JSON.stringify(input ?? null)] as const,
      ),
  });

const browser = await chromium.launch(chromiumLaunch);
const shells: BrowserShell[] = [];
try {
  const sites = [];
  for (const name of names) {
    const shell = await startBrowserShell();
    shells.push(shell);
    const page = await browser.newPage({ viewport: { width: 1280, height: 832 } });
    page.setDefaultTimeout(120_000);
    await page.addInitScript(recordNotifications);
    await page.goto(shell.url);
    sites.push({ name, page, home: shell.home, api: clientOf(page) });
  }
  const [office] = sites;
  if (office === undefined) throw new RangeError('--hospitals must be 2, 3 or 4');
  const { folderName } = await office.api.office.make(
    studyForm({
      labels: ['no', 'yes'].map((name) => ({ name, meaning: '' })),
      hospitals: names.join(','),
      adapter: values.adapter === 'head' ? 'head' : 'lora',
      // Short texts make the steps fast, which is the hardest case for the renderer.
      maxTokens: 16,
      secureAggregation: names.length > 2,
      server: `ws://127.0.0.1:${await freePort()}`,
    }),
  );
  for (const { name, page } of sites) {
    await page.evaluate(() => (window.location.hash = '#/studies'));
    const invitation = join(office.home, 'offices', folderName, 'send', `${name}.cloister-study`);
    await page.locator('input[accept=".cloister-study"]').setInputFiles(invitation);
    await page.getByRole('tab', { name: 'Progress' }).click();
  }

  await browser.startTracing(undefined, { categories: ['disabled-by-default-devtools.timeline', 'blink.user_timing'] });
  const startedMs = performance.now();
  for (const { name, page, api } of sites) {
    await page.evaluate((mark) => void performance.mark(mark), name);
    for (const { id, termsHash } of await api.studies.list())
      await api.studies.agree({ id, termsHash, data: null, padBook: null });
  }
  // The last hospital watches Home, and the others watch the study's page.
  await sites.at(-1)?.page.evaluate(() => (window.location.hash = '#/home'));
  let [study] = await office.api.studies.list();
  while (study?.state === 'running' && performance.now() - startedMs < Number(values.seconds) * 1000) {
    await wait(3000);
    [study] = await office.api.studies.list();
  }
  await wait(2000);
  const seconds = (performance.now() - startedMs) / 1000;
  const { traceEvents } = traceSchema.parse(JSON.parse((await browser.stopTracing()).toString()));
  const { round, step, steps } = study?.progress ?? {};
  say(`After ${seconds.toFixed(0)} s the study is ${study?.state}, in round ${round} at step ${step} of ${steps}.`);

  for (const { name, page } of sites) {
    const mark = traceEvents.find((event) => event.name === name);
    const tasks = traceEvents.filter((one) => one.name === 'RunTask' && one.pid === mark?.pid && one.tid === mark.tid);
    const longest = (time: 'dur' | 'tdur'): string =>
      tasks
        .toSorted((a, b) => b[time] - a[time])
        .slice(0, 3)
        .map((task) => `${(task[time] / 1000).toFixed(0)} ms (at ${((task.ts - (mark?.ts ?? 0)) / 1e6).toFixed(0)} s)`)
        .join(', ');
    const busySeconds = tasks.reduce((sum, { tdur }) => sum + tdur, 0) / 1e6;
    say(`${name}: ${tasks.length} tasks took ${busySeconds.toFixed(1)} s of CPU time.`);
    say(`  Longest in CPU time: ${longest('tdur')}`);
    say(`  Longest in wall time: ${longest('dur')}`);
    const received = receivedSchema.parse(await page.evaluate('window.received'));
    for (const kind of new Set(received.map(([first]) => first))) {
      const all = received.filter(([first]) => first === kind);
      const kilobytes = all.reduce((sum, [, size]) => sum + size, 0) / 1000;
      const arrivals = all.map(([, , atMs]) => Math.floor(atMs / 1000));
      const peak = Math.max(...arrivals.map((second, at) => arrivals.lastIndexOf(second) - at + 1));
      say(`  ${kind}: ${all.length} notifications, ${kilobytes.toFixed(0)} kB, at most ${peak} in one second`);
    }
  }
} finally {
  await browser.close();
  await Promise.all(shells.map(async (shell) => await shell.stop()));
}
