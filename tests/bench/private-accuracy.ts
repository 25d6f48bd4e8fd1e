// The table of docs/accuracy.md and of common/schemas/dp/noise-costs.ts: `train` and `simulate` with their defaults, with noise and
// without.
// Usage: node tests/bench/private-accuracy.ts DATA_FOLDER [--tasks ade,rqe] [--seeds 1,2,3] [--ways 'train 8;steps 3'] [--rows N] [--keep FILE]
// With --meanings, training starts from the descriptions below. A task may also be one of the rare ICD-10 codes below, as a binary
// task; `rare` stands for all of them in turn, and `findings` for one multi-label task with all of them.
// A way is one of `ways` below, with an ε or without. Each text is read through the frozen encoder once, for all runs that train only
// a head; with --keep, for later calls too.

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { sumOf } from '../../src-enclave/common/base/sums.ts';
import { parseSimulateOptions, parseTrainOptions } from '../../src-enclave/programs/cli/train/parse-options.ts';
import { noiseCost, plannedNoise } from '../../src-enclave/common/schemas/dp/noise-costs.ts';
import type { RunPlan } from '../../src-enclave/common/schemas/results/run-plan.ts';
import { samples } from '../../src-enclave/common/schemas/datasets/samples.ts';
import { samplePath, splitBeside } from '../../src-enclave/workflows/runs/run-data.ts';
import { train } from '../../src-enclave/workflows/runs/train.ts';
import { simulateHere } from '../support/simulate-here.ts';
import { FrozenModel, isLinearProbe } from '../../src-enclave/ml/training/head-first/frozen-model.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { rareCodes } from './rare-codes.ts';
import { plusWords } from '../../src-enclave/ml/model/heads/word-head.ts';
import { wordSourcesOf } from '../../src-enclave/ml/model/heads/word-scopes.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    tasks: { type: 'string', default: 'ade,rqe,cancer,symptoms' },
    seeds: { type: 'string', default: '1,2,3' },
    ways: { type: 'string', default: 'train;steps;masks;train 8;steps 8;rounds 8;train 3;steps 3;rounds 3;train 1' },
    rows: { type: 'string' },
    keep: { type: 'string' },
    meanings: { type: 'boolean', default: false },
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
  rounds: { together: 'rounds', secureAggregation: false, local: false },
  'secure-rounds': { together: 'rounds', aggregate: 'secure', local: false },
  // At this learning rate the head stays as it began, which measures the description alone.
  untrained: { headLearningRate: '1e-8', epochs: '1' },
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

const meanings: Readonly<Record<string, string>> = {
  ade: 'yes=adverse effect caused by a drug',
  cancer: 'cancer=cancer, malignant tumor',
  findings: Object.entries(rareCodes)
    .map((entry) => entry.join('='))
    .join(';'),
  ...Object.fromEntries(Object.entries(rareCodes).map(([code, description]) => [code, `yes=${description}`])),
};

const reportSchema = z.object({ part: z.string(), text: z.string(), labels: z.array(z.string()) });

function codiEsp(task: string): z.infer<typeof splitSchema> {
  const source = 'codiesp-en.jsonl';
  const lines = readFileSync(join(folder, source), 'utf8').trimEnd().split('\n');
  const reports = lines.map((line) => reportSchema.parse(JSON.parse(line)));
  const of = (wanted: string): number[] => [...reports.keys()].filter((row) => reports[row]?.part === wanted);
  const [training, val, test] = [of('train'), of('validation'), of('test')];
  if (task === 'cancer')
    return { file: source, labels: ['no cancer', 'cancer'], train: training, extra: [], val, test };
  const labelled = reports.map(({ text, labels }) => {
    const codes = Object.keys(rareCodes).filter((code) => labels.some((label) => label.startsWith(code)));
    return JSON.stringify({ text, label: task === 'findings' ? codes : codes.includes(task) ? 'yes' : 'no' });
  });
  const file = join(scratch, 'rare.jsonl');
  writeFileSync(file, labelled.join('\n'));
  const labels = task === 'findings' ? Object.keys(rareCodes) : ['no', 'yes'];
  // The test part alone has too few positives, and a run with ε fits nothing on the validation part.
  return { file, labels, train: training, extra: [], val: [], test: [...val, ...test] };
}

/** The sample always brings its description, so without --meanings it is read as an ordinary file. */
function filesOf(task: string): { data: string; split: string } {
  if (task === 'letters') return { data: samplePath(task), split: splitBeside(samplePath(task)) };
  const { file, extra, ...split } = task in splits ? splitSchema.parse(splits[task]) : codiEsp(task);
  if (values.rows !== undefined) split.train = [...split.train, ...extra].slice(0, Number(values.rows));
  writeFileSync(join(scratch, 'split.json'), JSON.stringify(split));
  return { data: resolve(folder, file), split: join(scratch, 'split.json') };
}

