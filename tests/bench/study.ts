// `npm run study` compares the paper's two methods with local-only, centralised and plain federated training (tests/bench/README.md).
// Usage: npm run study -- DATA_FOLDER [--out docs] [--writer MODEL] [--encoder MODEL] [--python PYTHON] [--tasks ade,ncbi] [--columns plain,split] [--seeds 1] [--threads 1]
// It skips the runs that OUT/comparison.jsonl already has, resumes an interrupted one, and rewrites OUT/comparison.md after every run.

import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { sha256OfJson } from '../../src-enclave/common/base/digest.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { defaultModel } from '../../src-enclave/common/options/built-in-models.ts';
import {
  comparedMethods,
  runOfMethod,
  type ComparedMethod,
} from '../../src-enclave/common/options/compared-methods.ts';
import type { Metrics } from '../../src-enclave/common/schemas/results/run-events.ts';
import { isGenerative } from '../../src-enclave/common/schemas/tasks/index.ts';
import { trafficOf } from '../../src-enclave/reports/comparison/method-results.ts';
import { readEvents } from '../../src-enclave/reports/read-events.ts';
import { chooseRows, datasets, readRows, type Dataset } from './comparison/datasets.ts';
import { measuredMethod, measuredRun, type MeasuredRun } from './comparison/measured-run.ts';
import { columns, readResults, scoresSchema, type Column, type Result } from './comparison/results.ts';
import { scoreModel } from './comparison/score-model.ts';
import { comparisonPage } from './comparison/table.ts';

const even = 'simulate --partition iid --no-local';
const skewed = 'simulate --partition dirichlet:0.5';
/** The commands of the columns that `cloister compare` does not have. Everything else has its default. */
const otherCommands: Readonly<Record<Exclude<Column, ComparedMethod | 'words'>, string>> = {
  frozen: `${even} --adapter head`,
  'local-skewed': skewed,
  centralised: 'train',
  skewed: `${skewed} --no-local`,
  'secure-ten': `${even} --hospitals 10 --secure-aggregation`,
};
const isCompared = (column: Column): column is ComparedMethod => comparedMethods.some((method) => method === column);

/** The simulation that trains local-only models also fills this column. */
const federatedColumns: Partial<Record<Column, Column>> = { local: 'plain', 'local-skewed': 'skewed' };
const retiredFlags = ['ways', 'partitions', 'methods', 'rounds', 'longest'];

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: 'string', default: 'docs' },
    seeds: { type: 'string', default: '1' },
    tasks: { type: 'string', default: 'ade,ncbi,notes,codiesp' },
    columns: { type: 'string', default: columns.filter((column) => column !== 'secure-ten').join() },
    threads: { type: 'string', default: '1' },
    even: { type: 'boolean' },
    python: { type: 'string' },
    writer: { type: 'string' },
    encoder: { type: 'string' },
    ...Object.fromEntries(retiredFlags.map((name) => [name, { type: 'string' }] as const)),
  },
});
const resultsFile = join(values.out, 'comparison.jsonl');
const work = join(values.out, 'unfinished');
const say = (line: string): boolean => process.stderr.write(`${line}\n`);
const page = (): string => comparisonPage(readResults(resultsFile));
const writeTable = (): void => writeFileSync(join(values.out, 'comparison.md'), page());

function chosenNames<Name extends string>(flag: 'tasks' | 'columns', known: readonly Name[]): readonly Name[] {
  const asked = values[flag].split(',').filter((name) => name !== '');
  return asked.map((name) => {
    const found = known.find((one) => one === name);
    if (found === undefined) throw new Error(`--${flag} takes ${known.join(', ')}, but not ${name}.`);
    return found;
  });
}

function modelOf(name: string, { task, hasOwnEncoder }: Dataset): string {
  if (isGenerative(task)) return expectDefined(values.writer, '--writer');
  if (hasOwnEncoder !== true) return defaultModel(task);
  if (values.encoder === undefined) throw new Error(`${name} needs --encoder with the folder of bert-base-cased.`);
  return values.encoder;
}

