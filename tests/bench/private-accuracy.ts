// The table of docs/privacy.md: accuracy with and without noise that hides single people, for a new classifier over the built-in encoder,
// which stays as it is. Its hidden states are computed once; every step is then the formula of a linear classifier's gradient.
// Usage: node tests/bench/private-accuracy.ts DATA_FOLDER [--tasks ade,symptoms,rqe] [--seeds 1,2,3]

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { assetPath } from '../../src-enclave/base/assets.ts';
import { createRandom } from '../../src-enclave/base/random.ts';
import { loadDataset } from '../../src-enclave/data/task-data.ts';
import { OnnxExecutor } from '../../src-enclave/engine/onnx/onnx-executor.ts';
import { openCheckpoint } from '../../src-enclave/model/checkpoint.ts';
import { ModelDefinition } from '../../src-enclave/model/model-definition.ts';
import { weightSource } from '../../src-enclave/model/weights/weight-source.ts';
import { planNoise } from '../../src-enclave/privacy/plan-noise.ts';
import { initAdamW, updateAdamW } from '../../src-enclave/training/optimizer/adamw.ts';
import { predictedClass } from '../../src-enclave/training/evaluation/metrics.ts';
import { judgeAttack, type AttackResult } from '../../src-enclave/training/dp/membership.ts';
import { ModelSession } from '../../src-enclave/training/model-session.ts';
import { dpPasses } from '../../src-enclave/training/dp/dp-recipe.ts';
import { softmax } from '../../src-enclave/tasks/single-label/decision.ts';
import { encodeExamples } from '../../src-enclave/tasks/index.ts';
import { classOf } from '../../src-enclave/model/objectives/objective.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    tasks: { type: 'string', default: 'ade,symptoms,rqe' },
    seeds: { type: 'string', default: '1,2,3' },
  },
});
const [folder] = positionals;
if (folder === undefined) throw new Error('usage: node tests/bench/private-accuracy.ts DATA_FOLDER');
const columns: Readonly<
  Record<string, { task: 'pair' | 'classification'; text: string; pair?: string; label: string }>
> = {
  rqe: { task: 'pair', text: 'chq', pair: 'faq', label: 'entails' },
  symptoms: { task: 'classification', text: 'symptoms', label: 'condition' },
  ade: { task: 'classification', text: 'sentence', label: 'adverse' },
};
const rows = z.array(z.int());
const splits = z.record(z.string(), z.unknown()).parse(JSON.parse(readFileSync(join(folder, 'splits.json'), 'utf8')));
const splitSchema = z.object({ file: z.string(), labels: z.array(z.string()), train: rows, extra: rows, test: rows });

const checkpoint = openCheckpoint(assetPath('models', 'minilm-med'));
const executor = new OnnxExecutor(weightSource(checkpoint.weights), { threads: 1 });
const width = checkpoint.config.hiddenSize;
const scratch = mkdtempSync(join(tmpdir(), 'cloister-private-'));

type Known = { readonly state: Float32Array; readonly label: number };

async function statesOf(name: string): Promise<{ train: Known[]; test: Known[]; classes: number }> {
  const choice = columns[name];
  if (choice === undefined) throw new Error(`no task ${name}`);
  const { file, labels, train, extra, test } = splitSchema.parse(splits[name]);
  const split = join(scratch, `${name}.json`);
  writeFileSync(split, JSON.stringify({ labels, train: [...train, ...extra], val: [], test }));
  const data = await loadDataset({ ...choice, path: join(folder ?? '', file), split, seed: 1 });
  const classes = data.labels.length;
  const head = { kind: 'classification', pooling: 'mean', classes, module: 'classifier', dropout: 0 } as const;
  const session = new ModelSession(new ModelDefinition(checkpoint.config, { kind: 'head' }, head), executor);
  const none = new Float32Array(session.definition.layout.length);
  const known = async (part: 'train' | 'test'): Promise<Known[]> => {
    const options = { task: choice.task, maxTokens: 64 } as const;
    const { texts } = encodeExamples(data.examples[part], checkpoint.tokenizer(), checkpoint.config, options);
    const sorted = texts.toSorted((a, b) => a.ids.length - b.ids.length);
    const found: Known[] = [];
    for (let start = 0; start < sorted.length; start += 32) {
      const batch = sorted.slice(start, start + 32);
      const states = await session.hiddenStates(batch, 32, checkpoint.config.layers, none);
      for (const [index, label] of batch.map(classOf).entries()) {
        const tokens = states[index] ?? new Float32Array();
        const state = new Float32Array(width);
        for (const [i, value] of tokens.entries())
          state[i % width] = (state[i % width] ?? 0) + value / (tokens.length / width);
        found.push({ state, label });
      }
    }
    return found;
  };
  const result = { train: await known('train'), test: await known('test'), classes };
  await session.dispose();
  return result;
}

