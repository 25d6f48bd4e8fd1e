// Times the table's calls to a real enclave process, and the review view in Chromium, on made-up letters that are all predicted and half
// labelled. The app must be built.
//
//   node tests/bench/label-list.ts [LETTERS]        (default: 50000)
//
// A small import provides the dataset card. The letters are then stored directly, because redacting them would take most of the time.

import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { parse } from 'csv-parse/sync';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { sha256Hex } from '../../src-enclave/common/base/digest.ts';
import { ContentWriter } from '../../src-enclave/data/import/build-content.ts';
import { noLabelFilter, type LabelFilter } from '../../src-enclave/common/schemas/datasets/label-review.ts';
import { GivenLabels } from '../../src-enclave/data/registry/given-labels.ts';
import { chromiumLaunch } from '../e2e/chromium.ts';
import { startBrowserShell } from '../support/browser-shell.ts';
import { startEnclaveProcess } from '../support/enclave-process.ts';
import { predictEach } from '../support/predicted-table.ts';
import { importFile, openStewardData, passphrase } from '../support/steward.ts';
import { labellingAnswers, writeUnlabelledLetters } from '../support/unlabelled-letters.ts';

const count = Number(process.argv[2] ?? 50_000);
const dataset = 'letters';
const home = await mkdtemp(join(tmpdir(), 'cloister-bench-'));

async function storeLetters(): Promise<void> {
  const sample = await readFile(assetPath('samples', 'sample-letters.csv'));
  const letters = parse<{ letter: string }>(sample, { columns: true });
  const data = await openStewardData(home);
  writeUnlabelledLetters(join(home, 'letters.csv'), 20);
  const small = await importFile(data, join(home, 'letters.csv'), labellingAnswers());
  const writer = await ContentWriter.create(data.vault.content, small.task);
  const rows = { train: 0, validation: 0, test: 0 };
  const { sealed } = await writer.whole(async () => {
    for (let row = 0; row < count; row++) {
      const part = row % 4 === 0 ? 'test' : 'train';
      const first = `${letters[row % letters.length]?.letter} Letter ${row}.`;
      const person = sha256Hex(String(row));
      await writer.add({ part, first, second: null, outcome: '', person, year: null, group: null, sourceRow: row + 1 });
      rows[part]++;
    }
    return { people: count, lengths: small.statistics.lengths };
  });
  const card = { ...small, version: 2, rows, contentSha256: sealed.sha256, contentBytes: sealed.bytes };
  data.datasets.register(card, 'ready');
  const labels = new GivenLabels(data.vault, card);
  data.vault.database.transaction(() => {
    for (let row = 0; row < count / 2; row++)
      labels.put({ row, state: 'given', labels: [row % 2], by: 'A', isProposed: false }, sha256Hex(String(row)), 0);
  });
  await predictEach(data, ({ length }) => {
    const probability = 0.5 + (length % 50) / 100;
    const passage = { field: 'first', start: 0, end: 80, textLength: length } as const;
    return { values: [{ value: 'yes', probability }], probabilities: [probability, 1 - probability], passage };
  });
  data.close();
  process.stdout.write(`${count} letters, ${Math.round(sealed.bytes / 1e6)} MB\n`);
}

async function timed(name: string, call: () => Promise<unknown>): Promise<void> {
  const startMs = performance.now();
  await call();
  process.stdout.write(`${name.padEnd(18)}${Math.round(performance.now() - startMs)} ms\n`);
}

/** Runs in the page. Returns the time from each press of Enter to the first frame with the next letter. */
async function acceptLetters(letters: number): Promise<number[]> {
  const text = () => document.querySelector('[role="document"]')?.textContent;
  const times: number[] = [];
  while (times.length < letters) {
    const before = text();
    const startMs = performance.now();
    document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    do await new Promise(requestAnimationFrame);
    while (text() === before);
    times.push(performance.now() - startMs);
  }
  return times;
}

async function timeReview(): Promise<void> {
  const shell = await startBrowserShell({ home });
  const browser = await chromium.launch(chromiumLaunch);
  try {
    const page = await browser.newPage();
    await page.goto(shell.url);
    await page.evaluate((hash) => (window.location.hash = hash), `#/data/${dataset}/review`);
    await page.getByLabel('Passphrase').fill(passphrase);
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: /Prediction/ }).click();
    await page.getByRole('option', { name: 'yes' }).click();
    await page.getByText('hide their predictions').waitFor();
    await page.getByRole('button', { name: /^Review these/ }).click();
    await timed('first letter', () => page.getByRole('document', { name: 'Redacted text' }).waitFor());
    const times = (await page.evaluate(acceptLetters, 100)).map(Math.round).toSorted((a, b) => a - b);
    process.stdout.write(
      `next letter       median ${times[50]} ms, 95th percentile ${times[95]} ms, longest ${times[99]} ms\n`,
    );
  } finally {
    await browser.close();
    await shell.stop();
  }
}

await storeLetters();
await timeReview();
const enclave = startEnclaveProcess(home);
try {
  const { vault, labels, datasets } = enclave.client;
  const page = (filter: Partial<LabelFilter>, number = 0) =>
    labels.page({ dataset, filter: { ...noLabelFilter, ...filter }, page: number });
  await vault.unlock({ passphrase });
  await timed('list datasets', () => datasets.list());
  await timed('open', () => Promise.all([labels.summary({ dataset }), labels.agreement({ dataset }), page({})]));
  await timed('page', () => page({}, 1000));
  await timed('filter', () => page({ label: 1, part: 'test' }));
  await timed('search', () => page({ search: 'pulmonary embolism' }));
  await timed('sort', () => page({ order: 'highest' }));
  await timed('show a text', () => labels.text({ dataset, row: count - 1 }));
  await timed('correct', async () => {
    await labels.decide({ dataset, row: 1, labels: [0], by: 'B', resolves: false });
    await Promise.all([
      labels.summary({ dataset }),
      labels.agreement({ dataset }),
      page({ search: 'pulmonary embolism' }),
    ]);
  });
  await timed('draw a sample', () => labels.drawSample({ dataset, by: 'C', rows: 100 }));
  for (const format of ['csv', 'xlsx'] as const)
    await timed(`export ${format}`, () =>
      labels.export({ dataset, format, language: 'en', includesText: false, folder: home }),
    );
} finally {
  enclave.child.kill('SIGKILL');
  await enclave.exit;
  await rm(home, { recursive: true, force: true });
}