const columns: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  letters: { task: samples.letters.task, ...samples.letters.columns },
  ade: { task: 'classification', text: 'sentence', label: 'adverse' },
  rqe: { task: 'pair', text: 'chq', pair: 'faq', label: 'entails' },
  cancer: { task: 'classification', text: 'text', label: 'label' },
  findings: { task: 'multi-label', text: 'text', label: 'label' },
  symptoms: { task: 'classification', text: 'symptoms', label: 'condition' },
  medical_abstracts: { task: 'classification', text: 'medical_abstract', label: 'condition_label' },
};

/** The vectors of the frozen encoder, which are the same in all runs that train only a head. */
const known =
  values.keep !== undefined && existsSync(values.keep)
    ? z.map(z.string(), z.instanceof(Float32Array)).parse(deserialize(readFileSync(values.keep)))
    : new Map<string, Float32Array>();
// oxlint-disable-next-line typescript/unbound-method
const { vectors, predictor } = ModelSession.prototype;
ModelSession.prototype.vectors = async function (texts, ...rest) {
  if (!isLinearProbe(this.definition)) return await vectors.call(this, texts, ...rest);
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
/** A head alone is tested on the cached vectors too. Its losses are not needed here. */
ModelSession.prototype.predictor = function (parameters, signal) {
  if (!isLinearProbe(this.definition)) return predictor.call(this, parameters, signal);
  return async (texts) => {
    const byText = await new FrozenModel(this, parameters).logitsAt(parameters, texts);
    const all = byText.map((row, at) => plusWords(row, this.definition.words, wordSourcesOf(texts[at] ?? {})));
    const logits = Float32Array.from(all.flatMap((row) => Array.from(row)));
    return { logits, rowLosses: new Float32Array(texts.length), batch: { labelled: texts.length }, windowLogits: [] };
  };
};

async function run(flags: Readonly<Record<string, string | boolean>>) {
  const given = { ...flags, threads: '1', out: join(mkdtempSync(join(scratch, 'run-')), 'run') };
  const [machine, { signal }] = [{ cores: 1, storeRoot: join(scratch, 'models') }, new AbortController()];
  const events =
    'together' in flags
      ? simulateHere(parseSimulateOptions(given, machine), signal)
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
const meanPercent = (shares: readonly (number | null | undefined)[]): string =>
  shares.every((share) => typeof share === 'number') ? percent(sumOf(shares) / shares.length) : '';
print(
  'task',
  'people',
  'way',
  'accuracy or micro-F1 %',
  'of each seed',
  'announced cost',
  'AUROC',
  'of each seed',
  'sensitivity',
  'specificity',
  'PPV',
);
for (const task of values.tasks.split(',').flatMap((name) => (name === 'rare' ? Object.keys(rareCodes) : [name]))) {
  const data =
    task === 'letters' && values.meanings
      ? { sample: task }
      : {
          ...expectDefined(columns[task in rareCodes ? 'cancer' : task], task),
          ...(values.meanings && { meanings: expectDefined(meanings[task], `a description for ${task}`) }),
          ...filesOf(task),
          keepIdentifiers: true,
        };
  for (const way of values.ways.split(';')) {
    const [name = '', epsilon] = way.split(' ');
    const results = [];
    for (const seed of values.seeds.split(','))
      results.push(await run({ ...data, ...expectDefined(ways[name], name), seed, ...(epsilon && { epsilon }) }));
    const each = results.map(({ accuracy, microF1 }) => accuracy ?? microF1 ?? 0);
    const { plan } = expectDefined(results[0], 'result');
    const noise = plannedNoise(plan);
    print(
      task,
      plan.data.train,
      way,
      meanPercent(each),
      each.map(percent).join(', '),
      (noise && noiseCost(...noise)) ?? '',
      meanPercent(results.map(({ auroc }) => auroc)),
      results.map(({ auroc }) => meanPercent([auroc])).join(', '),
      meanPercent(results.map(({ finding, microRecall }) => finding?.sensitivity?.value ?? microRecall)),
      meanPercent(results.map(({ finding }) => finding?.specificity?.value)),
      meanPercent(results.map(({ finding, microPrecision }) => finding?.ppv?.value ?? microPrecision)),
    );
  }
  if (values.keep !== undefined) writeFileSync(values.keep, serialize(known));
}
rmSync(scratch, { recursive: true, force: true });
