// Model folders as they are published: what their own files say decides, not what their family usually has.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { TaskDataset } from '../../../src-enclave/data/rows/task-data.ts';
import { openCheckpoint, type Checkpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { publishedClassifier } from '../../../src-enclave/ml/model/heads/published-classifier.ts';
import { createModelStore } from '../../../src-enclave/ml/model/store/model-store.ts';
import {
  floatTensor,
  readSafetensorsFile,
  writeSafetensorsFile,
} from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { trainSchema } from '../../../src-enclave/common/options/run-options.ts';
import { defineModel } from '../../../src-enclave/workflows/runs/run-model.ts';
import { startingClassifier } from '../../../src-enclave/workflows/runs/plan/starting-classifier.ts';
import { writeRandomModel } from '../../support/random-model.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const words = ['<pad>', '<unk>', '<s>', '</s>', 'chest', 'pain', 'fever'];
const marks = { cls: ['<s>', 2], sep: ['</s>', 3] } as const;
const tokenizer = {
  added_tokens: words.slice(0, 4).map((content, id) => ({ id, content, special: true })),
  normalizer: { type: 'BertNormalizer', lowercase: true },
  pre_tokenizer: { type: 'BertPreTokenizer' },
  post_processor: { type: 'RobertaProcessing', ...marks },
  model: { type: 'WordPiece', unk_token: '<unk>', vocab: Object.fromEntries(words.map((word, id) => [word, id])) },
};
const config = {
  model_type: 'bert',
  vocab_size: words.length,
  hidden_size: 16,
  num_hidden_layers: 1,
  num_attention_heads: 2,
  intermediate_size: 16,
  max_position_embeddings: 32,
};
const addedAt = '2026-01-02T03:04:05.000Z';

it('a BERT with another family’s tokenizer uses that tokenizer’s special tokens and type IDs', async () => {
  const folder = join(temporaryFolder(), 'small-multilingual');
  await writeRandomModel(folder, config, tokenizer);
  const store = createModelStore(temporaryFolder());
  await store.add(folder, { addedAt });
  const checkpoint = openCheckpoint(await store.resolve('small-multilingual'));
  const pair = checkpoint.tokenizer().encodePair('Chest pain', 'fever', { maxTokens: 32, cut: 'longest-first' });
  checkpoint.close();
  expect(pair).toMatchObject({ ids: [2, 4, 5, 3, 3, 6, 3], typeIds: [0, 0, 0, 0, 0, 0, 0] });
});

it('reports NaN weights by name when the model is added', async () => {
  const folder = temporaryFolder();
  await writeRandomModel(folder, config, tokenizer);
  const file = readSafetensorsFile(join(folder, 'model.safetensors'));
  const tensors = new Map([...file.tensors.keys()].map((name) => [name, floatTensor(file, name)]));
  const name = [...tensors.keys()].find((key) => key.endsWith('attention.self.key.weight')) ?? '';
  const { shape, values } = tensors.get(name) ?? { shape: [], values: new Float32Array() };
  tensors.set(name, { shape, values: values.with(7, Number.NaN) });
  await writeSafetensorsFile(join(folder, 'model.safetensors'), tensors, { format: 'pt' });
  const store = createModelStore(temporaryFolder());
  await expect(store.add(folder, { addedAt })).rejects.toMatchObject({
    code: 'model-corrupt',
    message: expect.stringMatching(/attention\.self\.key\.weight contains NaN or infinite values/),
  });
  expect(await store.list()).toEqual([]);
});

/** A model with a classifier for two labels. */
async function openClassifier(architecture = 'BertForSequenceClassification'): Promise<Checkpoint> {
  const folder = temporaryFolder();
  const id2label = { 0: 'ROUTINE', 1: 'URGENT' };
  await writeRandomModel(folder, { ...config, architectures: [architecture], id2label }, tokenizer);
  const file = readSafetensorsFile(join(folder, 'model.safetensors'));
  const tensors = new Map([...file.tensors.keys()].map((name) => [name, floatTensor(file, name)]));
  const zeros = (...shape: readonly number[]) => ({ shape, values: new Float32Array(shape.reduce((a, b) => a * b)) });
  tensors.set('classifier.weight', zeros(2, 16)).set('classifier.bias', zeros(2));
  tensors.set('bert.pooler.dense.weight', zeros(16, 16)).set('bert.pooler.dense.bias', zeros(16));
  await writeSafetensorsFile(join(folder, 'model.safetensors'), tensors, { format: 'pt' });
  writeFileSync(join(folder, 'tokenizer_config.json'), '{}');
  return openCheckpoint(folder);
}

it('training starts from the published classifier if its labels match the data, and otherwise says why not', async () => {
  const checkpoint = await openClassifier();
  const rows = (labels: readonly string[]): TaskDataset => ({
    name: 'rows.csv',
    sha256: '',
    task: 'classification',
    labels,
    examples: {
      train: labels.map((_, label) => ({ row: label, first: 'fever', second: null, label, answer: null })),
      validation: [],
      test: [],
    },
    partitions: new Map(),
    rowsDropped: { withoutText: 0, withoutLabel: 0, outsideSplit: 0 },
    notes: [],
  });
  expect(publishedClassifier(checkpoint)?.labels).toEqual(['ROUTINE', 'URGENT']);
  const known = startingClassifier(checkpoint, rows(['urgent', 'routine']), false);
  expect(known.published).toMatchObject({ classes: 2, pooling: 'pooler', isPublished: true });
  expect(known.dataset.labels).toEqual(['routine', 'urgent']);
  expect(known.dataset.examples.train.map(({ label }) => label)).toEqual([1, 0]);
  const other = startingClassifier(checkpoint, rows(['ward a', 'ward b']), false);
  expect(other.published).toBe(null);
  expect(other.note?.message).toMatch(/head for other labels \(ROUTINE, URGENT\).*a new head/);
  expect(startingClassifier(checkpoint, rows(['urgent', 'routine']), true)).toMatchObject({
    published: null,
    note: null,
  });
  checkpoint.close();
  const labelsWords = await openClassifier('BertForTokenClassification');
  const begun = startingClassifier(labelsWords, rows(['urgent', 'routine']), false);
  labelsWords.close();
  expect(begun).toMatchObject({
    published: null,
    note: { code: 'last-layer-left-out', message: expect.stringMatching(/not a text classification head.*a new head/) },
  });
});

it('an encoder published without a head uses mean pooling, in runs that started with it', async () => {
  const poolingOf = (checkpoint: Checkpoint, readsMean: boolean): unknown => {
    const options = trainSchema.parse({ data: 'rows.csv', task: 'classification', text: 'a', label: 'b' });
    const { head } = defineModel(
      checkpoint,
      { ...options, targets: ['q'], alpha: 16, readsMean },
      { task: 'classification', classes: 2 },
    );
    return head.kind === 'classification' ? head.pooling : null;
  };
  const bare = await openClassifier('BertModel');
  const whole = await openClassifier('BertForMaskedLM');
  expect([poolingOf(bare, true), poolingOf(bare, false), poolingOf(whole, true)]).toEqual(['mean', 'pooler', 'pooler']);
  bare.close();
  whole.close();
});
