// `node tests/bench/plausibility.ts FOLDER` reads the public sets in that folder for every task that they support, as `train` does, and
// prints the findings of the plausibility check. It exits with code 1 if there are any, because these sets are read correctly.

import { join } from 'node:path';
import { readRows } from '../../src-enclave/data/rows/task-rows.ts';
import type { Task } from '../../src-enclave/common/schemas/tasks/index.ts';

type Use = readonly [file: string, task: Task, text: string, target: string, pair?: string];

const uses: readonly Use[] = [
  ['ade.csv', 'classification', 'sentence', 'adverse'],
  ['adverse-events.jsonl', 'generation', 'text', 'answer'],
  ...['asq-phi', 'meddocan', 'ncbi-disease'].map((name): Use => [`${name}.jsonl`, 'spans', 'text', 'spans']),
  ...['codiesp-en.jsonl', 'codiesp-es.jsonl'].flatMap((file): Use[] => [
    [file, 'multi-label', 'text', 'labels'],
    [file, 'classification', 'text', 'label'],
  ]),
  ['fields.jsonl', 'classification', 'text', 'sex'],
  ['fields.jsonl', 'generation', 'text', 'age'],
  ['medical_abstracts.csv', 'classification', 'medical_abstract', 'condition_label'],
  ['medical_abstracts.csv', 'pretraining', 'medical_abstract', 'medical_abstract'],
  ['medical_abstracts_labels.csv', 'classification', 'condition_name', 'condition_label'],
  ['medquad.jsonl', 'classification', 'question', 'qtype'],
  ['medquad.jsonl', 'generation', 'question', 'answer'],
  ['mts-dialog.jsonl', 'classification', 'text', 'label'],
  ['mts-dialog.jsonl', 'generation', 'text', 'answer'],
  ['pubmedqa.jsonl', 'context', 'question', 'decision', 'context'],
  ['pubmedqa.jsonl', 'generation', 'question', 'long_answer'],
  ...['rqe_train.csv', 'rqe_test.csv'].map((file): Use => [file, 'pair', 'chq', 'entails', 'faq']),
  ['symptoms.csv', 'classification', 'symptoms', 'condition'],
];

const folder = process.argv[2];
if (folder === undefined) throw new Error('Name the folder of the public sets.');
let alarms = 0;
for (const [file, task, first, outcome, second = null] of uses) {
  const options = { path: join(folder, file), task, seed: 0, maxCharacters: 0 };
  const { raws, notes } = await readRows(options, { first, second, outcome, person: null }, null, {});
  const found = notes.filter(({ args }) => 'evidence' in args).map(({ message }) => message);
  alarms += found.length;
  process.stdout.write(`${file}, ${task}, ${raws.length} rows: ${found.join(' ') || 'no finding'}\n`);
}
process.stdout.write(`${alarms} findings in ${uses.length} readings.\n`);
process.exitCode = alarms === 0 ? 0 : 1;
