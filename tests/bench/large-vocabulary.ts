// `node tests/bench/large-vocabulary.ts ELECTRON medgemma|phi4 safetensors|gguf`: shows that a model whose embeddings exceed 2 GiB as
// float32 works in Electron. The model has the real vocabulary and width, one layer and random weights (bf16, or Q8_0 in GGUF). It is
// checked as when it is added, takes one LoRA step and generates two tokens. Options: `--arithmetic` (int16) and `--weights int8|int4`.

import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'vite';
import { commandConfig, rootFolder } from '../../build/configs.ts';
import { elementCount } from '../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { ggufLayoutOf } from '../../src-enclave/ml/model/weights/gguf-model.ts';
import { ggufPieces } from '../support/gguf-writer.ts';
import { tensorsOf, writeBf16Folder } from '../support/large-models.ts';

const common = { num_hidden_layers: 1, max_position_embeddings: 4096, rms_norm_eps: 1e-6, tie_word_embeddings: true };
const shapes = new Map([
  [
    'medgemma',
    {
      ...common,
      model_type: 'gemma3_text',
      vocab_size: 262_208,
      hidden_size: 2560,
      intermediate_size: 10_240,
      num_attention_heads: 8,
      num_key_value_heads: 4,
      head_dim: 256,
    },
  ],
  [
    'phi4',
    {
      ...common,
      model_type: 'phi3',
      vocab_size: 200_064,
      hidden_size: 3072,
      intermediate_size: 8192,
      num_attention_heads: 24,
      num_key_value_heads: 8,
      head_dim: 128,
    },
  ],
]);
type Published = NonNullable<ReturnType<typeof shapes.get>>;

const random = createRandom(1, 'weights');

function writeSafetensors(folder: string, published: Published): string {
  const floats = Float32Array.from({ length: 1_000_003 }, () => 0.02 * random.normal());
  const block = new Uint8Array(Uint16Array.from(new Uint32Array(floats.buffer), (bits) => bits >>> 16).buffer);
  return writeBf16Folder(folder, published, tensorsOf(published), block);
}

function writeGguf(folder: string, published: Published): string {
  const { architecture = '', nameOf = () => null } = ggufLayoutOf(published.model_type) ?? {};
  // Each block of Q8_0 is a scale in float16, here 2⁻¹², and 32 bytes.
  const some = Uint8Array.from({ length: 34 * 10_007 }, (_, at) => [0, 0x0c][at % 34] ?? random.integer(256));
  const blocks = Buffer.alloc((34 * published.vocab_size * published.hidden_size) / 32, some);
  const tensors = tensorsOf(published).map(({ name, shape }) => {
    const isMatrix = shape.length === 2;
    const bytes = isMatrix
      ? blocks.subarray(0, (34 * elementCount(shape)) / 32)
      : new Uint8Array(new Float32Array(elementCount(shape)).fill(1).buffer);
    return [nameOf(name) ?? name, { typeId: isMatrix ? 8 : 0, dimensions: shape.toReversed(), bytes }] as const;
  });
  const sizes = Object.entries({
    embedding_length: published.hidden_size,
    feed_forward_length: published.intermediate_size,
    block_count: published.num_hidden_layers,
    context_length: published.max_position_embeddings,
    'attention.head_count': published.num_attention_heads,
    'attention.head_count_kv': published.num_key_value_heads,
    'attention.key_length': published.head_dim,
  }).map(([key, size]) => [`${architecture}.${key}`, size] as const);
  const path = join(folder, 'model.gguf');
  for (const piece of ggufPieces(
    { 'general.architecture': architecture, ...Object.fromEntries(sizes) },
    Object.fromEntries(tensors),
  ))
    appendFileSync(path, piece);
  return path;
}

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { arithmetic: { type: 'string', default: 'int16' }, weights: { type: 'string', default: 'stored' } },
});
const [electron = '', name = '', format = ''] = positionals;
const shape = shapes.get(name);
if (shape === undefined) throw new Error('Usage: large-vocabulary.ts ELECTRON medgemma|phi4 safetensors|gguf');
// The bundle lies within the repository, where it finds the native packages.
const [bundle, scratch] = [
  join(rootFolder, '.cache', `large-vocabulary-${process.pid}`),
  mkdtempSync(join(tmpdir(), 'cloister-vocabulary-')),
];
try {
  mkdirSync(bundle, { recursive: true });
  await build(commandConfig({ use: 'tests/bench/large-vocabulary-use.ts' }, bundle));
  const model = (format === 'gguf' ? writeGguf : writeSafetensors)(scratch, shape);
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1' };
  const given = [join(bundle, 'use.js'), model, options.arithmetic, options.weights];
  process.exitCode = spawnSync(electron, given, { stdio: 'inherit', env }).status ?? 1;
} finally {
  for (const folder of [bundle, scratch]) rmSync(folder, { recursive: true, force: true });
}
