// The table of docs/privacy.md and of protocol/dp/noise-costs.ts: `train` and `simulate` with their defaults, with noise and without.
// Usage: node tests/bench/private-accuracy.ts DATA_FOLDER [--tasks ade,rqe] [--seeds 1,2,3] [--ways 'train 8;steps 3'] [--rows N] [--keep FILE]
// A way is one of `ways` below, with an ε or without. Each text is read through the frozen encoder once, for all runs; with --keep, for
// later calls too.

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/base/expect.ts';
import { parseSimulateOptions, parseTrainOptions } from '../../src-enclave/cli/parse-options.ts';
import { noiseCost, plannedNoise } from '../../src-enclave/protocol/dp/noise-costs.ts';
import type { RunPlan } from '../../src-enclave/protocol/results/run-events.ts';
import { train } from '../../src-enclave/runs/train.ts';
import { simulate } from '../../src-enclave/simulation/simulate.ts';
import { FrozenModel, isLinearProbe } from '../../src-enclave/training/head-first/frozen-model.ts';
import { ModelSession } from '../../src-enclave/training/model-session.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    tasks: { type: 'string', default: 'ade,rqe,cancer,symptoms' },
    seeds: { type: 'string', default: '1,2,3' },
    ways: { type: 'string', default: 'train;steps;masks;train 8;steps 8;rounds 8;train 3;steps 3;rounds 3;train 1' },
    rows: { type: 'string' },
    keep: { type: 'string' },
  },
});
const folder = expectDefined(positionals[0], 'DATA_FOLDER');
const scratch = mkdtempSync(join(tmpdir(), 'cloister-private-'));

/** Four hospitals with skewed labels (Dirichlet, α = 0.5), as where nobody chooses. */
const ways: Readonly<Record<string, Readonly<Record<string, string | boolean>>>> = {
  train: {},
  lora: { adapter: 'lora' },
  steps: { together: 'steps', local: false },
  masks: { together: 'steps', aggregate: 'secure', local: false },
  rounds: { together: 'rounds', local: false },
};

const rows = z.array(z.int());
const splitSchema = z.object({
  file: z.string(),
  labels: z.array(z.string()),
  train: rows,
  extra: rows,
  val: rows,
  test: rows,
});
const splits = z.record(z.string(), z.unknown()).parse(JSON.parse(readFileSync(join(folder, 'splits.json'), 'utf8')));

function cancer(): z.infer<typeof splitSchema> {
  const file = 'codiesp-en.jsonl';
  const lines = readFileSync(join(folder, file), 'utf8').trimEnd().split('\n');
  const parts = lines.map((line) => z.object({ part: z.string() }).parse(JSON.parse(line)).part);
  const of = (wanted: string): number[] => [...parts.keys()].filter((row) => parts[row] === wanted);
  return {
    file,
    labels: ['no cancer', 'cancer'],
    train: of('train'),
    extra: [],
    val: of('validation'),
    test: of('test'),
  };
}

const columns: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  ade: { task: 'classification', text: 'sentence', label: 'adverse' },
  rqe: { task: 'pair', text: 'chq', pair: 'faq', label: 'entails' },
  cancer: { task: 'classification', text: 'text', label: 'label' },
  symptoms: { task: 'classification', text: 'symptoms', label: 'condition' },
  medical_abstracts: { task: 'classification', text: 'medical_abstract', label: 'condition_label' },
};

/** Vectors are asked for of the model as training finds it, which is the same in all runs. */
const known =
  values.keep !== undefined && existsSync(values.keep)
    ? z.map(z.string(), z.instanceof(Float32Array)).parse(deserialize(readFileSync(values.keep)))
    : new Map<string, Float32Array>();
// oxlint-disable-next-line typescript/unbound-method
const { vectors, predict } = ModelSession.prototype;
ModelSession.prototype.vectors = async function (texts, ...rest) {
  const keys = new Map(texts.map((text) => [text, Array.from(text.ids).join()]));
  const missing = [...keys].filter(([, key]) => !known.has(key));
  const read = await vectors.call(
    this,
    missing.map(([text]) => text),
    ...rest,
  );
  for (const [place, [, key]] of missing.entries()) known.set(key, expectDefined(read[place], 'vectors'));
  return texts.map((text) => expectDefined(known.get(keys.get(text) ?? ''), 'vectors'));
};
/** A head alone is asked on them as well; losses are not looked at here. */
ModelSession.prototype.predict = async function (texts, batchSize, parameters, signal) {
  if (!isLinearProbe(this.definition)) return await predict.call(this, texts, batchSize, parameters, signal);
  const frozen = new FrozenModel(this, parameters);
  await frozen.read(texts);
  const logits = Float32Array.from(texts.flatMap((text) => Array.from(frozen.logits(text, frozen.headOf(parameters)))));
  return { logits, rowLosses: new Float32Array(texts.length), batch: { labelled: texts.length }, windowLogits: [] };
};

async function run(flags: Readonly<Record<string, string | boolean>>) {
  const given = { ...flags, threads: '1', out: join(mkdtempSync(join(scratch, 'run-')), 'run') };
  const [machine, { signal }] = [{ cores: 1, storeRoot: join(scratch, 'models') }, new AbortController()];
  const events =
    'together' in flags
      ? simulate(parseSimulateOptions(given, machine), signal)
      : train(parseTrainOptions(given, machine), signal);
  let plan: RunPlan | undefined;
  for await (const event of events) {
    if (event.kind === 'started') plan = event.plan;
    if (event.kind === 'result')
      return { plan: expectDefined(plan, 'plan'), ...expectDefined(event.federated ?? event.test, 'metrics') };
  }
  throw new Error('no result');
}

const print = (...cells: readonly (string | number)[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);
const percent = (share: number): string => (100 * share).toFixed(1);
print('task', 'people', 'way', 'accuracy %', 'of each seed', 'announced cost');
for (const task of values.tasks.split(',')) {
  const { file, extra, ...split } = task === 'cancer' ? cancer() : splitSchema.parse(splits[task]);
  if (values.rows !== undefined) split.train = [...split.train, ...extra].slice(0, Number(values.rows));
  writeFileSync(join(scratch, 'split.json'), JSON.stringify(split));
  const data = { ...expectDefined(columns[task], task), data: join(folder, file), split: join(scratch, 'split.json') };
  for (const way of values.ways.split(';')) {
    const [name = '', epsilon] = way.split(' ');
    const results = [];
    for (const seed of values.seeds.split(','))
      results.push(await run({ ...data, ...expectDefined(ways[name], name), seed, ...(epsilon && { epsilon }) }));
    const each = results.map(({ accuracy = 0 }) => accuracy);
    const mean = each.reduce((sum, accuracy) => sum + accuracy, 0) / each.length;
    const noise = plannedNoise(expectDefined(results[0], 'result').plan);
    print(
      task,
      split.train.length,
      way,
      percent(mean),
      each.map(percent).join(', '),
      (noise && noiseCost(...noise)) ?? '',
    );
  }
  if (values.keep !== undefined) writeFileSync(values.keep, serialize(known));
}
rmSync(scratch, { recursive: true, force: true });
