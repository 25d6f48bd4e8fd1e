// Each family as llama.cpp's converters write it: the golden checkpoints under the names of gguf-py 0.19, read back.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { expectDefined } from '../../../../src-enclave/common/base/expect.ts';
import { dequantiseGroups } from '../../../../src-enclave/ml/engine/weight-groups.ts';
import { openCheckpoint, type Checkpoint } from '../../../../src-enclave/ml/model/checkpoint.ts';
import type { ModelConfig } from '../../../../src-enclave/ml/model/config.ts';
import { inverseFrequencies } from '../../../../src-enclave/ml/model/families/rope.ts';
import { ggufBytes, type GgufTensorContent } from '../../../support/gguf-writer.ts';
import { openGolden } from '../../../support/golden-models.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

/** GGUF's name for each part of a layer, and for what is outside of layers, by transformers' name. */
const rotary = {
  'model.embed_tokens': 'token_embd',
  'model.norm': 'output_norm',
  lm_head: 'output',
  input_layernorm: 'attn_norm',
  post_attention_layernorm: 'ffn_norm',
  'self_attn.q_proj': 'attn_q',
  'self_attn.k_proj': 'attn_k',
  'self_attn.v_proj': 'attn_v',
  'self_attn.o_proj': 'attn_output',
  'self_attn.q_norm': 'attn_q_norm',
  'self_attn.k_norm': 'attn_k_norm',
  'mlp.gate_proj': 'ffn_gate',
  'mlp.up_proj': 'ffn_up',
  'mlp.gate_up_proj': 'ffn_up',
  'mlp.down_proj': 'ffn_down',
};
const gpt2 = {
  'transformer.wte': 'token_embd',
  'transformer.wpe': 'position_embd',
  'transformer.ln_f': 'output_norm',
  ln_1: 'attn_norm',
  ln_2: 'ffn_norm',
  'attn.c_attn': 'attn_qkv',
  'attn.c_proj': 'attn_output',
  'mlp.c_fc': 'ffn_up',
  'mlp.c_proj': 'ffn_down',
};

function ggufName(name: string, names: Readonly<Record<string, string>>): string {
  const [, layer, part = '', kind] =
    /^(?:(?:model\.layers|transformer\.h)\.(\d+)\.)?(.*)\.(weight|bias)$/.exec(name) ?? [];
  return `${layer === undefined ? '' : `blk.${layer}.`}${expectDefined(names[part], part)}.${kind}`;
}

function floats(shape: readonly number[], values: Float32Array): GgufTensorContent {
  return { typeId: 0, dimensions: shape.toReversed(), bytes: new Uint8Array(values.slice().buffer) };
}

/** All tensors, each linear as [out, in]. */
function tensorsOf(
  { weights }: Checkpoint,
  names: Readonly<Record<string, string>>,
): Record<string, GgufTensorContent> {
  return Object.fromEntries(
    [...weights.tensors.values()].map(({ name, shape }) => [ggufName(name, names), floats(shape, weights.read(name))]),
  );
}

function metadataOf(architecture: string, config: ModelConfig): Record<string, string | number> {
  const own = {
    embedding_length: config.hiddenSize,
    block_count: config.layers,
    feed_forward_length: config.intermediateSize,
    context_length: config.maxPositions,
    'attention.head_count': config.heads,
    ...(config.architecture === 'rotary'
      ? {
          'attention.head_count_kv': config.keyValueHeads,
          'attention.layer_norm_rms_epsilon': config.rmsNormEpsilon,
          'rope.freq_base': config.ropeTheta,
          // Written only where it is not what the other sizes give.
          ...(config.headDim * config.heads === config.hiddenSize ? {} : { 'attention.key_length': config.headDim }),
          ...(architecture === 'chatglm' ? { 'rope.dimension_count': config.rotaryDim } : {}),
        }
      : { 'attention.layer_norm_epsilon': config.architecture === 'gpt2' ? config.layerNormEpsilon : 0 }),
  };
  return {
    'general.architecture': architecture,
    ...Object.fromEntries(Object.entries(own).map(([key, value]) => [`${architecture}.${key}`, value])),
  };
}

function written(metadata: Record<string, string | number>, tensors: Record<string, GgufTensorContent>): Checkpoint {
  const path = join(temporaryFolder(), 'model.gguf');
  writeFileSync(path, ggufBytes(metadata, tensors));
  return openCheckpoint(path);
}

/** All that a model is, but for what these files do not say: padding and end tokens, dropout, and an epsilon in float64. */
function contentOf({ config, weights }: Checkpoint) {
  const epsilon = config.architecture === 'rotary' ? config.rmsNormEpsilon : config.layerNormEpsilon;
  return {
    config: {
      ...config,
      rmsNormEpsilon: Math.fround(epsilon),
      layerNormEpsilon: null,
      padTokenId: null,
      eosTokenIds: [],
      hiddenDropout: 0,
    },
    tensors: Object.fromEntries([...weights.tensors.keys()].map((name) => [name, weights.read(name)])),
  };
}

