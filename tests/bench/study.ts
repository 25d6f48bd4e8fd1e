// npm run study: how the ways to train together compare, on public medical text sets: LoRA, LoRA with SPF and P-tuning v2, each
// with all data in one place, together in steps and in rounds, split, and each hospital alone. It can be stopped at any time; the same command goes on,
// also on another computer: what is known is in OUT/results.jsonl, a line for each run, and the table is written after every run.
// Usage: npm run study -- DATA_FOLDER [--out docs/study] [--seeds 1,2,3] [--tasks rqe,qtype,ade,symptoms,abstracts,pubmedqa,answers]
//        [--ways steps,rounds,split] [--partitions dirichlet:0.5,iid] [--methods lora,lora-spf,prefix] [--rounds 3] [--threads N] [--longest 300]
// Runs that took longer than --longest seconds with the first seed are left out with the others.
// The task answers is for a model that writes, named by --writer (SmolLM2-135M-Instruct.Q4_1.gguf); without one it is left out.
// In steps and in one place everything is as `cloister simulate` has it where nobody chooses.
// DATA_FOLDER holds rqe_train.csv, rqe_test.csv, medquad.jsonl, ade.csv, symptoms.csv, medical_abstracts.csv, pubmedqa.jsonl and splits.json.

import { spawn } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { runEventSchema, type RunEvent } from '../../src-enclave/protocol/results/run-events.ts';
import { readStudyResults, studyFacts, studyRows, type StudyResult } from './study-results.ts';
import { studyPage, studyTable } from './study-table.ts';
import { answersSplit } from './public-sets.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: 'string', default: 'docs/study' },
    seeds: { type: 'string', default: '1,2,3' },
    tasks: { type: 'string', default: 'rqe,qtype,ade,symptoms,abstracts,pubmedqa,answers' },
    ways: { type: 'string', default: 'steps,rounds,split' },
    partitions: { type: 'string', default: 'dirichlet:0.5,iid' },
    methods: { type: 'string', default: 'lora,lora-spf,prefix' },
    rounds: { type: 'string', default: '3' },
    threads: { type: 'string', default: '2' },
    longest: { type: 'string', default: '300' },
    writer: { type: 'string' },
  },
});
const [dataFolder] = positionals;
if (dataFolder === undefined) throw new Error('usage: npm run study -- DATA_FOLDER');
const list = (text: string): readonly string[] => text.split(',').filter((part) => part !== '');
const { out } = values;
const work = 'study';
mkdirSync(out, { recursive: true });
mkdirSync(join(work, 'runs'), { recursive: true });

type Task = {
  /** In splits.json. */
  readonly split: string;
  /** To train on and to test on, at most: so many that a run takes minutes on two cores. */
  readonly rows: number;
  readonly testRows: number;
  readonly flags: readonly string[];
};
const tasks: Readonly<Record<string, Task>> = {
  rqe: {
    split: 'rqe',
    rows: 400,
    testRows: 300,
    flags: '--data rqe_train.csv --task pair --text chq --pair faq --label entails'.split(' '),
  },
  qtype: {
    split: 'medquad_qtype',
    rows: 400,
    testRows: 300,
    flags: '--data medquad.jsonl --model minilm-med --task classification --text question --label qtype'.split(' '),
  },
  ade: {
    split: 'ade',
    rows: 400,
    testRows: 300,
    flags: '--data ade.csv --model minilm-med --task classification --text sentence --label adverse'.split(' '),
  },
  symptoms: {
    split: 'symptoms',
    rows: 400,
    testRows: 300,
    flags: '--data symptoms.csv --model minilm-med --task classification --text symptoms --label condition'.split(' '),
  },
  abstracts: {
    split: 'medical_abstracts',
    rows: 240,
    testRows: 300,
    flags:
      '--data medical_abstracts.csv --model minilm-med --task classification --text medical_abstract --label condition_label'.split(
        ' ',
      ),
  },
  pubmedqa: {
    split: 'pubmedqa',
    rows: 240,
    testRows: 300,
    flags: '--data pubmedqa.jsonl --task context --text question --pair context --label decision'.split(' '),
  },
  answers: {
    split: 'answers',
    rows: 64,
    testRows: 30,
    flags: [
      '--data',
      'medquad.jsonl',
      '--model',
      values.writer ?? '',
      ...'--task generation --text question --answer answer --max-tokens 96'.split(' '),
    ],
  },
};
const methods: Readonly<Record<string, readonly string[]>> = {
  lora: [],
  'lora-spf': ['--spf', '0.5', '--spf-ranking', 'joint'],
  prefix: ['--adapter', 'prefix'],
};

const rowNumbers = z.array(z.int());
const splitSchema = z.object({
  train: rowNumbers,
  val: rowNumbers,
  test: rowNumbers,
  labels: z.array(z.string()).optional(),
  hospitals: z.record(z.string(), z.array(rowNumbers)).optional(),
});
const jsonOf = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));
const splits = {
  ...z.record(z.string(), z.unknown()).parse(jsonOf(join(dataFolder, 'splits.json'))),
  answers: answersSplit(dataFolder),
};
/** In rounds, a hospital with a hundred rows or fewer needs small batches to take enough steps. */
const batchInRounds = '4';
const validationRows = 16;

/** As many rows, evenly taken from all. */
function thinned(all: readonly number[], most: number): readonly number[] {
  const step = Math.max(1, all.length / most);
  return all.filter((_, index) => Math.floor(index / step) !== Math.floor((index - 1) / step));
}

