// What shielding does to accuracy: the same training plain, in float32, and shielded, on public medical text sets.
// Masks cancel exactly and a shielded run ends with the same bits whatever they were (tests/processes/shielded.study.test.ts), so that
// they are taken off here before the product: one multiplication instead of two, and everything else as it is.
// Usage: node tests/bench/shielding.ts DATA_FOLDER [--seeds 1,2,3] [--tasks qtype,rqe] [--epochs 1] [--rows 800] [--threads 1]
//   [--results FILE]   a training whose result the file has is not done again
// DATA_FOLDER holds rqe_train.csv, medquad.jsonl and splits.json.

import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { dataFolders, dataRoot } from '../../src-enclave/common/base/data-root.ts';
import { parseTrainOptions } from '../../src-enclave/programs/cli/train/parse-options.ts';
import { WasmExecutor } from '../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import { RingThread } from '../../src-enclave/ml/engine/shielded/ring-thread.ts';
import { ShieldedExecutor } from '../../src-enclave/ml/engine/shielded/shielded-executor.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { openPlainEngine, type OpenEngine } from '../../src-enclave/workflows/runs/compute/run-engine.ts';
import { train } from '../../src-enclave/workflows/runs/train.ts';
import { withoutMasks } from '../support/multipliers.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '1,2,3' },
    tasks: { type: 'string', default: 'qtype,rqe' },
    epochs: { type: 'string', default: '1' },
    rows: { type: 'string', default: '800' },
    threads: { type: 'string', default: '1' },
    results: { type: 'string' },
  },
});
const [dataFolder] = positionals;
if (dataFolder === undefined) throw new Error('usage: node tests/bench/shielding.ts DATA_FOLDER');
const scratch = mkdtempSync(join(tmpdir(), 'cloister-shielding-'));

const rows = z.array(z.int());
const splitSchema = z.object({ train: rows, val: rows, test: rows, labels: z.array(z.string()).optional() });
const splits = z
  .record(z.string(), z.unknown())
  .parse(JSON.parse(readFileSync(join(dataFolder, 'splits.json'), 'utf8')));
const tasks = {
  rqe: { data: 'rqe_train.csv', task: 'pair', text: 'chq', pair: 'faq', label: 'entails', split: 'rqe' },
  qtype: { data: 'medquad.jsonl', task: 'classification', text: 'question', label: 'qtype', split: 'medquad_qtype' },
} as const;

const openEngine: OpenEngine = async (checkpoint, choice) => {
  if (choice.shielding === null) return await openPlainEngine(checkpoint, choice);
  const weights = weightSource(checkpoint.weights);
  const ring = new RingThread(choice.threads);
  const executor = new ShieldedExecutor({
    weights,
    inner: new WasmExecutor(weights, { threads: choice.threads }),
    ...withoutMasks(ring),
  });
  const dispose = async (): Promise<void> => {
    await executor.dispose();
    await ring.dispose();
  };
  return { executor, dispose };
};

const taskSchema = z.enum(['rqe', 'qtype']);
type Training = { readonly task: z.output<typeof taskSchema>; readonly seed: string; readonly shielded: boolean };
const resultSchema = z.object({ key: z.string(), accuracy: z.number(), losses: z.array(z.number()) });
type Result = z.output<typeof resultSchema>;

async function trained({ task, seed, shielded }: Training): Promise<Omit<Result, 'key'>> {
  const { split, data, ...columns } = tasks[task];
  const file = join(scratch, `${split}.json`);
  const { train: all, val, ...others } = splitSchema.parse(splits[split]);
  // The last epoch counts, whatever it scores: few validation rows do.
  writeFileSync(file, JSON.stringify({ ...others, train: all.slice(0, Number(values.rows)), val: val.slice(0, 32) }));
  const { epochs, threads } = values;
  const out = join(scratch, `${task}-${seed}-${shielded}`);
  const options = parseTrainOptions(
    {
      ...columns,
      data: join(dataFolder ?? '', data),
      split: file,
      epochs,
      threads,
      seed,
      out,
      shielded,
      keepIdentifiers: true,
    },
    { cores: 1, storeRoot: dataFolders(dataRoot(process.env, process.platform, homedir())).models },
  );
  const losses: number[] = [];
  for await (const event of train(options, new AbortController().signal, null, openEngine)) {
    if (event.kind === 'step') losses.push(event.loss);
    if (event.kind === 'result') return { accuracy: 100 * (event.test?.accuracy ?? Number.NaN), losses };
  }
  throw new Error('a run without a result');
}

const lines =
  values.results && existsSync(values.results) ? readFileSync(values.results, 'utf8').trim().split('\n') : [];
const known = new Map(lines.map((line) => resultSchema.parse(JSON.parse(line))).map((result) => [result.key, result]));

async function resultOf(training: Training): Promise<Result> {
  const key = Object.values({ ...training, epochs: values.epochs, rows: values.rows }).join(' ');
  const result = known.get(key) ?? { key, ...(await trained(training)) };
  if (values.results && !known.has(key)) appendFileSync(values.results, `${JSON.stringify(result)}\n`);
  return result;
}

const print = (line: string): boolean => process.stdout.write(`${line}\n`);
print('| task | seed | steps | plain % | shielded % | largest difference of a loss |');
print('| --- | --- | --- | --- | --- | --- |');
for (const task of z.array(taskSchema).parse(values.tasks.split(',')))
  for (const seed of values.seeds.split(',')) {
    const plain = await resultOf({ task, seed, shielded: false });
    const shielded = await resultOf({ task, seed, shielded: true });
    const difference = Math.max(...shielded.losses.map((loss, i) => Math.abs(loss - (plain.losses[i] ?? Number.NaN))));
    const scores = [plain, shielded].map(({ accuracy }) => accuracy.toFixed(2)).join(' | ');
    print(`| ${task} | ${seed} | ${plain.losses.length} | ${scores} | ${difference.toExponential(1)} |`);
  }
rmSync(scratch, { recursive: true, force: true });
