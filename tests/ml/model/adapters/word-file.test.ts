// Any release must apply a word head as its author's release does, or refuse it.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { vectorOf } from '../../../../src-enclave/common/base/named-tensors.ts';
import { readSidecar } from '../../../../src-enclave/ml/model/adapters/adapter-files.ts';
import { readWordHead, wordFileName, wordTensors } from '../../../../src-enclave/ml/model/adapters/word-file.ts';
import type { WordHead } from '../../../../src-enclave/ml/model/heads/word-head.ts';
import { writeSafetensorsFile } from '../../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { packModel, unpackModel } from '../../../../src-enclave/ml/training/linear/published-model.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { trainedModel } from '../../../workflows/export/trained-models.ts';

const ones = (length: number): Float32Array => new Float32Array(length).fill(1);
const plain: WordHead = { terms: ones(1), idf: ones(1), weight: ones(2), bias: ones(2), chars: null };
const withMarks: WordHead = { ...plain, profile: { traits: ones(1), fields: ones(3) }, usualAssertions: ones(2) };

it.each([
  ['without', 1, plain],
  ['with', 2, withMarks],
])('saves a word head %s review tensors with schema %i, and reads it whole', async (_, schema, words) => {
  const folder = await trainedModel('bert', { pooling: 'mean', words });
  expect(readSidecar(folder)?.schema).toBe(schema);
  expect(readWordHead(folder, 2)).toEqual(words);
});

it('refuses an unknown tensor in a file and in a study’s model', async () => {
  const folder = temporaryFolder();
  const unknown = vectorOf(ones(2));
  await writeSafetensorsFile(
    join(folder, wordFileName),
    new Map(wordTensors(withMarks)).set('newer_assertions', unknown),
  );
  expect(() => readWordHead(folder, 2)).toThrow('needs a newer version of Cloister');
  const published = new Map(packModel({ adapter: new Map(), words: withMarks, decision: null }, null));
  expect(unpackModel(published, 2).words).toEqual(withMarks);
  expect(() => unpackModel(published.set('model/newer_assertions', unknown), 2)).toThrow('needs a newer version');
});
