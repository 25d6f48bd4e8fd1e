// Counts how many of 100 hard sentences the default extractor gets right or marks for review. Each names the folder of tests/fixtures/forms
// whose letters train its extractor. The values are model-labelled; "review" means that only a mark is right. Do not develop against them.
// Usage: node tests/bench/hard-sentences.ts [PROGRAM]        (default: this checkout's bin/cloister.js)

import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';

const program = resolve(process.argv[2] ?? join(import.meta.dirname, '../../bin/cloister.js'));
const cases = join(import.meta.dirname, '../fixtures/forms');
const sentenceSchema = z.object({
  case: z.string(),
  field: z.string(),
  text: z.string(),
  value: z.union([z.string(), z.number(), z.null()]),
});
const sentences = readFileSync(join(cases, 'hard-sentences.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => sentenceSchema.parse(JSON.parse(line)));

using folder = mkdtempDisposableSync(join(tmpdir(), 'cloister-sentences-'));
const cloister = (line: string, ...more: readonly string[]) =>
  execFileSync(process.execPath, [program, ...line.split(' '), ...more, '--json'], {
    cwd: folder.path,
    env: { ...process.env, CLOISTER_HOME: join(folder.path, 'home') },
  });

const counts = {
  'right and unmarked': 0,
  'right and marked': 0,
  'wrong or unclear, and marked': 0,
  'wrong and unmarked': 0,
};
for (const [name, own] of Map.groupBy(sentences, (sentence) => sentence.case)) {
  const fields = [...new Set(own.map(({ field }) => field))].join();
  cloister(
    `train --task fields --text letter --label ${fields} --out ${name} --keep-identifiers --data`,
    join(cases, name, 'letters.csv'),
  );
  writeFileSync(join(folder.path, 'new.jsonl'), own.map(({ text }) => JSON.stringify({ text })).join('\n'));
  cloister(`predict --adapter ${name} --data new.jsonl --text text --out ${name}.csv`);
  const forms = z
    .array(z.record(z.string(), z.string()))
    .parse(parse(readFileSync(join(folder.path, `${name}.csv`)), { columns: true, bom: true }));
  for (const [at, { field, text, value }] of own.entries()) {
    const [cell, review] = [field, `${field} (review)`].map((column) => expectDefined(forms[at]?.[column], column));
    const isRight = typeof value === 'number' ? Number(cell) === value : cell === (value ?? '');
    if (isRight) counts[review ? 'right and marked' : 'right and unmarked']++;
    else counts[review ? 'wrong or unclear, and marked' : 'wrong and unmarked']++;
    if (!isRight && !review) process.stdout.write(`${text} ${field}: "${cell}" instead of "${value ?? ''}"\n`);
  }
}
for (const [outcome, count] of Object.entries(counts)) process.stdout.write(`${outcome}: ${count}\n`);
