// Runs a real study on sentences about adverse drug effects, lets each hospital predict its own rows, and has recompute_report.py check the
// office's report against those predictions. A case report stands for a patient, and each test set repeats ten training rows.
// Usage: node tests/bench/recomputed-study.ts DATA_FOLDER NEW_FOLDER PYTHON

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { groupBy } from '../../src-enclave/common/base/group-by.ts';
import { builtProgram } from '../support/built-programs.ts';
import { runRealStudy } from '../support/real-study.ts';

const [data = '', place = '', python = ''] = process.argv.slice(2);
const folder = resolve(place);
mkdirSync(folder);
const sentences = z
  .array(z.object({ pmid: z.string(), sentence: z.string(), adverse: z.string() }))
  .parse(parse(readFileSync(join(data, 'ade.csv')), { columns: true }));
const reports = [...groupBy(sentences, ({ pmid }) => pmid).values()];
const names = ['ash', 'birch', 'cedar'];

const hospitals = names.map((name) => {
  const train = reports.splice(0, 80).flat();
  const rows = [...train, ...reports.splice(0, 60).flat(), ...train.slice(0, 10)];
  writeFileSync(join(folder, `${name}.jsonl`), rows.map((row) => JSON.stringify(row)).join('\n'));
  writeFileSync(
    join(folder, `${name}.split.json`),
    JSON.stringify({ train: [...train.keys()], test: [...rows.keys()].slice(train.length) }),
  );
  return [
    name,
    `--data ${name}.jsonl --split ${name}.split.json --text sentence --label adverse --person pmid --show-own`.split(
      ' ',
    ),
  ] as const;
});
const study =
  '--task classification --labels no,yes --secure-aggregation --together steps --adapter head --results by-hospital --compare-alone';
await runRealStudy({ folder, study: study.split(' '), hospitals: Object.fromEntries(hospitals) });
for (const name of names) {
  const command = `predict --adapter ${name}/SIMULATED-adapter --data ${name}.jsonl --text sentence --out ${name}.csv`;
  execFileSync(process.execPath, [builtProgram('cloister'), ...command.split(' ')], { cwd: folder });
}
execFileSync(python, [join(import.meta.dirname, 'recompute_report.py'), folder], { stdio: 'inherit' });
