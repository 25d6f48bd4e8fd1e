// `npm run study` compares the paper's two methods with local-only, centralised and plain federated training (docs/reference/study/README.md).
// Usage: npm run study -- DATA_FOLDER [--out docs/reference/study] [--writer MODEL] [--tasks cancer,ade] [--columns plain,split] [--seeds 1] [--threads 1]
// With --even, it compares only the linear stage with local-only training on evenly divided rows, and records that in OUT/even.jsonl.
// It skips the runs that OUT/runs.jsonl already has, resumes an interrupted one, and rewrites OUT/table.md after every run.

import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { sha256OfJson } from '../../src-enclave/common/base/digest.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { defaultModel } from '../../src-enclave/common/options/built-in-models.ts';
import type { Metrics } from '../../src-enclave/common/schemas/results/run-events.ts';
import { chooseRows, datasets, readRows } from './comparison/datasets.ts';
import { measuredRun, type MeasuredRun } from './comparison/measured-run.ts';
import { columns, readResults, scoresSchema, type Column, type Result } from './comparison/results.ts';
import { comparisonPage } from './comparison/table.ts';

/** Everything else has its default. The local-only models are part of the plain simulation. */
const commands: Readonly<Record<Exclude<Column, 'local'>, string>> = {
  centralised: 'train',
  plain: 'simulate',
  shielded: 'simulate --no-local --shielded',
  'shielded-prefix': 'simulate --no-local --shielded --adapter prefix',
  split: 'simulate --no-local --method split',
  'split-spf': 'simulate --no-local --method split --spf 0.5',
};
const evenCommand = 'simulate --partition iid --adapter head --arithmetic float32';
const retiredFlags = ['ways', 'partitions', 'methods', 'rounds', 'longest'];

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: 'string', default: 'docs/reference/study' },
    seeds: { type: 'string', default: '1' },
    tasks: { type: 'string', default: 'cancer,abstracts,ade,rqe,symptoms,answers' },
    columns: { type: 'string', default: columns.join() },
    threads: { type: 'string', default: '1' },
    even: { type: 'boolean', default: false },
    writer: { type: 'string' },
    ...Object.fromEntries(retiredFlags.map((name) => [name, { type: 'string' }] as const)),
  },
});
const resultsFile = join(values.out, values.even ? 'even.jsonl' : 'runs.jsonl');
const work = join(values.out, 'unfinished');
const say = (line: string): boolean => process.stderr.write(`${line}\n`);
const page = (): string =>
  comparisonPage(readResults(join(values.out, 'runs.jsonl')), readResults(join(values.out, 'even.jsonl')));
const writeTable = (): void => writeFileSync(join(values.out, 'table.md'), page());

function chosenNames<Name extends string>(flag: 'tasks' | 'columns', known: readonly Name[]): readonly Name[] {
  const asked = values[flag].split(',').filter((name) => name !== '');
  return asked.map((name) => {
    const found = known.find((one) => one === name);
    if (found === undefined) throw new Error(`--${flag} takes ${known.join(', ')}, but not ${name}.`);
    return found;
  });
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
  const { task } = dataset;
  const model = task === 'generation' ? expectDefined(values.writer, '--writer') : defaultModel(task);
  const settings = { data, split, task, ...dataset.columns, model, threads: values.threads };
  return { dataset: name, rows, flags: Object.entries(settings).flatMap(([flag, value]) => [`--${flag}`, value]) };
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

function resultsOf(
  run: Pick<Result, 'dataset' | 'column' | 'seed' | 'rows'>,
  { events, cpu }: MeasuredRun,
): readonly Result[] {
  const { plan } = expectDefined(
    events.find((event) => event.kind === 'started'),
    'plan',
  );
  const { federated, test, localOnly } = expectDefined(
    events.find((event) => event.kind === 'result'),
    'result',
  );
  const rounds = events.filter((event) => event.kind === 'round');
  const main: Result = {
    ...run,
    model: plan.model.name,
    ...figures(expectDefined(federated ?? test, 'test metrics'), cpu?.main),
    bytes: rounds.reduce((sum, { bytesUp = 0, bytesDown = 0 }) => sum + bytesUp + bytesDown, 0),
    machine: cpus()[0]?.model.trim() ?? 'unknown processor',
    date: new Date().toISOString().slice(0, 10),
  };
  return localOnly ? [main, { ...main, column: 'local', ...figures(localOnly, cpu?.local), bytes: 0 }] : [main];
}

async function measure(
  { dataset, rows, flags }: ReturnType<typeof prepare>,
  column: keyof typeof commands,
  seed: number,
): Promise<void> {
  const isSame = (result: Result): boolean =>
    result.dataset === dataset && result.column === column && result.seed === seed;
  if (readResults(resultsFile).some(isSame)) return;
  say(`Running ${dataset}, ${column}, seed ${seed}.`);
  const folder = join(work, `${dataset}-${values.even ? 'even' : column}-${seed}`);
  const command = values.even ? evenCommand : commands[column];
  const run = await measuredRun([...command.split(' '), ...flags, '--seed', String(seed)], folder);
  const results = resultsOf({ dataset, column, seed, rows }, run);
  appendFileSync(resultsFile, results.map((result) => `${JSON.stringify(result)}\n`).join(''));
  writeTable();
  rmSync(folder, { recursive: true });
}

async function compare(dataFolder: string | undefined): Promise<void> {
  if (dataFolder === undefined)
    throw new Error('Usage: npm run study -- DATA_FOLDER. See docs/reference/study/README.md.');
  for (const name of retiredFlags)
    if (name in values) say(`--${name} has no effect any more. Choose runs with --tasks and --columns.`);
  const asked = chosenNames('tasks', Object.keys(datasets));
  const chosen: readonly Column[] = values.even ? ['plain'] : chosenNames('columns', columns);
  const wanted = chosen.map((column) => (column === 'local' ? 'plain' : column));
  const tasks = asked.filter((name) => datasets[name]?.task !== 'generation' || values.writer !== undefined);
  if (tasks.length < asked.length) say('The generative row is skipped, because --writer does not name a model.');
  mkdirSync(work, { recursive: true });
  // All files are checked before the first run, which may take hours.
  const prepared = tasks.map((name) => prepare(dataFolder, name));
  for (const seed of values.seeds.split(',').map(Number))
    for (const dataset of prepared) for (const column of wanted) await measure(dataset, column, seed);
  writeTable();
  process.stdout.write(page());
}

try {
  await compare(positionals[0]);
} catch (error) {
  say(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
