// Measures how many forms `cloister predict` fills in a second with the linear extractor, including the start of the program.
// Usage: node tests/bench/forms-per-second.ts DATA_FOLDER [--letters 400]
// It trains on fields.jsonl (six fields), and predicts those of its notes whose length is nearest to 500 tokens.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { meanOf } from '../../src-enclave/common/base/sums.ts';
import { embeddedModels } from '../../src-enclave/ml/model/built-in.ts';
import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { generalModel } from '../../src-enclave/common/options/built-in-models.ts';
import { builtProgram } from '../support/built-programs.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { letters: { type: 'string', default: '400' } },
});
const lines = readFileSync(resolve(positionals[0] ?? '.', 'fields.jsonl'), 'utf8')
  .trim()
  .split('\n');
const checkpoint = openCheckpoint(embeddedModels()[generalModel]);
const nearest = lines
  .map((line) => z.object({ text: z.string() }).parse(JSON.parse(line)).text)
  .map((text) => ({ text, tokens: checkpoint.tokenizer().encode(text, { addSpecialTokens: false }).ids.length }))
  .toSorted((a, b) => Math.abs(a.tokens - 500) - Math.abs(b.tokens - 500))
  .slice(0, 100);
checkpoint.close();
const letters = Array.from({ length: Number(values.letters) }, (_, row) =>
  JSON.stringify({ text: `${nearest[row % nearest.length]?.text}\nLetter ${row}.` }),
);

const [folder, program] = [mkdtempSync(join(tmpdir(), 'cloister-forms-')), builtProgram('cloister')];
const run = (line: string): unknown =>
  execFileSync(process.execPath, [program, ...line.split(' '), '--text', 'text', '--threads', '2'], {
    cwd: folder,
    env: { ...process.env, CLOISTER_HOME: join(folder, 'store') },
  });
try {
  writeFileSync(join(folder, 'train.jsonl'), lines.slice(0, 300).join('\n'));
  writeFileSync(join(folder, 'new.jsonl'), letters.join('\n'));
  run(
    'train --task fields --keep-identifiers --data train.jsonl --label age,sex,weight_kg,creatinine_mg_dl,sodium_mmol_l,heart_rate --out run',
  );
  const start = performance.now();
  run('predict --adapter run --data new.jsonl --out forms.csv');
  const rate = (1000 * letters.length) / (performance.now() - start);
  const length = Math.round(meanOf(nearest.map(({ tokens }) => tokens)));
  process.stdout.write(
    `${rate.toFixed(1)} forms a second, for ${letters.length} letters of ${length} tokens on average\n`,
  );
} finally {
  rmSync(folder, { recursive: true, force: true });
}
