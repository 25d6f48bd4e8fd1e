// How many words come back from what hospitals send while they train together: the table of docs/accuracy.md. The built-in model with the
// usual adapter, some steps after its start; questions of RQE, several to a hospital. With --model one of the family of Llama, which
// learns to write MedQuAD's answers.
// Usage: node tests/bench/words-in-span.ts DATA_FOLDER [--model SmolLM2-135M-Instruct.Q4_1.gguf] [--hospitals 6] [--tokens 32] [--only WORDS]

import { randomBytes } from 'node:crypto';
import { parseArgs } from 'node:util';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { OnnxExecutor } from '../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { flatParameters, splitParameters } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { readTotals, summandOf } from '../../src-enclave/federation/shared/summand.ts';
import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { planNoise } from '../../src-enclave/security/privacy/plan-noise.ts';
import { initialParameters } from '../../src-enclave/workflows/runs/run-model.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { DpSgdGradients } from '../../src-enclave/ml/training/dp/dp-sgd.ts';
import { linearSchedule } from '../../src-enclave/ml/training/optimizer/schedule.ts';
import { Trainer } from '../../src-enclave/ml/training/trainer.ts';
import { stepViews } from '../security/secagg/step-views.ts';
import { maskedView } from '../security/secagg/summing.ts';
import { judgeWords, WordFinder } from '../support/words-in-span.ts';
import { encodeExamples } from '../../src-enclave/ml/tasks/index.ts';
import { publicRows } from './public-sets.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    hospitals: { type: 'string', default: '6' },
    tokens: { type: 'string', default: '32' },
    model: { type: 'string' },
    /** Lines with these words. */
    only: { type: 'string', default: '' },
  },
});
const [hospitals, maxTokens] = [Number(values.hospitals), Number(values.tokens)];
const print = (...cells: readonly string[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);

const checkpoint = openCheckpoint(values.model ?? assetPath('models', 'minilm-med'));
const { config } = checkpoint;
const weights = weightSource(checkpoint.weights);
const executor = new OnnxExecutor(weights, { threads: 2 });
const writes = values.model !== undefined;

const { train } = (await publicRows(positionals[0], writes ? 'answers' : 'pairs')).examples;
const questions = [...new Map(train.map((example) => [example.first, { ...example, second: null }])).values()];
const task = writes ? 'generation' : 'classification';
const { texts } = encodeExamples(questions, checkpoint.tokenizer(), config, { task, maxTokens });
const wordsOf = (some: readonly EncodedText[]): readonly number[] => [...new Set(some.flatMap(({ ids }) => [...ids]))];
const dictionary = wordsOf(texts);
/** Words that the attacker asks about, those of all hospitals among them. */
const asked = 1000;
const none = { seed: 0, step: 0 };
// Others than those of the hospitals.
const steps = writes ? 8 : 30;

/** A session with LoRA of a rank on queries and values, and values that a few steps on other texts have led to. */
async function begun(rank: number): Promise<{ session: ModelSession; start: Float32Array }> {
  const lora = { kind: 'lora', rank, alpha: 2 * rank, dropout: 0, isRankStabilized: false } as const;
  const targets = writes ? ['q_proj', 'v_proj'] : ['query', 'value'];
  const where = { targets, rankPattern: {}, alphaPattern: {}, layersToTransform: null } as const;
  const classifier = { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 } as const;
  const head = writes ? ({ kind: 'languageModel' } as const) : classifier;
  const definition = new ModelDefinition({ ...config, hiddenDropout: 0 }, { ...lora, ...where }, head);
  const session = new ModelSession(definition, executor);
  const initial = initialParameters(definition, 1, checkpoint);
  const trainer = trainerOf(session, texts.slice(-16 * steps), initial);
  for await (const _ of trainer.run());
  return { session, start: trainer.parameters.slice() };
}

function trainerOf(session: ModelSession, own: readonly EncodedText[], initial: Float32Array): Trainer {
  const rates = { learningRate: 1e-3, headLearningRate: 5e-3, weightDecay: 0, maxGradientNorm: 1 };
  const order = { seed: 1, stream: 0, epochs: 1, firstEpoch: 0, batchSize: 16, microBatchSize: 16 };
  return new Trainer(session, own, { ...rates, ...order, schedule: linearSchedule(steps, 0) }, { initial });
}

type View = (session: ModelSession, own: readonly EncodedText[], start: Float32Array) => Promise<Float32Array>;
const gradientOf: View = async (session, own, start) =>
  (await session.step(own, own.length, own.length, start, none)).gradients.slice();
const changeOf: View = async (session, own, start) => {
  const trainer = trainerOf(session, own, start);
  for await (const _ of trainer.run());
  return trainer.parameters.map((value, index) => value - (start[index] ?? 0));
};
const hiddenChangeOf: View = async (session, own, start) => {
  const { layout } = session.definition;
  const [from, rounding] = [splitParameters(layout, start), { hospitals: 3, mostRows: own.length }];
  const change = await changeOf(session, own, start);
  const adapter = splitParameters(
    layout,
    start.map((value, index) => value + (change[index] ?? 0)),
  );
  const open = summandOf(from, { adapter, examples: own.length, loss: 1 }, Infinity, rounding);
  const read = readTotals(from, maskedView(open, own[0]?.ids[1] ?? 0), 1, rounding);
  return flatParameters(layout, read.adapter).map((value, index) => value - (start[index] ?? 0));
};
/** Of four hospitals. With `isAmongThem`, the one whose words are held against this one's is in the sum too. */
const maskedStep =
  (what: 'message' | 'sum', isAmongThem = false): View =>
  async (session, own, start) => {
    const next = (texts.findIndex((text) => text === own[0]) / own.length + 1) % hospitals;
    const places = [isAmongThem ? next : hospitals, hospitals + 1, hospitals + 2];
    const others = places.map((place) => texts.slice(place * own.length, (place + 1) * own.length));
    const gradients = [];
    for (const rows of [own, ...others]) gradients.push(await gradientOf(session, rows, start));
    return stepViews(gradients)[what];
  };
const noisy: View = async (session, own, start) => {
  const noise = planNoise({ sampleRate: 0.05, steps: 200 }, 8, 1e-5);
  const privacy = { ...noise, sampleRate: 1, clipNorm: 1, key: randomBytes(32) };
  const personal = new DpSgdGradients(own, privacy);
  return (await personal.of(session, '1', start)).gradients.slice();
};

print('what is seen', 'texts', 'rank', 'words found', 'right guesses');
print('---', '---', '---', '---', '---');
const cases: readonly (readonly [string, View, number, number])[] = [
  ['gradient', gradientOf, 1, 8],
  ['gradient', gradientOf, 4, 8],
  ['gradient', gradientOf, 8, 8],
  ['gradient', gradientOf, 16, 8],
  ['masked step: a hospital’s message', maskedStep('message'), 4, 8],
  ['masked step: whose word it is, by the sum', maskedStep('sum', true), 4, 8],
  ['masked step: whether a word is in the sum', maskedStep('sum'), 4, 8],
  ['change of a round', changeOf, 64, 8],
  ['change of a round, hidden for a sum', hiddenChangeOf, 64, 8],
  ['gradient with the noise of ε 8', noisy, 4, 8],
  ['gradient', gradientOf, 4, 64],
];
const ready = new Map<number, Awaited<ReturnType<typeof begun>>>();
for (const [what, view, rows, rank] of cases.filter(([name]) => name.includes(values.only))) {
  if (!ready.has(rank)) ready.set(rank, await begun(rank));
  const { session, start } = expectDefined(ready.get(rank), 'session');
  const groups = Array.from({ length: hospitals }, (_, place) => texts.slice(place * rows, (place + 1) * rows));
  const own = wordsOf(groups.flat());
  const words = [...new Set([...own, ...dictionary])].slice(0, Math.max(asked, own.length));
  const finder = writes
    ? await WordFinder.of(session, words, 1, weights.read('model.layers.0.input_layernorm.weight'))
    : await WordFinder.of(session, words, maxTokens);
  const scores = [];
  for (const group of groups) scores.push(finder.scores(await view(session, group, start)));
  const { found, right, error } = judgeWords(groups, scores);
  const percent = (share: number): string => (100 * share).toFixed(1);
  print(what, `${rows}`, `${rank}`, `${percent(found)} %`, `${percent(right)} ± ${percent(2 * error)}`);
}
await executor.dispose();
checkpoint.close();
