// Writes model folders that are too large to hold in memory.

import { appendFileSync, copyFileSync, mkdirSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { elementCount } from '../../src-enclave/common/base/named-tensors.ts';
import { expectedTensors } from '../../src-enclave/ml/model/family-tensors.ts';
import { parseModelConfig } from '../../src-enclave/ml/model/parse-config.ts';

type Shaped = { readonly name: string; readonly shape: readonly number[] };

export const tensorsOf = (config: unknown): readonly Shaped[] =>
  expectedTensors(parseModelConfig(config, 'config.json')).filter(({ isOptional }) => !isOptional);

/** Writes bf16 tensors whose bytes repeat `block`. Without a block, it writes a sparse file of zeros. */
export function writeBf16Folder(
  folder: string,
  config: unknown,
  tensors: readonly Shaped[],
  block?: Uint8Array,
): string {
  let end = 0;
  const entries = tensors.map(({ name, shape }) => [
    name,
    { dtype: 'BF16', shape, data_offsets: [end, (end += 2 * elementCount(shape))] },
  ]);
  const header = Buffer.from(JSON.stringify(Object.fromEntries(entries)));
  const path = join(folder, 'model.safetensors');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
  writeFileSync(path, Buffer.concat([new Uint8Array(BigUint64Array.of(BigInt(header.length)).buffer), header]));
  if (block === undefined) truncateSync(path, 8 + header.length + end);
  else for (let left = end; left > 0; left -= block.length) appendFileSync(path, block.subarray(0, left));
  return folder;
}

/** The text model of Gemma 3 4B, on which google/medgemma-4b-it is based. The other fields have transformers' defaults. */
const medGemmaConfig = {
  architectures: ['Gemma3ForConditionalGeneration'],
  model_type: 'gemma3',
  eos_token_id: [1, 106],
  text_config: {
    model_type: 'gemma3_text',
    vocab_size: 262_208,
    hidden_size: 2560,
    intermediate_size: 10_240,
    num_hidden_layers: 34,
    num_attention_heads: 8,
    num_key_value_heads: 4,
    head_dim: 256,
    rope_scaling: { factor: 8, rope_type: 'linear' },
    sliding_window: 1024,
  },
};

/** Writes MedGemma-4b's whole text model as zeros, with a small tokenizer. Two tensors stand for the unused image part. */
export function writeMedGemma(folder: string): string {
  writeBf16Folder(folder, medGemmaConfig, [
    ...tensorsOf(medGemmaConfig).map(({ name, shape }) => ({ name: `language_model.${name}`, shape })),
    { name: 'multi_modal_projector.mm_input_projection_weight', shape: [1152, 2560] },
    { name: 'vision_tower.vision_model.embeddings.patch_embedding.weight', shape: [1152, 3, 14, 14] },
  ]);
  const tokenizer = '../fixtures/golden/tokenizers/tiny_sentencepiece_bpe_style.tokenizer.json';
  copyFileSync(join(import.meta.dirname, tokenizer), join(folder, 'tokenizer.json'));
  return folder;
}
