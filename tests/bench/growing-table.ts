// Times `cloister dataset add` with 1,000 letters on a dataset of 50,000 beside `cloister import` of those letters alone, and the first
// page of that dataset's table with a prediction for every row. The letters are mixed from the sample's.
// Before that, a list of a million IDs is applied, first as those who opted out and then as those who may stay.
// The page is timed in the built app, from the click to the first painted row.
// Usage: node tests/bench/growing-table.ts [PAIRS]

import { cp } from 'node:fs/promises';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { rowsOf } from '../../src-enclave/data/registry/card-facts.ts';
import type { RowValue } from '../../src-enclave/data/import/build-content.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { loadSample } from '../../src-enclave/workflows/runs/run-data.ts';
import { openStewardData, questionAnswers, writePassphrase, passphrase } from '../support/steward.ts';
import { putRowValues } from '../../src-enclave/data/registry/row-values.ts';
import { withApp } from '../e2e/app/app-fixture.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-growing-'));
const env = { ...process.env, CLOISTER_HOME: join(folder, 'home'), CLOISTER_PASSPHRASE_FILE: writePassphrase(folder) };
const sample = (await loadSample('letters')).examples.train;
const random = createRandom(1, 'letters');

const patientId = (at: number): string => String(9_990_000_000 + at);

function write(name: string, from: number, count: number): void {
  // Lines of several letters are mixed, so that the letters are not copies of each other.
  const line = (at: number): string => {
    const note = Array.from(
      { length: 8 },
      (_, place) => sample[random.integer(sample.length)]?.first.split(/\n+/)[place],
    ).join('\n');
    return JSON.stringify({ note_id: `N${at}`, patient: patientId(at >> 1), note, label: at % 3 ? 'no' : 'yes' });
  };
  writeFileSync(
    join(folder, `${name}.jsonl`),
    Array.from({ length: count }, (_, at) => `${line(from + at)}\n`).join(''),
  );
  const answers = questionAnswers({
    task: { task: 'classification', dataset: name, title: name, noun: 'letter', description: '', licence: '' },
    fields: { columns: { patient: 'person', note: 'text', label: 'answer' }, recordId: 'note_id' },
    permission: { when: 'later' },
  });
  writeFileSync(join(folder, `${name}.json`), JSON.stringify(answers));
}

const reportPeak = `data:text/javascript,process.on('exit',()=>console.log(process.resourceUsage().maxRSS))`;

function measure(command: string) {
  const startMs = performance.now();
  const words = ['--import', reportPeak, join(import.meta.dirname, '../../bin/cloister.js'), ...command.split(' ')];
  const lines = execFileSync(process.execPath, words, { cwd: folder, env, encoding: 'utf8' }).trim().split('\n');
  return { seconds: (performance.now() - startMs) / 1000, peakMb: Number(lines.at(-1)) / 1024, said: lines[0] };
}

const seconds = (command: string): number => measure(command).seconds;

function applyList(command: string, patientAt: (line: number) => number): void {
  const ids = Array.from({ length: 1_000_000 }, (_, line) => patientId(patientAt(line)));
  writeFileSync(join(folder, 'list.txt'), ids.join('\n'));
  const cost = measure(`${command} --keys list.txt --yes`);
  print(`${command}: ${cost.seconds.toFixed(1)} s, ${cost.peakMb.toFixed(0)} MB. ${cost.said}`);
}

const print = (line: string): boolean => process.stdout.write(`${line}\n`);

try {
  write('large', 0, 50_000);
  print(
    `${cpus()[0]?.model}: importing 50,000 letters took ${seconds('import large.jsonl --answers large.json').toFixed(1)} s`,
  );
  for (let pair = 0; pair < Number(process.argv[2] ?? 3); pair++) {
    write(`month${pair}`, 50_000 + 1000 * pair, 1000);
    const [alone, added] = [
      seconds(`import month${pair}.jsonl --answers month${pair}.json`),
      seconds(`dataset add large month${pair}.jsonl`),
    ];
    print(`added ${added.toFixed(2)} s, alone ${alone.toFixed(2)} s, ratio ${(added / alone).toFixed(2)}`);
  }
  // Each list excludes one patient in twenty.
  applyList('consent opt-out --id-kind large-ids', (line) => 20 * line + 7);
  applyList('consent keep --dataset large', (line) => line + Math.floor(line / 19));
  const data = await openStewardData(env.CLOISTER_HOME);
  const { card } = data.datasets.version('large', null);
  const prediction = JSON.stringify([{ value: 'no', confidence: 0.97, isReliable: true }]);
  putRowValues(
    data.vault,
    'row_prediction',
    card,
    Array.from({ length: rowsOf(card) }, (_, row): RowValue => [row, prediction, null, null]),
  );
  data.close();
  for (let run = 0; run < 3; run++)
    await withApp(
      async ({ page, api }) => {
        await api.vault.unlock({ passphrase });
        const question = page.getByRole('link', { name: 'large', exact: true });
        await question.waitFor();
        const startMs = performance.now();
        await question.click();
        await page.waitForFunction(() => document.querySelector('tbody th, [role=rowheader]')?.textContent === 'N0');
        await page.evaluate(async () => await new Promise(requestAnimationFrame));
        print(`first page of ${rowsOf(card)} rows: ${((performance.now() - startMs) / 1000).toFixed(2)} s`);
      },
      { prepare: async (home) => await cp(env.CLOISTER_HOME, home, { recursive: true }) },
    );
} finally {
  rmSync(folder, { recursive: true });
}