/** The split of a task as a file of our format. */
function splitFile({ split, rows: mostRows, testRows }: Task): string {
  const { hospitals = {}, train, val, test, labels } = splitSchema.parse(new Map(Object.entries(splits)).get(split));
  const kept = thinned(train, mostRows);
  const parts = Object.entries(hospitals).map(([name, shares]) => [
    name.replace('_', ':'),
    shares.map((rows) => rows.filter((row) => kept.includes(row))),
  ]);
  const file = join(work, `${split}.split.json`);
  writeFileSync(
    file,
    JSON.stringify({
      ...(labels === undefined ? {} : { labels }),
      train: kept,
      val: thinned(val, validationRows),
      test: thinned(test, testRows),
      hospitals: Object.fromEntries(parts),
    }),
  );
  return file;
}

const resultsFile = join(out, 'results.jsonl');
const known = new Map(
  (existsSync(resultsFile) ? readStudyResults(resultsFile) : []).map((result) => [result.name, result]),
);

async function cloister(args: readonly string[]): Promise<number | null> {
  const main = join(import.meta.dirname, 'cloister-here.ts');
  const child = spawn(process.execPath, [main, ...args], { stdio: ['ignore', 'ignore', 'inherit'] });
  return await new Promise((resolve) => child.on('close', resolve));
}

function eventsOf(folder: string): readonly RunEvent[] {
  const lines = readFileSync(join(folder, 'metrics.jsonl'), 'utf8').trimEnd().split('\n');
  return lines.map((line) => runEventSchema.parse(JSON.parse(line)));
}

/** Does a run, or goes on with it where it was interrupted, unless its result is known. */
async function run(name: string, args: readonly string[]): Promise<void> {
  if (known.has(name)) return;
  const folder = join(work, 'runs', name.replaceAll(/[ :]/g, '-'));
  const since = performance.now();
  const isContinued = existsSync(folder) && (await cloister(['simulate', '--out', folder, '--resume'])) === 0;
  if (!isContinued) {
    rmSync(folder, { recursive: true, force: true });
    const code = await cloister(['simulate', ...args, '--out', folder]);
    if (code !== 0) throw new Error(`${name} ended with exit code ${code}; start the same command to go on`);
  }
  const events = eventsOf(folder);
  const last = events.at(-1);
  if (last?.kind !== 'result') throw new Error(`${name} left no result`);
  const result: StudyResult = {
    name,
    ...(last.centralised ? { centralised: last.centralised } : {}),
    ...(last.federated ? { federated: last.federated } : {}),
    ...(last.localOnly ? { localOnly: last.localOnly } : {}),
    bytesUp: events.reduce((sum, event) => sum + (event.kind === 'contribution' ? event.bytesUp : 0), 0),
    seconds: Math.round((performance.now() - since) / 1000),
    machine: `${cpus()[0]?.model.trim() ?? 'unknown processor'}, ${cpus().length} cores`,
    date: new Date().toISOString().slice(0, 10),
  };
  known.set(name, result);
  appendFileSync(resultsFile, `${JSON.stringify(result)}\n`);
  process.stdout.write(`${name}: ${result.seconds} s\n`);
  write();
}

const [seeds, partitions, ways] = [list(values.seeds), list(values.partitions), list(values.ways)];
/** Answers that are written have no labels that hospitals could differ in. */
const partitionsOf = (task: string): readonly string[] => (task === 'answers' ? ['iid'] : partitions);
const rows = list(values.tasks)
  .filter((task) => task !== 'answers' || values.writer !== undefined)
  .flatMap((task) =>
    partitionsOf(task).flatMap((partition) => list(values.methods).map((method) => ({ task, partition, method }))),
  );
type Row = (typeof rows)[number];
const nameOf = ({ task, partition, method }: Row, seed: string): string => `${task} ${partition} ${method} ${seed}`;
const splitNameOf = (row: Row, seed: string): string => `${nameOf(row, seed)} split`;
const stepsNameOf = (row: Row, seed: string): string => `${nameOf(row, seed)} steps`;

function write(): void {
  const results = [...known.values()];
  const [found, facts] = [studyRows(results), studyFacts(results)];
  writeFileSync(join(out, 'table.md'), studyTable(found, facts));
  writeFileSync(join(out, 'table.html'), studyPage(found, facts));
}

function isWorthwhile(name: typeof nameOf, row: Row, seed: string): boolean {
  const [first = seed] = seeds;
  return seed === first || (known.get(name(row, first))?.seconds ?? 0) <= Number(values.longest);
}

// Of what is known already, also from elsewhere.
write();
for (const seed of seeds) {
  for (const row of rows) {
    const [task, method] = [tasks[row.task], methods[row.method]];
    if (task === undefined) throw new Error(`--tasks knows ${Object.keys(tasks).join(', ')}`);
    if (method === undefined) throw new Error(`--methods knows ${Object.keys(methods).join(', ')}`);
    const data = task.flags.map((flag) => (/^\w+\.(csv|jsonl)$/.test(flag) ? join(dataFolder, flag) : flag));
    const common = [...data, '--split', splitFile(task), '--seed', seed, '--threads', values.threads];
    const flags = [...common, '--partition', row.partition, ...method];
    const inRounds = [...flags, '--batch', batchInRounds, '--rounds', values.rounds];
    const isFirst = row.partition === partitionsOf(row.task)[0];
    const inSteps = [...flags, '--together', 'steps', '--no-local', ...(isFirst ? ['--compare'] : [])];
    if (ways.includes('steps') && isWorthwhile(stepsNameOf, row, seed)) await run(stepsNameOf(row, seed), inSteps);
    if (ways.includes('rounds') && isWorthwhile(nameOf, row, seed)) await run(nameOf(row, seed), inRounds);
    if (ways.includes('split') && isWorthwhile(splitNameOf, row, seed))
      await run(splitNameOf(row, seed), [...inRounds, '--method', 'split', '--no-local']);
  }
}
write();
process.stdout.write(readFileSync(join(out, 'table.md'), 'utf8'));