/** Writes the chosen rows and their split, and returns the flags that train on them. */
function prepare(dataFolder: string, name: string) {
  const dataset = expectDefined(datasets[name], name);
  const { train, validation, test } = chooseRows(readRows(dataFolder, dataset), dataset);
  const all = [...train, ...validation, ...test];
  const rows = sha256OfJson(all).slice(0, 8);
  if (readResults(resultsFile).some((result) => result.dataset === name && result.rows !== rows))
    throw new Error(`${resultsFile} has results for other rows of ${dataset.file}. Choose another folder with --out.`);
  const [data, split] = [join(work, `${name}.jsonl`), join(work, `${name}.split.json`)];
  const places = [...all.keys()];
  writeFileSync(data, all.map((row) => `${JSON.stringify(row)}\n`).join(''));
  writeFileSync(
    split,
    JSON.stringify({ train: places.splice(0, train.length), val: places.splice(0, validation.length), test: places }),
  );
  const { task, system } = dataset;
  const model = modelOf(name, dataset);
  const settings = { data, split, task, ...dataset.columns, model, threads: values.threads, ...(system && { system }) };
  const flags = Object.entries(settings).flatMap(([flag, value]) => [`--${flag}`, value]);
  return { name, dataset, rows, test, model, flags };
}
type Prepared = ReturnType<typeof prepare>;

const isRecorded = ({ name }: Prepared, column: Column, seed: number): boolean =>
  readResults(resultsFile).some((run) => run.dataset === name && run.column === column && run.seed === seed);

function record(prepared: Prepared, run: Pick<Result, 'column' | 'seed' | 'model' | 'test'> & Partial<Result>): void {
  if (isRecorded(prepared, run.column, run.seed)) return;
  const result: Result = {
    dataset: prepared.name,
    rows: prepared.rows,
    score: run.score ?? expectDefined(run.test[prepared.dataset.measure], 'score'),
    cpuSeconds: null,
    bytes: 0,
    machine: cpus()[0]?.model.trim() ?? 'unknown processor',
    date: new Date().toISOString().slice(0, 10),
    ...run,
  };
  appendFileSync(resultsFile, `${JSON.stringify(result)}\n`);
  writeTable();
}

function figures(metrics: Metrics, cpuSeconds: number | undefined) {
  return {
    test: scoresSchema.parse(metrics),
    linearStage: scoresSchema.optional().parse(metrics.linearStage),
    baseline: scoresSchema.optional().parse(metrics.baseline),
    fineTuning: metrics.fineTuning,
    cpuSeconds: cpuSeconds === undefined ? null : Math.round(cpuSeconds),
  };
}

async function recordRun(
  prepared: Prepared,
  column: Column,
  seed: number,
  { folder, cpu }: MeasuredRun,
): Promise<void> {
  const { dataset } = prepared;
  const events = await readEvents(join(folder, 'metrics.jsonl'));
  const { plan } = expectDefined(
    events.find((event) => event.kind === 'started'),
    'plan',
  );
  const { federated, test, localOnly } = expectDefined(
    events.find((event) => event.kind === 'result'),
    'result',
  );
  const run = { column: federatedColumns[column] ?? column, seed, model: plan.model.name };
  const saved = { adapter: folder, model: prepared.model, threads: Number(values.threads) };
  record(prepared, {
    ...run,
    ...figures(expectDefined(federated ?? test, 'test metrics'), cpu?.main),
    bytes: trafficOf(events),
    ...(await scoreModel(saved, dataset, prepared.test)),
  });
  if (localOnly) record(prepared, { ...run, column, ...figures(localOnly, cpu?.local) });
  if (run.column === 'plain' && isGenerative(dataset.task)) {
    const untrained = await scoreModel({ ...saved, isUntrained: true }, dataset, prepared.test);
    record(prepared, { ...run, column: 'frozen', test: {}, ...untrained });
  }
}

