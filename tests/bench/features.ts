// Times each task through the command line and the library, on a small and a large input, to find the worst gap. Times are wall seconds on
// one thread, from single runs. Run `npm run build:cli` first to time the bundle.
// Usage: node tests/bench/features.ts DATA_FOLDER [classification,spans,fields]

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { loadAdapter } from '../../api/index.js';

const tasks = {
  classification: { file: 'mts-dialog.jsonl', flags: '--label label' },
  spans: { file: 'ncbi-disease.jsonl', flags: '--label spans --epochs 1' },
  fields: { file: 'fields.jsonl', flags: '--label age,sex,weight_kg,heart_rate' },
};
const sizes = { training: 100, small: 10, large: 400 };

const [data = '', asked = Object.keys(tasks).join()] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'cloister-features-'));
const program = join(import.meta.dirname, '../../bin/cloister.js');

async function time(name: string, work: () => unknown): Promise<void> {
  const startedMs = performance.now();
  await work();
  process.stdout.write(`${name}: ${((performance.now() - startedMs) / 1000).toFixed(2)} s\n`);
}

const cloister = (words: string, ...more: readonly string[]): unknown =>
  execFileSync(process.execPath, [program, ...words.split(' '), '--threads', '1', ...more], {
    cwd: folder,
    stdio: 'pipe',
  });

async function timeTask(task: string, file: string, flags: string): Promise<void> {
  const lines = readFileSync(join(data, file), 'utf8').trimEnd().split('\n');
  const rowsOf = (size: keyof typeof sizes) =>
    size === 'training' ? lines.slice(0, sizes[size]) : lines.slice(-sizes[size]);
  const textsOf = (size: keyof typeof sizes) =>
    rowsOf(size).map((line) => z.object({ text: z.string() }).parse(JSON.parse(line)).text);
  const written = (size: keyof typeof sizes): string => {
    writeFileSync(join(folder, `${size}.jsonl`), rowsOf(size).join('\n'));
    return `--data ${size}.jsonl --text text`;
  };
  await time(`${task}, train`, () => cloister(`train --task ${task} ${written('training')} ${flags} --out ${task}`));
  const model = `--adapter ${task} --allow-unusable`;
  await time(`${task}, answer`, () => cloister(`answer ${model}`, textsOf('small')[0] ?? ''));
  for (const size of ['small', 'large'] as const) {
    const name = `${task}, ${sizes[size]} texts with ${textsOf(size).join('').length} characters`;
    await time(`${name}, predict`, () => cloister(`predict ${model} ${written(size)} --out ${task}-${size}.csv`));
    await time(`${name}, library`, async () => {
      const loaded = await loadAdapter(join(folder, task), { threads: 1, allowUnusable: true });
      await loaded.predict(textsOf(size));
      await loaded.close();
    });
  }
}

try {
  for (const [task, { file, flags }] of Object.entries(tasks))
    if (asked.includes(task)) await timeTask(task, file, flags);
} finally {
  rmSync(folder, { recursive: true });
}
