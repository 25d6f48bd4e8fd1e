// `node tests/bench/memory.ts 0.5b|1.5b`: the most memory that training a LoRA adapter takes on a model as large as Qwen2.5's,
// loading included, with random weights: a step of 2 × 512 tokens, every position labelled. `--weights int8|int4` (int8 for the
// smaller, int4 for the larger), `--arithmetic` (float32), `--keep FOLDER` keeps the model.

import { spawnSync } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { elementCount } from '../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { cpuExecutor } from '../../src-enclave/ml/engine/processor-executor.ts';
import { arithmeticSchema } from '../../src-enclave/common/schemas/results/run-plan.ts';
import { sharedFloats } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { initialValues } from '../../src-enclave/ml/model/adapters/adapter.ts';
import { openCheckpoint, withInt4Weights, withInt8Weights } from '../../src-enclave/ml/model/checkpoint.ts';
import { ModelDefinition } from '../../src-enclave/ml/model/model-definition.ts';
import { weightSource } from '../../src-enclave/ml/model/weights/weight-source.ts';
import { adapterConfig, benchCases, caseInputs } from '../../src-enclave/programs/bench/bench-cases.ts';

const shapes = {
  '0.5b': { hidden_size: 896, intermediate_size: 4864, num_hidden_layers: 24, num_attention_heads: 14 },
  '1.5b': { hidden_size: 1536, intermediate_size: 8960, num_hidden_layers: 28, num_attention_heads: 12 },
} as const;
const [vocabulary, keyValueHeads] = [151_936, 2];

type Size = keyof typeof shapes;
const isSize = (text: string | undefined): text is Size => text !== undefined && text in shapes;

function tensorsOf(size: Size): readonly (readonly [string, readonly number[]])[] {
  const shape = shapes[size];
  const [hidden, inner] = [shape.hidden_size, shape.intermediate_size];
  const keys = (hidden / shape.num_attention_heads) * keyValueHeads;
  const layers = Array.from({ length: shape.num_hidden_layers }, (_, layer) =>
    [
      ['input_layernorm.weight', [hidden]] as const,
      ['post_attention_layernorm.weight', [hidden]] as const,
      ['self_attn.q_proj.weight', [hidden, hidden]] as const,
      ['self_attn.q_proj.bias', [hidden]] as const,
      ['self_attn.k_proj.weight', [keys, hidden]] as const,
      ['self_attn.k_proj.bias', [keys]] as const,
      ['self_attn.v_proj.weight', [keys, hidden]] as const,
      ['self_attn.v_proj.bias', [keys]] as const,
      ['self_attn.o_proj.weight', [hidden, hidden]] as const,
      ['mlp.gate_proj.weight', [inner, hidden]] as const,
      ['mlp.up_proj.weight', [inner, hidden]] as const,
      ['mlp.down_proj.weight', [hidden, inner]] as const,
    ].map(([name, dims]) => [`model.layers.${layer}.${name}`, dims] as const),
  ).flat();
  return [['model.embed_tokens.weight', [vocabulary, hidden]], ...layers, ['model.norm.weight', [hidden]]];
}

/** bf16 numbers of deviation 0.02, the same few million again and again. */
function writeModel(folder: string, size: Size): void {
  const config = {
    ...shapes[size],
    model_type: 'qwen2',
    num_key_value_heads: keyValueHeads,
    vocab_size: vocabulary,
    max_position_embeddings: 32_768,
    rms_norm_eps: 1e-6,
    rope_theta: 1e6,
    hidden_act: 'silu',
    tie_word_embeddings: true,
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
  let offset = 0;
  const header = Object.fromEntries(
    tensorsOf(size).map(([name, shape]) => {
      const from = offset;
      offset += 2 * elementCount(shape);
      return [name, { dtype: 'BF16', shape, data_offsets: [from, offset] }];
    }),
  );
  const text = Buffer.from(JSON.stringify(header));
  const padded = Buffer.concat([text, Buffer.alloc((8 - (text.length % 8)) % 8, ' ')]);
  const length = Buffer.alloc(8);
  length.writeBigUInt64LE(BigInt(padded.length));
  const random = createRandom(1, 'weights');
  const floats = Float32Array.from({ length: 2_000_003 }, () => 0.02 * random.normal());
  const block = new Uint8Array(Uint16Array.from(new Uint32Array(floats.buffer), (bits) => bits >>> 16).buffer);
  const file = openSync(join(folder, 'model.safetensors'), 'w');
  writeSync(file, length);
  writeSync(file, padded);
  for (let left = offset; left > 0; left -= block.length) writeSync(file, block, 0, Math.min(left, block.length));
  closeSync(file);
}

async function measure(folder: string, threads: number, weights: string): Promise<void> {
  const checkpoint = (weights === 'int4' ? withInt4Weights : withInt8Weights)(openCheckpoint(folder));
  const executor = cpuExecutor(arithmeticSchema.parse(options.arithmetic), weightSource(checkpoint.weights), {
    threads,
    memory: 'low',
  });
  const benchCase = expectDefined(
    benchCases.find(({ model }) => model === 'language'),
    'case',
  );
  const shape = { ...benchCase.shape, batch: 2, length: 512 };
  const definition = new ModelDefinition(checkpoint.config, adapterConfig(shape), { kind: 'languageModel' });
  const { bucket, inputs } = caseInputs({ ...benchCase, shape }, vocabulary, 0);
  const compiled = await executor.compile(definition.program(bucket, 'train'));
  const parameters = sharedFloats(definition.layout.length);
  for (const [index, parameter] of definition.parameters.entries())
    parameters.set(
      initialValues(parameter, createRandom(0, parameter.name)),
      expectDefined(definition.layout.entries[index], 'entry').offset,
    );
  process.stdout.write(`loaded, peak ${(process.resourceUsage().maxRSS / 1e6).toFixed(2)} GB\n`);
  for (let step = 0; step < 2; step++) {
    const since = performance.now();
    const { outputs } = await compiled.run({ inputs, parameters, dropout: { seed: 0, step } });
    const gigabytes = process.resourceUsage().maxRSS / 1e6;
    const seconds = (performance.now() - since) / 1000;
    process.stdout.write(
      `loss ${outputs.get('loss')?.[0]?.toFixed(3)}, ${seconds.toFixed(1)} s, peak ${gigabytes.toFixed(2)} GB\n`,
    );
  }
  await executor.dispose();
  checkpoint.close();
}

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    arithmetic: { type: 'string', default: 'float32' },
    keep: { type: 'string' },
    measure: { type: 'string' },
    threads: { type: 'string', default: '2' },
    weights: { type: 'string' },
  },
});
const [size] = positionals;
if (options.measure !== undefined) await measure(options.measure, Number(options.threads), options.weights ?? 'int8');
else if (isSize(size)) {
  const folder = options.keep ?? mkdtempSync(join(tmpdir(), 'cloister-memory-'));
  try {
    if (!existsSync(join(folder, 'model.safetensors'))) writeModel(folder, size);
    // A process of its own, so that writing the model does not count.
    const weights = options.weights ?? (size === '0.5b' ? 'int8' : 'int4');
    const flags = [
      '--measure',
      folder,
      '--threads',
      options.threads,
      '--weights',
      weights,
      '--arithmetic',
      options.arithmetic,
    ];
    spawnSync(process.execPath, [import.meta.filename, ...flags], { stdio: 'inherit' });
  } finally {
    if (options.keep === undefined) rmSync(folder, { recursive: true });
  }
} else {
  process.stderr.write(`Name a size: ${Object.keys(shapes).join(' or ')}.\n`);
  process.exitCode = 2;
}
