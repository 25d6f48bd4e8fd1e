// `node tests/bench/predict.ts 1000 100000 100x10`: peak memory and processor time of a whole `cloister predict` on one thread, for so
// many sample letters; `100x10` are 100 texts of ten letters each, `100x0.2` of a fifth of one. `--adapter DIR` answers; without it, one
// that is trained here on a tiny model with random weights, which shows all but the model's own cost. Files are made in a temporary
// folder and removed.

import { execFileSync } from 'node:child_process';
import { createWriteStream, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { parseArgs } from 'node:util';
import { parse } from 'csv-parse/sync';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

const { values, positionals } = parseArgs({ allowPositionals: true, options: { adapter: { type: 'string' } } });
const sample = assetPath('samples', 'sample-letters.csv');
const letters = parse<{ letter: string }>(readFileSync(sample), { columns: true }).map(({ letter }) => letter);
const folder = await mkdtemp(join(tmpdir(), 'cloister-bench-'));

const usage = `import { isMainThread } from 'node:worker_threads';
if (isMainThread) process.on('exit', () => {
  const { maxRSS, userCPUTime } = process.resourceUsage();
  console.log(Math.round(maxRSS * 1.024e-3) + ' MB, ' + (userCPUTime / 1e6).toFixed(1) + ' s');
});`;

/** What it took, in words. */
function cloister(words: readonly string[]): string {
  const main = join(import.meta.dirname, '../../src-enclave/programs/cli/main.ts');
  const all = ['--import', `data:text/javascript,${encodeURIComponent(usage)}`, main, ...words, '--threads', '1'];
  const printed = execFileSync(process.execPath, all, { encoding: 'utf8', maxBuffer: 1e8 });
  return printed.trim().split('\n').at(-1) ?? '';
}

function* lines(rows: number, times: number): Generator<string, void, void> {
  yield 'id,letter\n';
  for (let row = 0; row < rows; row++) {
    const count = Math.ceil(times);
    const text = Array.from({ length: count }, (_, part) => letters[(row * count + part) % letters.length]).join(
      '\n\n',
    );
    yield `${row},"Case ${row}. ${text.slice(0, (text.length * times) / count).replaceAll('"', '""')}"\n`;
  }
}

async function tinyAdapter(): Promise<string> {
  const [model, out] = [await writeTinyModel(join(folder, 'tiny')), join(folder, 'run')];
  const task = '--task classification --text letter --label thrombosis --epochs 1'.split(' ');
  cloister(['train', '--keep-identifiers', '--data', sample, ...task, '--model', model, '--out', out]);
  return out;
}

try {
  const adapter = values.adapter ?? (await tinyAdapter());
  const [data, out] = [join(folder, 'letters.csv'), join(folder, 'answers.csv')];
  for (const size of positionals) {
    const [rows = 0, times = 1] = size.split('x').map(Number);
    await pipeline(Readable.from(lines(rows, times)), createWriteStream(data));
    const columns = ['--text', 'letter', '--id', 'id', '--overwrite'];
    const took = cloister(['predict', '--adapter', adapter, '--data', data, '--out', out, ...columns]);
    process.stdout.write(`${size}: ${took}\n`);
  }
} finally {
  await rm(folder, { recursive: true, force: true });
}
