// The table of docs/accuracy.md: published models, each added from the hub by the real command, against transformers on 200 texts in five
// languages. Usage: node tests/bench/published-models.ts --python PYTHON [--only TEXT]
// PYTHON has torch and transformers. Each model is deleted before the next one comes.

import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { z } from 'zod';

import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { OnnxExecutor } from '../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { openCheckpoint, type Checkpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { publishedClassifier } from '../../src-enclave/ml/model/heads/published-classifier.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { floatTensor, readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { integerTensor } from '../support/integer-tensor.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { initialParameters } from '../../src-enclave/workflows/runs/run-model.ts';

const models = [
  'sentence-transformers/all-MiniLM-L6-v2',
  'sentence-transformers/all-MiniLM-L12-v2',
  'sentence-transformers/all-mpnet-base-v2',
  'sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2',
  'intfloat/e5-small-v2',
  'cross-encoder/ms-marco-MiniLM-L6-v2',
  'distilbert/distilbert-base-uncased',
  'distilbert/distilbert-base-uncased-finetuned-sst-2-english',
  'google-bert/bert-base-uncased',
  'google-bert/bert-base-cased',
  'google-bert/bert-base-multilingual-cased',
  'dslim/bert-base-NER',
  'FacebookAI/roberta-base',
  'FacebookAI/xlm-roberta-base',
  'distilbert/distilgpt2',
  'openai-community/gpt2',
];

const { values: options } = parseArgs({
  options: { python: { type: 'string', default: 'python3' }, only: { type: 'string', default: '' } },
});
const root = join(import.meta.dirname, '../..');
const textsSchema = z.record(z.string(), z.array(z.string()));
const texts = Object.values(
  textsSchema.parse(JSON.parse(readFileSync(join(root, 'tests/fixtures/texts/five-languages.json'), 'utf8'))),
).flat();
/** Those of which hidden states are compared: every tenth. */
const computed = texts.flatMap((_, index) => (index % 10 === 0 ? [index] : []));
const batchSize = 4;

type Pass = { readonly hidden: Float32Array; readonly logits: Float32Array };

/** The last hidden states of all tokens one after the other, and the logits of each text. */
async function forward(checkpoint: Checkpoint, idsOfTexts: readonly (readonly number[])[]): Promise<Pass> {
  const { config } = checkpoint;
  const published = publishedClassifier(checkpoint);
  const head = published?.head ?? { kind: 'languageModel' as const };
  const bare = { rankPattern: {}, alphaPattern: {}, layersToTransform: null, isRankStabilized: false, dropout: 0 };
  const definition = new ModelDefinition(
    config,
    published === null ? { kind: 'lora', rank: 1, alpha: 0, targets: 'all-linear', ...bare } : { kind: 'head' },
    head,
  );
  const executor = new OnnxExecutor(weightSource(checkpoint.weights), { threads: 1 });
  const parameters = initialParameters(definition, 0, checkpoint);
  const hidden: Float32Array[] = [];
  const logits: Float32Array[] = [];
  for (let start = 0; start < idsOfTexts.length; start += batchSize) {
    const batch = idsOfTexts.slice(start, start + batchSize);
    const tokens = Math.ceil(Math.max(...batch.map((ids) => ids.length)) / 16) * 16;
    const bucket = { batch: batch.length, tokens };
    const whole = definition.inspection(bucket);
    const wanted = published === null ? ['last'] : ['last', 'logits'];
    const outputs = new Map(wanted.map((name) => [name, expectDefined(whole.outputs.get(name), name)]));
    const program = await executor.compile({ ...whole, outputs });
    const grid = (value: (ids: readonly number[], at: number) => number): Int32Array =>
      Int32Array.from(batch.flatMap((ids) => Array.from({ length: tokens }, (_, at) => value(ids, at))));
    const inputs = new Map([
      ['ids', grid((ids, at) => ids[at] ?? config.padTokenId ?? 0)],
      ['mask', grid((ids, at) => (at < ids.length ? 1 : 0))],
      ['typeIds', grid(() => 0)],
      ['positions', grid((_, at) => at)],
    ]);
    const result = await program.run({ inputs, parameters, dropout: { seed: 0, step: 0 } });
    await program.dispose();
    const last = expectDefined(result.outputs.get('last'), 'last');
    const size = config.hiddenSize;
    for (const [row, ids] of batch.entries())
      hidden.push(last.slice(row * tokens * size, (row * tokens + ids.length) * size));
    logits.push(result.outputs.get('logits')?.slice() ?? new Float32Array());
  }
  await executor.dispose();
  return { hidden: joined(hidden), logits: joined(logits) };
}

function joined(parts: readonly Float32Array[]): Float32Array {
  const whole = new Float32Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

function largestDifference(ours: Float32Array, theirs: Float32Array): number {
  if (ours.length !== theirs.length) return Number.NaN;
  return theirs.reduce((largest, value, at) => Math.max(largest, Math.abs(value - (ours[at] ?? Number.NaN))), 0);
}

const scratch = mkdtempSync(join(tmpdir(), 'cloister-models-'));
/** Its own data folder, and no cache of other programs: everything comes from the hub. */
const environment = { ...process.env, CLOISTER_HOME: join(scratch, 'home'), HF_HOME: join(scratch, 'cache') };

function cloister(...words: readonly string[]): string {
  const program = [join(root, 'src-enclave/programs/cli/main.ts'), ...words];
  const end = spawnSync(process.execPath, program, { encoding: 'utf8', env: environment });
  if (end.status === 0) return end.stdout;
  throw new Error(end.stderr.trim().split('\n').at(-1));
}

const peer = spawn(options.python, [join(root, 'tests/bench/published_models.py')], {
  env: environment,
  stdio: ['pipe', 'pipe', 'ignore'],
});
const answers = createInterface({ input: peer.stdout })[Symbol.asyncIterator]();

async function askPeer(request: object): Promise<void> {
  peer.stdin.write(`${JSON.stringify(request)}\n`);
  const { value, done } = await answers.next();
  if (done === true || value !== '') throw new Error(`transformers: ${value ?? 'it ended'}`);
}

const infoSchema = z.object({
  model: z.object({ modelType: z.string(), parameters: z.number(), sizeBytes: z.number(), path: z.string() }),
});

async function rowOf(repo: string): Promise<string> {
  const name = repo.split('/').at(-1) ?? repo;
  const started = performance.now();
  cloister('model', 'add', repo);
  const seconds = (performance.now() - started) / 1000;
  const { model } = infoSchema.parse(JSON.parse(cloister('model', 'info', name, '--json')));
  const checkpoint = openCheckpoint(model.path);
  const hasLogits = publishedClassifier(checkpoint) !== null;
  const out = join(scratch, 'reference.safetensors');
  await askPeer({ repo, folder: model.path, texts, computed, has_logits: hasLogits, out });
  const theirs = readSafetensorsFile(out);
  const [lengths, ids] = [integerTensor(theirs, 'lengths').values, integerTensor(theirs, 'ids').values];
  let [at, equal] = [0, 0];
  const idsOfTexts = texts.map((text, index) => {
    const wanted = [...ids.subarray(at, (at += lengths[index] ?? 0))];
    const found = checkpoint.tokenizer().encode(text, { addSpecialTokens: true }).ids;
    if (found.join() === wanted.join()) equal += 1;
    else process.stderr.write(`${JSON.stringify(text)}\n  ours   ${found.join()}\n  theirs ${wanted.join()}\n`);
    return wanted;
  });
  const pass = await forward(
    checkpoint,
    computed.map((index) => expectDefined(idsOfTexts[index], 'ids')),
  );
  checkpoint.close();
  cloister('model', 'remove', name);
  const states = largestDifference(pass.hidden, floatTensor(theirs, 'hidden').values);
  const logits = hasLogits ? largestDifference(pass.logits, floatTensor(theirs, 'logits').values) : null;
  const cells = [
    repo,
    model.modelType,
    `${Math.round(model.parameters / 1e6)} M`,
    `${Math.round(model.sizeBytes / 1e6)} MB`,
    seconds.toFixed(0),
    `${equal} of ${texts.length}`,
    states.toExponential(0) + (logits === null ? '' : `, logits ${logits.toExponential(0)}`),
  ];
  return `| ${cells.join(' | ')} |`;
}

process.stdout.write('| model | family | weights | on disk | added in s | same tokens | largest difference |\n');
process.stdout.write('| --- | --- | ---: | ---: | ---: | ---: | ---: |\n');
for (const repo of models.filter((name) => name.includes(options.only))) {
  const row = await rowOf(repo).catch((error: unknown) => `| ${repo} | ${String(error)} |`);
  process.stdout.write(`${row}\n`);
}
peer.stdin.end();
rmSync(scratch, { recursive: true, force: true });
process.exit();
