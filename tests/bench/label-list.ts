// Times the label list's calls to a real enclave process, on made-up letters that are all labelled.
//
//   node tests/bench/label-list.ts [LETTERS]        (default: 50000)
//
// A small import provides the dataset card. The letters are then stored directly, because redacting them would take most of the time.

import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { sha256Hex } from '../../src-enclave/common/base/digest.ts';
import { ContentWriter } from '../../src-enclave/data/import/build-content.ts';
import { noLabelFilter, type LabelFilter } from '../../src-enclave/common/schemas/datasets/label-review.ts';
import { startEnclaveProcess } from '../support/enclave-process.ts';
import { labelAll } from '../support/labelled-letters.ts';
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
  await labelAll(data, card);
  data.close();
  process.stdout.write(`${count} letters, ${Math.round(sealed.bytes / 1e6)} MB\n`);
}

async function timed(name: string, call: () => Promise<unknown>): Promise<void> {
  const startMs = performance.now();
  await call();
  process.stdout.write(`${name.padEnd(18)}${Math.round(performance.now() - startMs)} ms\n`);
}

await storeLetters();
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
  await timed('show a text', () => labels.text({ dataset, row: count - 1 }));
  await timed('correct', async () => {
    await labels.decide({ dataset, row: count - 1, labels: [0], by: 'B', resolves: false });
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
