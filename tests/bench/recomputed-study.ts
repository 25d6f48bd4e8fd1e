// Runs a real study on sentences about adverse drug effects, lets each hospital predict its own rows, and has recompute_report.py check the
// office's report against those predictions. A case report stands for a patient, and each test set repeats ten training rows.
// Usage: node tests/bench/recomputed-study.ts DATA_FOLDER NEW_FOLDER PYTHON

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { decodeTensorFrame } from '../../src-enclave/common/wire/tensor-frame.ts';
import { wordLogits } from '../../src-enclave/ml/model/heads/word-head.ts';
import { wordSourcesOf } from '../../src-enclave/ml/model/heads/word-scopes.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';
import { evaluatorOf } from '../../src-enclave/ml/tasks/index.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import { unpackModel } from '../../src-enclave/ml/training/linear/published-model.ts';
import { builtProgram } from '../support/built-programs.ts';
import { runRealStudy } from '../support/real-study.ts';

const [data = '', place = '', python = ''] = process.argv.slice(2);
const folder = resolve(place);
mkdirSync(folder);
const sentences = z
  .array(z.object({ pmid: z.string(), sentence: z.string(), adverse: z.string() }))
  .parse(parse(readFileSync(join(data, 'ade.csv')), { columns: true }));
const reports = [...Map.groupBy(sentences, ({ pmid }) => pmid).values()];
const names = ['ash', 'birch', 'cedar'];

const rowsOf = new Map<string, typeof sentences>();
const hospitals = names.map((name) => {
  const train = reports.splice(0, 80).flat();
  const rows = [...train, ...reports.splice(0, 60).flat(), ...train.slice(0, 10)];
  rowsOf.set(name, rows);
  writeFileSync(join(folder, `${name}.jsonl`), rows.map((row) => JSON.stringify(row)).join('\n'));
  writeFileSync(
    join(folder, `${name}.split.json`),
    JSON.stringify({ train: [...train.keys()], test: [...rows.keys()].slice(train.length) }),
  );
  return [
    name,
    `--keep-identifiers --data ${name}.jsonl --split ${name}.split.json --text sentence --label adverse --person pmid --show-own`.split(
      ' ',
    ),
  ] as const;
});
const study =
  '--task classification --labels no,yes --secure-aggregation --together steps --adapter head --results by-hospital --compare-alone';
await runRealStudy({ folder, study: study.split(' '), hospitals: Object.fromEntries(hospitals) });

/** No command predicts with the study's baseline, so it is taken from the model that the server published. */
function predictWithBaseline(name: string): void {
  const row = new DatabaseSync(join(folder, 'state/study.sqlite')).prepare('select adapter from study').get();
  const { tensors } = decodeTensorFrame(z.object({ adapter: z.instanceof(Uint8Array) }).parse(row).adapter);
  const { words, decision } = expectDefined(unpackModel(expectDefined(tensors, 'model'), 2).baseline, 'baseline');
  const texts = expectDefined(rowsOf.get(name), 'rows').map(({ sentence }): EncodedText => ({
    ids: [],
    typeIds: [],
    target: classTarget(0),
    source: [sentence],
    hasStatements: true,
  }));
  const logits = texts.map((text) => wordLogits(words, expectDefined(wordSourcesOf(text), 'words')));
  const labels = ['no', 'yes'];
  const { said, probabilities } = evaluatorOf({ task: 'classification', labels }).judge(logits, texts, decision);
  const lines = probabilities.map(([, score], at) => `${labels[Number(said[at])]},${score}`);
  writeFileSync(join(folder, `${name}-baseline.csv`), ['label,p(yes)', ...lines].join('\n'));
}

const run = (command: string) =>
  execFileSync(process.execPath, [builtProgram('cloister'), ...command.split(' ')], { cwd: folder });
for (const [name, flags] of hospitals) {
  run(`train --task classification --labels no,yes --adapter head ${flags.slice(0, -1).join(' ')} --out ${name}-alone`);
  predictWithBaseline(name);
  for (const [model, adapter] of Object.entries({ model: `${name}/SIMULATED-adapter`, alone: `${name}-alone` }))
    run(`predict --adapter ${adapter} --data ${name}.jsonl --text sentence --out ${name}-${model}.csv`);
}
execFileSync(python, [join(import.meta.dirname, 'recompute_report.py'), folder], { stdio: 'inherit' });