/** Without noise, `byHeart` learns for long, at high rates: what the attack must find, so that it is known to work. */
type Way = number | 'none' | 'byHeart';

/** Share of test rows that are right, and of guesses whether a text was learned, by how likely its answer is (docs/security.md). */
function tried(
  { train, test, classes }: Awaited<ReturnType<typeof statesOf>>,
  way: Way,
  seed: number,
): { readonly accuracy: number; readonly attack: AttackResult } {
  // As the recipe has it, but for its rounding to a power of two.
  const sampleRate = 1 / 16;
  const isByHeart = way === 'byHeart';
  const steps = Math.round((isByHeart ? 200 : dpPasses(false)) / sampleRate);
  const noise = typeof way === 'number' ? planNoise({ sampleRate, steps }, way, 1e-5).noiseMultiplier : 0;
  const mostLength = isByHeart ? 1e9 : 0.1;
  const random = createRandom(seed, 'head');
  const size = classes * (width + 1);
  const weights = Float32Array.from({ length: size }, (_, i) => (i % (width + 1) < width ? 0.02 * random.normal() : 0));
  const adam = initAdamW(size);
  const answer = ({ state }: Known): Float64Array =>
    softmax(
      Float32Array.from({ length: classes }, (_, label) => {
        const start = label * (width + 1);
        let sum = weights[start + width] ?? 0;
        for (let i = 0; i < width; i++) sum += (weights[start + i] ?? 0) * (state[i] ?? 0);
        return sum;
      }),
    );
  for (let step = 0; step < steps; step++) {
    const sum = new Float32Array(size);
    for (const one of train) {
      if (random.uniform() >= sampleRate) continue;
      const slope = answer(one).map((share, label) => share - (label === one.label ? 1 : 0));
      const length = Math.hypot(...slope) * Math.sqrt(1 + one.state.reduce((all, value) => all + value * value, 0));
      const factor = Math.min(1, mostLength / (length + 1e-6));
      for (let label = 0; label < classes; label++) {
        const [start, part] = [label * (width + 1), factor * (slope[label] ?? 0)];
        for (let i = 0; i < width; i++) sum[start + i] = (sum[start + i] ?? 0) + part * (one.state[i] ?? 0);
        sum[start + width] = (sum[start + width] ?? 0) + part;
      }
    }
    const people = sampleRate * train.length;
    for (let i = 0; i < size; i++)
      sum[i] = ((sum[i] ?? 0) + (noise > 0 ? noise * mostLength * random.normal() : 0)) / people;
    const learningRate = (isByHeart ? 0.05 : 0.02) * ((steps - step) / steps);
    const segments = [{ start: 0, end: size, learningRate, weightDecay: 0 }];
    updateAdamW(adam, weights, sum, { segments, betas: [0.9, 0.999], epsilon: 1e-8 });
  }
  const surenessOf = (some: readonly Known[]): number[] =>
    createRandom(1, 'order').shuffle(some.map((one) => Math.log((answer(one)[one.label] ?? 0) + 1e-12)));
  return {
    accuracy: test.filter((one) => predictedClass(answer(one)) === one.label).length / test.length,
    attack: judgeAttack(surenessOf(train), surenessOf(test)),
  };
}

for (const task of values.tasks.split(',')) {
  const known = await statesOf(task);
  for (const seed of values.seeds.split(',').map(Number)) {
    const cells = (['none', 8, 3, 1, 'byHeart'] as const).map((way) => {
      const { accuracy, attack } = tried(known, way, seed);
      const [right, error] = [100 * attack.right, 200 * attack.error].map((value) => value.toFixed(1));
      return `${way}: ${(100 * accuracy).toFixed(1)}, guesses ${right} ± ${error}`;
    });
    process.stdout.write(`| ${[task, known.train.length, `seed ${seed}`, ...cells].join(' | ')} |\n`);
  }
}
rmSync(scratch, { recursive: true, force: true });
await executor.dispose();
checkpoint.close();
