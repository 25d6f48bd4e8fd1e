// Gemma 3 and Phi as they are published; their numbers are in the golden suites.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { parseModelConfig } from '../../../src-enclave/ml/model/parse-config.ts';
import { loadFolderTokenizer } from '../../../src-enclave/ml/model/tokenizer/load.ts';
import {
  floatTensors,
  readSafetensorsFile,
  writeSafetensorsFile,
} from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import { generativeModelsFor } from '../../../src-enclave/common/schemas/results/suggested-models.ts';
import { record } from '../../support/golden-models.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const fixture = (...parts: readonly string[]): string => join(import.meta.dirname, '../../fixtures/golden', ...parts);
const json = (...parts: readonly string[]) => record(JSON.parse(readFileSync(fixture(...parts), 'utf8')));

it('fills the partial configuration of a multimodal Gemma with the defaults of transformers', () => {
  const text_config = {
    hidden_size: 2560,
    intermediate_size: 10_240,
    num_hidden_layers: 34,
    rope_scaling: { factor: 8, rope_type: 'linear' },
    sliding_window: 1024,
  };
  expect(parseModelConfig({ model_type: 'gemma3', eos_token_id: [1, 106], text_config }, 'config.json')).toMatchObject({
    vocabSize: 262_208,
    heads: 8,
    keyValueHeads: 4,
    headDim: 256,
    ropeTheta: 1e6,
    ropeScaling: { factors: Array.from({ length: 128 }, () => 8) },
    attentionScale: 1 / 16,
    isTied: true,
    eosTokenIds: [1, 106],
    sliding: { window: 1024, ropeTheta: 1e4, isSliding: Array.from({ length: 34 }, (_, layer) => layer % 6 !== 5) },
  });
});

it.each(['language_model.model.', 'model.language_model.'])('finds Gemma’s text model under %s', async (prefix) => {
  const folder = temporaryFolder();
  const own = floatTensors(readSafetensorsFile(fixture('models', 'gemma3', 'model.safetensors')));
  const tensors = new Map([...own].map(([name, tensor]) => [name.replace(/^model\./, prefix), tensor]));
  tensors.set('vision_tower.vision_model.post_layernorm.bias', { shape: [2], values: new Float32Array(2) });
  await writeSafetensorsFile(join(folder, 'model.safetensors'), tensors);
  const config = { model_type: 'gemma3', text_config: json('models', 'gemma3', 'config.json') };
  writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
  const { weights } = openCheckpoint(folder);
  const found = [...weights.tensors.values()].map(
    ({ name, shape }) => [name, { shape, values: weights.read(name) }] as const,
  );
  expect(new Map(found)).toEqual(own);
  weights.close();
});

it('allows only the image token to have no embedding', () => {
  const folder = temporaryFolder();
  const load = (content: string) => {
    const added_tokens = [{ id: 5000, content, special: true }];
    const tokenizer = { ...json('tokenizers', 'tiny_sentencepiece_bpe_style.tokenizer.json'), added_tokens };
    writeFileSync(join(folder, 'tokenizer.json'), JSON.stringify(tokenizer));
    return loadFolderTokenizer(folder, 5000);
  };
  expect(load('<image_soft_token>').tokenId('<image_soft_token>')).toBeNull();
  expect(() => load('<other>')).toThrow(/does not belong to this model/);
});

it.each([
  [{ final_logit_softcapping: 30 }, /logit soft-capping/],
  [{ use_bidirectional_attention: true }, /bidirectional attention/],
  [{ layer_types: ['full_attention'] }, /one entry for each layer/],
])('a Gemma with %j is refused', (fields, message) => {
  expect(() => parseModelConfig({ ...json('models', 'gemma3', 'config.json'), ...fields }, 'config.json')).toThrow(
    message,
  );
});

it('limits Phi to the positions that use the short factors of LongRoPE', () => {
  expect(parseModelConfig(json('models', 'phi3', 'config.json'), 'config.json').maxPositions).toBe(128);
});

it.each([
  [4e9, null],
  [8e9, 'int4'],
  [16e9, 'int8'],
  [32e9, 'stored'],
])('with %d bytes of memory, MedGemma 4B is suggested with the weights %s', (bytes, weights) => {
  expect(generativeModelsFor(bytes).find(({ repo }) => repo === 'google/medgemma-1.5-4b-it')?.weights).toBe(weights);
});