/** Runs `cloister compare` once for each method, so that each has its own CPU time. It needs the plain run, even if that is recorded. */
async function measureMethods(prepared: Prepared, methods: readonly ComparedMethod[], seed: number): Promise<void> {
  if (methods.length === 0) return;
  const folder = join(work, `${prepared.name}-${prepared.rows}-${seed}`);
  const flags = [...prepared.flags, '--keep-identifiers', '--seed', String(seed)];
  const first = methods.includes('local') ? 'local' : 'plain';
  for (const method of [first, ...methods.filter((other) => runOfMethod(other) !== 'plain')] as const) {
    say(`Running ${prepared.name}, ${method}, seed ${seed}.`);
    const run = await measuredMethod([first, method], flags, folder);
    if (!isRecorded(prepared, method, seed)) await recordRun(prepared, method, seed, run);
  }
  rmSync(folder, { recursive: true });
}

async function measureOther(prepared: Prepared, column: keyof typeof otherCommands, seed: number): Promise<void> {
  say(`Running ${prepared.name}, ${column}, seed ${seed}.`);
  const folder = join(work, `${prepared.name}-${prepared.rows}-${column}-${seed}`);
  // The table shows no generated responses.
  const answers = isGenerative(prepared.dataset.task) ? ['--answers', '0'] : [];
  const args = [
    ...otherCommands[column].split(' '),
    ...prepared.flags,
    '--keep-identifiers',
    ...answers,
    '--seed',
    String(seed),
  ];
  await recordRun(prepared, column, seed, await measuredRun(args, folder));
  rmSync(folder, { recursive: true });
}

function measureWords(prepared: Prepared, python: string): void {
  const script = join(import.meta.dirname, 'comparison/word_baselines.py');
  const printed = execFileSync(python, [script, ...prepared.flags], { encoding: 'utf8' });
  const model = prepared.dataset.task === 'spans' ? 'CRF' : 'TF-IDF';
  record(prepared, { column: 'words', seed: 1, model, test: scoresSchema.parse(JSON.parse(printed)) });
}

async function measure(prepared: Prepared, wanted: readonly Column[], seed: number): Promise<void> {
  const isMissing = (column: Column): boolean => !isRecorded(prepared, column, column === 'words' ? 1 : seed);
  await measureMethods(prepared, wanted.filter(isMissing).filter(isCompared), seed);
  for (const column of wanted) {
    if (isCompared(column) || !isMissing(column)) continue;
    // Word counts cannot generate text, and the plain run measures the frozen generative model.
    if (isGenerative(prepared.dataset.task) && ['words', 'frozen'].includes(column)) continue;
    if (column !== 'words') await measureOther(prepared, column, seed);
    else if (values.python !== undefined) measureWords(prepared, values.python);
    else say(`The word counts of ${prepared.name} are skipped, because --python does not name an interpreter.`);
  }
}

async function compare(dataFolder: string | undefined): Promise<void> {
  if (dataFolder === undefined) throw new Error('Usage: npm run study -- DATA_FOLDER. See tests/bench/README.md.');
  for (const name of retiredFlags)
    if (name in values) say(`--${name} has no effect any more. Choose runs with --tasks and --columns.`);
  const asked = chosenNames('tasks', Object.keys(datasets));
  const wanted: readonly Column[] = values.even ? ['frozen', 'local'] : chosenNames('columns', columns);
  const tasks = asked.filter((name) => datasets[name]?.measure !== 'perplexity' || values.writer !== undefined);
  if (tasks.length < asked.length) say('The generative row is skipped, because --writer does not name a model.');
  mkdirSync(work, { recursive: true });
  // All files are checked before the first run, which may take hours.
  const prepared = tasks.map((name) => prepare(dataFolder, name));
  for (const seed of values.seeds.split(',').map(Number))
    for (const dataset of prepared) await measure(dataset, wanted, seed);
  writeTable();
  process.stdout.write(page());
}

try {
  await compare(positionals[0]);
} catch (error) {
  say(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
