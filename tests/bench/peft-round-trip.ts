// Adapters with a classifier to PEFT and back, for each family: ours is loaded by PEFT, saved by it, and opened here again. The three
// logits of a text must be the same each time. Usage: node tests/bench/peft-round-trip.ts PYTHON, one with torch and peft.

import { spawn } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { joinParameters, sharedFloats } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { initialValues } from '../../src-enclave/ml/model/adapters/adapter.ts';
import { loadAdapter, saveAdapter, type LoadedAdapter } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { publishedPooling } from '../../src-enclave/ml/model/adapters/stored-head.ts';
import { openCheckpoint, type Checkpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { isEncoder } from '../../src-enclave/ml/model/config.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { goldenNames, goldenPath } from '../support/golden.ts';
import { makeExecutor, runOnce } from '../support/golden-models.ts';

const [python = 'python3'] = process.argv.slice(2);
const classes = 3;
const ids = [7, 31, 9, 54, 12, 88, 23, 5];
const lora = {
  kind: 'lora',
  rank: 4,
  alpha: 8,
  dropout: 0,
  isRankStabilized: false,
  targets: 'all-linear',
  rankPattern: {},
  alphaPattern: {},
  layersToTransform: null,
} as const;

type Answerer = Pick<LoadedAdapter, 'definition' | 'parameters'>;

async function logitsOf(checkpoint: Checkpoint, { definition, parameters }: Answerer): Promise<readonly number[]> {
  const executor = makeExecutor('onnx', checkpoint);
  const flat = sharedFloats(definition.layout.length);
  joinParameters(definition.layout, parameters, flat);
  const inputs = {
    ids: Int32Array.from(ids),
    mask: new Int32Array(ids.length).fill(1),
    typeIds: new Int32Array(ids.length),
    positions: Int32Array.from(ids.keys()),
    lastRows: Int32Array.of(ids.length - 1),
  };
  const program = definition.inspection({ batch: 1, tokens: ids.length });
  const { outputs } = await runOnce(executor, program, inputs, flat);
  await executor.dispose();
  return [...(outputs.get('logits') ?? [])];
}

function drawn(checkpoint: Checkpoint): Answerer {
  const { config } = checkpoint;
  const isRead = isEncoder(config);
  const pooling = publishedPooling(config);
  const module = isRead ? 'classifier' : 'score';
  const head = { kind: 'classification', pooling, classes, module, dropout: 0 } as const;
  const definition = new ModelDefinition(
    config,
    { ...lora, targets: [...new Set(Object.values(config.attentionModules))] },
    head,
  );
  const parameters = definition.parameters.map((parameter) => {
    const init = { kind: 'normal', deviation: 0.3 } as const;
    const values = initialValues({ ...parameter, init }, createRandom(1, parameter.name));
    return [parameter.name, { shape: parameter.shape, values }] as const;
  });
  return { definition, parameters: new Map(parameters) };
}

const peer = spawn(python, [join(import.meta.dirname, 'peft_round_trip.py')], { stdio: ['pipe', 'pipe', 'ignore'] });
const answers = createInterface({ input: peer.stdout })[Symbol.asyncIterator]();
const furthest = (a: readonly number[], b: readonly number[]): number =>
  a.reduce((most, value, at) => Math.max(most, Math.abs(value - (b[at] ?? Number.NaN))), 0);

const scratch = mkdtempSync(join(tmpdir(), 'cloister-peft-'));
const families = goldenNames('models').filter((name) => !/_(bf16|fp16|sharded|rope3|untied)/.test(name));
process.stdout.write(
  '| family | classifier reads | PEFT against ours | back against ours |\n| --- | --- | ---: | ---: |\n',
);
for (const name of families) {
  const base = join(scratch, name);
  cpSync(goldenPath('models', name), base, { recursive: true });
  const checkpoint = openCheckpoint(base);
  const ours = drawn(checkpoint);
  const [folder, back] = [join(scratch, `${name}-ours`), join(scratch, `${name}-back`)];
  await saveAdapter(folder, { ...ours, prefixTable: null, baseModel: base, sidecar: null });
  const expected = await logitsOf(checkpoint, ours);
  peer.stdin.write(`${JSON.stringify([base, folder, back, ids, classes])}\n`);
  const { value } = await answers.next();
  const theirs: unknown = JSON.parse(value ?? '"it ended"');
  const { head } = ours.definition;
  const reads = head.kind === 'classification' ? head.pooling : '';
  if (Array.isArray(theirs)) {
    const again = await logitsOf(checkpoint, loadAdapter(back, checkpoint.config, checkpoint.weights));
    const differences = [furthest(expected, theirs.map(Number)), furthest(expected, again)];
    process.stdout.write(`| ${name} | ${reads} | ${differences.map((one) => one.toExponential(0)).join(' | ')} |\n`);
  } else process.stdout.write(`| ${name} | ${reads} | ${String(theirs)} |\n`);
}
peer.stdin.end();
rmSync(scratch, { recursive: true, force: true });
process.exit();
