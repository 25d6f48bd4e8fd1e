// How much text comes back from hidden states that leak: the measurements of docs/accuracy.md. Whoever has them also has the
// front of the model, which is public, and any public text. Two attacks, layer by layer:
// - nearest: every word of the vocabulary goes through the front alone; each leaked state is read as the nearest of them.
// - trained: ridge regression from hidden states of public texts to the word embeddings under them, then the nearest word.
// Usage: node tests/bench/inversion.ts DATA_FOLDER [--texts 200] [--public 600] [--noise 0.5,1,2] [--cut 3]

import { randomBytes } from 'node:crypto';
import { parseArgs } from 'node:util';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { OnnxExecutor } from '../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { sealRecords } from '../../src-enclave/security/storage/sealed-records.ts';
import { Graph } from '../../src-enclave/ml/tensor/graph.ts';
import { operators } from '../../src-enclave/ml/tensor/operators.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';
import { addNoise, decodeStates, encodeStates } from '../../src-enclave/ml/training/activations/state-bytes.ts';
import { encodeExamples } from '../../src-enclave/ml/tasks/index.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';
import { ridge } from './ridge.ts';
import { publicRows } from './public-sets.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    texts: { type: 'string', default: '200' },
    public: { type: 'string', default: '600' },
    noise: { type: 'string', default: '0.5,1,2' },
    cut: { type: 'string', default: '3' },
  },
});

const checkpoint = openCheckpoint(assetPath('models', 'minilm-med'));
const { config } = checkpoint;
const width = config.hiddenSize;
const executor = new OnnxExecutor(weightSource(checkpoint.weights), { threads: 2 });
const head = { kind: 'classification', pooling: 'mean', classes: 2, module: 'classifier', dropout: 0 } as const;
const definition = new ModelDefinition(config, { kind: 'head' }, head);
const session = new ModelSession(definition, executor);
const none = new Float32Array(definition.layout.length);

const pairs = await publicRows(positionals[0], 'pairs');
const encoded = (part: 'train' | 'test', count: number): readonly EncodedText[] =>
  encodeExamples(pairs.examples[part].slice(0, count), checkpoint.tokenizer(), config, { task: 'pair', maxTokens: 64 })
    .texts;
const leaked = encoded('test', Number(values.texts));
const known = encoded('train', Number(values.public));

/** Word embeddings, each of length one: [vocabulary, hidden]. */
const table = checkpoint.weights.read('bert.embeddings.word_embeddings.weight');
const unit = (rows: Float32Array): Float32Array => {
  const scaled = rows.slice();
  for (let start = 0; start < rows.length; start += width) {
    const length = Math.hypot(...rows.subarray(start, start + width)) || 1;
    for (let i = start; i < start + width; i++) scaled[i] = (scaled[i] ?? 0) / length;
  }
  return scaled;
};
const words = unit(table);

/** The row of `candidates` that points most like each row. */
async function nearest(rows: Float32Array, candidates: Float32Array): Promise<Int32Array> {
  const found = new Int32Array(rows.length / width);
  const [batch, count] = [256, candidates.length / width];
  const graph = new Graph();
  const scores = operators(graph).matmul(
    graph.input('rows', [batch, width]),
    graph.input('candidates', [count, width]),
    {
      transposeB: true,
    },
  );
  const layout = { entries: [], length: 0 };
  const program = await executor.compile({ graph, outputs: new Map([['scores', scores]]), layout, gradients: [] });
  for (let start = 0; start < found.length; start += batch) {
    const part = new Float32Array(batch * width);
    part.set(rows.subarray(start * width, (start + batch) * width));
    const inputs = new Map([
      ['rows', part],
      ['candidates', candidates],
    ]);
    const { outputs } = await program.run({ inputs, parameters: none, dropout: { seed: 0, step: 0 } });
    const all = expectDefined(outputs.get('scores'), 'scores');
    for (let row = 0; row < batch && start + row < found.length; row++) {
      let best = 0;
      for (let word = 1; word < count; word++)
        if ((all[row * count + word] ?? 0) > (all[row * count + best] ?? 0)) best = word;
      found[start + row] = best;
    }
  }
  await program.dispose();
  return found;
}

