// A language model that labels words: the built-in encoder with a head of its own, as published models have one.

import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';

import { assetPath } from '../../../src-enclave/common/base/assets.ts';
import { withLabels } from '../../../src-enclave/data/identifiers/second-detector.ts';
import { wordDetectors } from '../../../src-enclave/workflows/runs/word-detectors.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const anObject = z.record(z.string(), z.unknown());
const hiddenSize = 384;
const labels = ['O', 'B-PER', 'B-LOC'];

/** Its head says the same of every word: the label whose bias is largest. */
function labellingModel(folder: string, bias: readonly number[]): string {
  const path = join(folder, 'labels-words');
  cpSync(assetPath('models', 'minilm-med'), path, { recursive: true });
  renameSync(join(path, 'model.safetensors'), join(path, 'encoder.safetensors'));
  const encoder = readFileSync(join(path, 'encoder.safetensors'));
  const names = Object.keys(
    anObject.parse(JSON.parse(encoder.subarray(8, 8 + Number(encoder.readBigUInt64LE())).toString('utf8'))),
  ).filter((name) => name !== '__metadata__');
  const weightBytes = labels.length * hiddenSize * 4;
  const header = Buffer.from(
    JSON.stringify({
      'classifier.weight': { dtype: 'F32', shape: [labels.length, hiddenSize], data_offsets: [0, weightBytes] },
      'classifier.bias': { dtype: 'F32', shape: [labels.length], data_offsets: [weightBytes, weightBytes + 12] },
    }),
  );
  const length = Buffer.alloc(8);
  length.writeBigUInt64LE(BigInt(header.length));
  const values = Buffer.from(Float32Array.from([...Array.from({ length: weightBytes / 4 }, () => 0), ...bias]).buffer);
  writeFileSync(join(path, 'head.safetensors'), Buffer.concat([length, header, values]));
  const weightMap = Object.fromEntries([
    ...names.map((name) => [name, 'encoder.safetensors']),
    ['classifier.weight', 'head.safetensors'],
    ['classifier.bias', 'head.safetensors'],
  ]);
  writeFileSync(join(path, 'model.safetensors.index.json'), JSON.stringify({ metadata: {}, weight_map: weightMap }));
  const config = anObject.parse(JSON.parse(readFileSync(join(path, 'config.json'), 'utf8')));
  writeFileSync(
    join(path, 'config.json'),
    JSON.stringify({
      ...config,
      architectures: ['BertForTokenClassification'],
      id2label: Object.fromEntries(labels.entries()),
    }),
  );
  return path;
}

it('labels every word with its offsets, however long the text is', async () => {
  const folder = temporaryFolder();
  const detectors = wordDetectors({ cores: 1, dataRoot: folder, storeRoot: join(folder, 'store') });
  const detector = await detectors.open(labellingModel(folder, [0, 1, 0]));
  onTestFinished(async () => await detector.close());
  const text = Array.from({ length: 150 }, (_, index) => `Word${index}, then`).join(' ');
  const found = await detector.label(text);
  expect(found.every(({ label }) => label === 'B-PER')).toBe(true);
  expect(found.map(({ start, end }) => text.slice(start, end))).toEqual(text.match(/\w+|,/gu));
});

it('refuses a model that labels no words', async () => {
  const detectors = wordDetectors({
    cores: 1,
    dataRoot: temporaryFolder(),
    storeRoot: join(temporaryFolder(), 'store'),
  });
  await expect(detectors.open('minilm-med')).rejects.toMatchObject({ code: 'model-unsupported' });
  expect(await detectors.list()).toEqual([]);
});

it('adds the names and places that the model found, except diseases, drugs and ordinary words', () => {
  const text = 'Zorblat saw her. Parkinson and Ibuprofen were discussed in Qwertzheim.';
  const labelled = [...text.matchAll(/\p{Lu}\p{L}+/gu)].map(({ 0: word, index }) => ({
    start: index,
    end: index + word.length,
    label: word.endsWith('heim') ? 'B-LOC' : 'B-PER',
  }));
  const found = withLabels(text, [], labelled).map(
    ({ class: name, start, end }) => `${name} ${text.slice(start, end)}`,
  );
  expect(found).toEqual(['name Zorblat', 'place Qwertzheim']);
});
