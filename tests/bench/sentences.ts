// Tests models that were trained on the sample letters on 60 single sentences, which no model is trained on.
// Usage: node tests/bench/sentences.ts RUN_FOLDER...

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';

const file = join(import.meta.dirname, '../fixtures/texts/thrombosis-sentences.csv');
const rowsIn = (path: string) =>
  z.array(z.record(z.string(), z.string())).parse(parse(readFileSync(path), { columns: true, bom: true }));
const sentences = rowsIn(file);
const scratch = mkdtempSync(join(tmpdir(), 'cloister-sentences-'));

for (const [place, run] of process.argv.slice(2).entries()) {
  const out = join(scratch, `${place}.csv`);
  const words = ['predict', '--adapter', run, '--data', file, '--text', 'text', '--out', out, '--json'];
  execFileSync(process.execPath, [join(import.meta.dirname, '../../bin/cloister.js'), ...words]);
  const said = rowsIn(out);
  const wrong = sentences.filter(({ expected }, row) => said[row]?.['label'] !== expected).map(({ kind }) => kind);
  process.stdout.write(
    `${run}: ${sentences.length - wrong.length} of ${sentences.length} right; wrong: ${wrong.join(', ') || 'none'}\n`,
  );
}
rmSync(scratch, { recursive: true, force: true });