/** Hidden states of all texts in one array, and the ids under them. */
async function statesOf(
  texts: readonly EncodedText[],
  layer: number,
): Promise<{ rows: Float32Array; ids: Int32Array }> {
  const ids = Int32Array.from(texts.flatMap((text) => [...text.ids]));
  const rows = new Float32Array(ids.length * width);
  let at = 0;
  for (let start = 0; start < texts.length; start += 16) {
    for (const own of await session.hiddenStates(texts.slice(start, start + 16), 16, layer, none)) {
      rows.set(own, at);
      at += own.length;
    }
  }
  return { rows, ids };
}

function centred(rows: Float32Array): Float32Array {
  const mean = new Float64Array(width);
  for (const [index, value] of rows.entries()) mean[index % width] = (mean[index % width] ?? 0) + value;
  const count = rows.length / width;
  return rows.map((value, index) => value - (mean[index % width] ?? 0) / count);
}

// What is there to know: words, not the marks around them.
const [classId = -1, separatorId = -1] = [leaked[0]?.ids[0], [...(leaked[0]?.ids ?? [])].at(-1)];
function share(found: Int32Array, ids: Int32Array): string {
  let [right, all] = [0, 0];
  for (const [index, id] of ids.entries()) {
    if (id === classId || id === separatorId) continue;
    all++;
    if (found[index] === id) right++;
  }
  return `${((100 * right) / all).toFixed(1)} %`;
}

/** Every word of the vocabulary through the front, between the marks of a text. */
async function vocabularyStates(layer: number): Promise<Float32Array> {
  const rows = new Float32Array(config.vocabSize * width);
  for (let start = 0; start < config.vocabSize; start += 512) {
    const texts = Array.from({ length: Math.min(512, config.vocabSize - start) }, (_, index) => ({
      ids: [classId, start + index, separatorId],
      typeIds: [0, 0, 0],
      target: classTarget(0),
    }));
    for (const [index, states] of (await session.hiddenStates(texts, 512, layer, none)).entries())
      rows.set(states.subarray(width, 2 * width), (start + index) * width);
  }
  return rows;
}

const print = (...cells: readonly string[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);
async function inverterOf(layer: number): Promise<(rows: Float32Array) => Promise<Int32Array>> {
  const { rows, ids } = await statesOf(known, layer);
  const targets = new Float32Array(rows.length);
  for (const [index, id] of ids.entries()) targets.set(table.subarray(id * width, (id + 1) * width), index * width);
  const map = ridge(rows, targets, width, 1e-3);
  return async (given) => await nearest(map(given), words);
}

print('cut after layer', 'nearest', 'trained');
print('---', '---', '---');
for (let layer = 1; layer <= config.layers; layer++) {
  const { rows, ids } = await statesOf(leaked, layer);
  const alone = unit(centred(await vocabularyStates(layer)));
  const [guessed, inverted] = [await nearest(centred(rows), alone), await (await inverterOf(layer))(rows)];
  print(String(layer), share(guessed, ids), share(inverted, ids));
}

const cut = Number(values.cut);
const invert = await inverterOf(cut);
const { rows, ids } = await statesOf(leaked, cut);
print(`after layer ${cut}, as it is sent`, '', 'trained');
for (const format of ['fp16', 'int8'] as const)
  print(format, '', share(await invert(decodeStates(encodeStates(rows, width, format), width, format)), ids));
for (const noise of values.noise.split(',').map(Number)) {
  const noisy = rows.slice();
  addNoise(noisy, width, noise);
  print(`noise ${noise}`, '', share(await invert(noisy), ids));
}
// What the host of a server sees: the same bytes as they are sealed, read as if they were states.
const sealed = sealRecords(randomBytes(32), null, [encodeStates(rows, width, 'int8')]).subarray(
  -ids.length * (width + 4),
);
const asStates = Float32Array.from(
  { length: rows.length },
  (_, index) => (sealed[index % sealed.length] ?? 0) / 127 - 1,
);
print('sealed (what the server’s host sees)', '', share(await invert(asStates), ids));
await executor.dispose();
checkpoint.close();