describe('GGUF files of the family', () => {
  it.each([
    ['qwen2', 'qwen2', rotary],
    ['qwen3', 'qwen3', rotary],
    ['glm', 'chatglm', rotary],
    ['gpt2', 'gpt2', gpt2],
  ])('%s hold the same model', (model, architecture, names) => {
    const reference = openGolden(model);
    const found = written(metadataOf(architecture, reference.config), tensorsOf(reference, names));
    expect(contentOf(found)).toEqual(contentOf(reference));
  });

  it('GLM, with queries, keys and values in one matrix as ChatGLM had them', () => {
    const reference = openGolden('glm');
    const tensors = tensorsOf(reference, rotary);
    for (let layer = 0; layer < reference.config.layers; layer++)
      for (const kind of ['weight', 'bias']) {
        const parts = ['attn_q', 'attn_k', 'attn_v'].map((part) => {
          const name = `blk.${layer}.${part}.${kind}`;
          const tensor = expectDefined(tensors[name], name);
          delete tensors[name];
          return tensor;
        });
        const rows = parts.reduce((sum, { dimensions }) => sum + (dimensions.at(-1) ?? 0), 0);
        tensors[`blk.${layer}.attn_qkv.${kind}`] = {
          typeId: 0,
          dimensions: [...expectDefined(parts[0], 'part').dimensions.slice(0, -1), rows],
          bytes: Buffer.concat(parts.map(({ bytes }) => bytes)),
        };
      }
    expect(contentOf(written(metadataOf('chatglm', reference.config), tensors))).toEqual(contentOf(reference));
  });
});

it.each([
  ['Q4_0', 2, 18],
  ['Q8_0', 8, 34],
])('matrices in %s blocks stay quantised, with their rows in the right order', (_, typeId, blockBytes) => {
  const sizes = { embedding_length: 64, block_count: 1, feed_forward_length: 64, context_length: 32 };
  const heads = { 'attention.head_count': 2, 'attention.head_count_kv': 1 };
  const blocks = (rows: number): GgufTensorContent => {
    const bytes = Uint8Array.from({ length: rows * 2 * blockBytes }, (__, i) => (i * 73 + (i >> 3)) % 251);
    // Scales of about a thousandth in half precision.
    for (let at = 0; at < bytes.length; at += blockBytes) bytes.set([at % 256, 0x15], at);
    return { typeId, dimensions: [64, rows], bytes };
  };
  const ones = floats([64], new Float32Array(64).fill(1));
  const checkpoint = written(
    Object.fromEntries([
      ['general.architecture', 'llama'],
      ...Object.entries({ ...sizes, ...heads }).map(([key, value]) => [`llama.${key}`, value]),
    ]),
    {
      'token_embd.weight': blocks(40),
      'output_norm.weight': ones,
      'blk.0.attn_norm.weight': ones,
      'blk.0.ffn_norm.weight': ones,
      ...Object.fromEntries(
        ['attn_q', 'attn_output', 'ffn_gate', 'ffn_up', 'ffn_down'].map((part) => [`blk.0.${part}.weight`, blocks(64)]),
      ),
      ...Object.fromEntries(['attn_k', 'attn_v'].map((part) => [`blk.0.${part}.weight`, blocks(32)])),
    },
  );
  const { weights } = checkpoint;
  const grouped = [...weights.tensors.values()].filter(({ name }) => weights.groups?.(name));
  expect(grouped).toHaveLength(8);
  for (const { name, shape } of grouped) {
    const found = new Float32Array((shape[0] ?? 0) * 64);
    dequantiseGroups(expectDefined(weights.groups?.(name), name), found);
    expect(found, name).toEqual(weights.read(name));
  }
  checkpoint.close();
});

describe('scaled positions in GGUF', () => {
  const reference = openGolden('llama_rope3').config;
  const frequencies = (config: ModelConfig): Float32Array => {
    if (config.architecture !== 'rotary') throw new TypeError('a decoder with rotary positions is expected');
    return inverseFrequencies(config);
  };
  const tensors = tensorsOf(openGolden('llama_rope3'), rotary);
  const metadata = metadataOf('llama', reference);

  it('are those of Llama 3, whose factors lie in the file as a tensor', () => {
    if (reference.architecture !== 'rotary') throw new TypeError('a Llama is expected');
    const scaled = frequencies(reference);
    const factors = frequencies({ ...reference, ropeScaling: null }).map((plain, i) => plain / (scaled[i] ?? 1));
    expect(new Set(factors).size).toBeGreaterThan(1);
    const found = written(metadata, { ...tensors, 'rope_freqs.weight': floats([factors.length], factors) });
    for (const [i, frequency] of frequencies(found.config).entries())
      expect(frequency / (scaled[i] ?? 0)).toBeCloseTo(1, 6);
    found.close();
  });

  it('support a linear scaling factor', () => {
    const linear = { 'llama.rope.scaling.type': 'linear', 'llama.rope.scaling.factor': 4 };
    const [plain, slow] = [written(metadata, tensors), written({ ...metadata, ...linear }, tensors)];
    expect(frequencies(slow.config)).toEqual(frequencies(plain.config).map((frequency) => frequency / 4));
    plain.close();
    slow.close();
  });
});
