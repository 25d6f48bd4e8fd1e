// Presents a GGUF file as the equivalent transformers model, by converting its tensor names, the row order of q and k, and its
// configuration. This reverses what llama.cpp's converters do (its conversion folder has one file per family).

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { elementCount } from '../../../common/base/named-tensors.ts';
import type { ModelConfig } from '../config.ts';
import { parseModelConfig } from '../parse-config.ts';
import { groupsOfBlocks, isBlockFormat } from './gguf-blocks.ts';
import type { GgufValue } from './gguf-header.ts';
import { weightFormatOf, type GgufFile } from './gguf.ts';
import { copiedRows, storedRows } from './row-ranges.ts';
import { quote } from './strict-json.ts';
import type { RowRange, WeightInfo, WeightStore } from './weight-store.ts';

type Architecture = {
  /** The `model_type` in config.json. */
  readonly modelType: string;
  readonly layers: string;
  /** Map llama.cpp's module names to those of transformers: `parts` within a layer, `outer` outside the layers. */
  readonly parts: Readonly<Record<string, string>>;
  readonly outer: Readonly<Record<string, string>>;
  /**
   * True if the rows of q and k are stored in pairs for interleaved rotation. In each head of size d, row 2i+j of the file is row j*d/2+i
   * of the transformers tensor.
   */
  readonly hasPairedRows?: boolean;
};

const rotaryParts = {
  attn_norm: 'input_layernorm',
  attn_q: 'self_attn.q_proj',
  attn_k: 'self_attn.k_proj',
  attn_v: 'self_attn.v_proj',
  attn_output: 'self_attn.o_proj',
  ffn_norm: 'post_attention_layernorm',
  ffn_gate: 'mlp.gate_proj',
  ffn_up: 'mlp.up_proj',
  ffn_down: 'mlp.down_proj',
};
const headNorms = { attn_q_norm: 'self_attn.q_norm', attn_k_norm: 'self_attn.k_norm' };
const rotary = {
  layers: 'model.layers',
  parts: rotaryParts,
  outer: { token_embd: 'model.embed_tokens', output_norm: 'model.norm', output: 'lm_head' },
};

const architectures: ReadonlyMap<string, Architecture> = new Map<string, Architecture>([
  ['llama', { ...rotary, modelType: 'llama', hasPairedRows: true }],
  ['granite', { ...rotary, modelType: 'granite', hasPairedRows: true }],
  ['smollm3', { ...rotary, modelType: 'smollm3', hasPairedRows: true }],
  ['qwen2', { ...rotary, modelType: 'qwen2' }],
  [
    'qwen3',
    {
      ...rotary,
      modelType: 'qwen3',
      parts: { ...rotaryParts, ...headNorms },
    },
  ],
  [
    'gemma3',
    {
      ...rotary,
      modelType: 'gemma3_text',
      parts: {
        ...rotaryParts,
        ...headNorms,
        post_attention_norm: 'post_attention_layernorm',
        ffn_norm: 'pre_feedforward_layernorm',
        post_ffw_norm: 'post_feedforward_layernorm',
      },
    },
  ],
  [
    'phi3',
    {
      ...rotary,
      modelType: 'phi3',
      parts: { ...rotaryParts, attn_qkv: 'self_attn.qkv_proj', ffn_up: 'mlp.gate_up_proj' },
    },
  ],
  ['chatglm', { ...rotary, modelType: 'glm', parts: { ...rotaryParts, ffn_up: 'mlp.gate_up_proj' } }],
  [
    'glm4',
    {
      ...rotary,
      modelType: 'glm4',
      parts: {
        ...rotaryParts,
        ffn_up: 'mlp.gate_up_proj',
        post_attention_norm: 'post_self_attn_layernorm',
        post_ffw_norm: 'post_mlp_layernorm',
      },
    },
  ],
  [
    'gpt2',
    {
      modelType: 'gpt2',
      layers: 'transformer.h',
      parts: {
        attn_norm: 'ln_1',
        attn_qkv: 'attn.c_attn',
        attn_output: 'attn.c_proj',
        ffn_norm: 'ln_2',
        ffn_up: 'mlp.c_fc',
        ffn_down: 'mlp.c_proj',
      },
      outer: { token_embd: 'transformer.wte', position_embd: 'transformer.wpe', output_norm: 'transformer.ln_f' },
    },
  ],
]);

type GgufModel = { readonly config: ModelConfig; readonly weights: WeightStore };

/** Returns the transformers name for a llama.cpp tensor name, or null if the architecture has no such tensor. */
export function transformersName(name: string, architecture = 'llama'): string | null {
  const known = architectures.get(architecture);
  const [, layer, part = '', kind] = /^(?:blk\.(\d{1,5})\.)?([a-z_]+)\.(weight|bias)$/.exec(name) ?? [];
  const names = layer === undefined ? known?.outer : known?.parts;
  if (names === undefined || !Object.hasOwn(names, part)) return null;
  const place = layer === undefined ? '' : `${known?.layers}.${Number(layer)}.`;
  return `${place}${names[part]}.${kind}`;
}

/** Returns llama.cpp's layout for a model family, or null if the family is not supported in GGUF. */
export function ggufLayoutOf(modelType: string) {
  const type = { mistral: 'llama', gemma3: 'gemma3_text' }[modelType] ?? modelType;
  const found = [...architectures].find(([, known]) => known.modelType === type);
  if (found === undefined) return null;
  const [architecture, { layers, parts, outer, hasPairedRows = false }] = found;
  /** Returns the llama.cpp name for a transformers tensor name, or null if there is none. */
  const nameOf = (name: string): string | null => {
    const [, layer, module, kind] = new RegExp(`^(?:${layers}\\.(\\d+)\\.)?(.+)\\.(weight|bias)$`).exec(name) ?? [];
    const [part] = Object.entries(layer === undefined ? outer : parts).find(([, own]) => own === module) ?? [];
    return part === undefined ? null : `${layer === undefined ? '' : `blk.${layer}.`}${part}.${kind}`;
  };
  return { architecture, hasPairedRows, nameOf };
}

/**
 * Reads the configuration and opens the weights. Closing the weights closes the file.
 * @throws Failure model-unsupported for an unsupported architecture; model-corrupt for missing or out-of-range metadata.
 */
export function openGgufModel(file: GgufFile): GgufModel {
  const name = String(file.metadata.get('general.architecture'));
  const architecture = architectures.get(name);
  if (architecture === undefined)
    throw failureFor('model-unsupported', 'ggufArchitecture', {
      name: file.name,
      architecture: quote(name),
      supported: [...architectures.keys()].join(', '),
    });
  if (Number(file.metadata.get(`${name}.expert_count`) ?? 0) > 0)
    throw failureFor('model-unsupported', 'ggufExperts', { name: file.name });
  // These keys mark the multimodal RoPE of GLM-4V, and a Granite without RoPE.
  if (
    file.metadata.has('glm4.rope.dimension_sections') ||
    file.metadata.get('granite.rope.scaling.finetuned') === false
  )
    throw failureFor('model-unsupported', 'ggufPositions', { name: file.name });
  const config = withRotaryFactors(parseModelConfig(configFromMetadata(file, name, architecture), file.name), file);
  return { config, weights: makeStore(file, name, architecture, config) };
}

/** Llama 3.1 files store their RoPE scaling as a tensor of factors, rather than as configuration parameters. */
function withRotaryFactors(config: ModelConfig, file: GgufFile): ModelConfig {
  if (config.architecture !== 'rotary' || !file.tensors.has('rope_freqs.weight')) return config;
  const factors = [...file.read('rope_freqs.weight')];
  if (factors.length !== config.rotaryDim / 2 || !factors.every((factor) => factor > 0))
    throw failureFor('model-corrupt', 'ggufRopeInvalid', { name: file.name });
  return factors.every((factor) => factor === 1) ? config : { ...config, ropeScaling: { kind: 'factors', factors } };
}

function configFromMetadata(file: GgufFile, name: string, { modelType }: Architecture): Record<string, unknown> {
  const value = (key: string): GgufValue | undefined => {
    const found = file.metadata.get(key);
    return typeof found === 'bigint' ? Number(found) : found;
  };
  const own = (key: string): GgufValue | undefined => value(`${name}.${key}`);
  const endTokens = [value('tokenizer.ggml.eos_token_id'), value('tokenizer.ggml.eot_token_id')];
  const common = {
    model_type: modelType,
    vocab_size: file.tensors.get('token_embd.weight')?.shape[0] ?? own('vocab_size'),
    pad_token_id: value('tokenizer.ggml.padding_token_id'),
    eos_token_id: [...new Set(endTokens.filter((id) => id !== undefined))],
  };
  const [hidden, heads] = [own('embedding_length'), own('attention.head_count')];
  if (modelType === 'gpt2')
    return {
      ...common,
      n_embd: hidden,
      n_layer: own('block_count'),
      n_head: heads,
      n_inner: own('feed_forward_length'),
      n_positions: own('context_length'),
      layer_norm_epsilon: own('attention.layer_norm_epsilon'),
    };
  const headDim = own('attention.key_length') ?? Number(hidden) / Number(heads);
  const rotated = own('rope.dimension_count');
  const scaling = own('rope.scaling.type') ?? 'none';
  return {
    ...common,
    hidden_size: hidden,
    num_hidden_layers: own('block_count'),
    num_attention_heads: heads,
    num_key_value_heads: own('attention.head_count_kv') ?? heads,
    head_dim: headDim,
    partial_rotary_factor: rotated === undefined ? 1 : Number(rotated) / Number(headDim),
    intermediate_size: own('feed_forward_length'),
    max_position_embeddings: own('context_length'),
    rms_norm_eps: own('attention.layer_norm_rms_epsilon'),
    rope_theta: own('rope.freq_base') ?? 10_000,
    rope_scaling: scaling === 'none' ? null : { rope_type: scaling, factor: own('rope.scaling.factor') },
    attention_bias: file.tensors.has('blk.0.attn_q.bias') || file.tensors.has('blk.0.attn_qkv.bias'),
    mlp_bias: file.tensors.has('blk.0.ffn_gate.bias'),
    tie_word_embeddings: !file.tensors.has('output.weight'),
    ...(modelType === 'gemma3_text' && {
      sliding_window: own('attention.sliding_window') ?? null,
      sliding_window_pattern: own('attention.sliding_window_pattern'),
      rope_local_base_freq: own('rope.freq_base_swa'),
      final_logit_softcapping: own('final_logit_softcapping'),
      query_pre_attn_scalar: gemmaQueryScalar(
        Number(own('block_count')),
        Number(hidden) / Number(heads),
        Number(headDim),
      ),
    }),
    // For llama.cpp, a multiplier that is missing or zero has Llama's value (src/models/granite.cpp).
    ...(modelType === 'granite' && {
      embedding_multiplier: own('embedding_scale') || 1,
      attention_multiplier: own('attention.scale') || 1 / Math.sqrt(Number(headDim)),
      residual_multiplier: own('residual_scale') || 1,
      logits_scaling: own('logit_scale'),
    }),
    // Zero means that there is no sliding window.
    ...(modelType === 'phi3' && { sliding_window: own('attention.sliding_window') || null }),
    ...(file.tensors.has('rope_factors_short.weight') && {
      original_max_position_embeddings: own('rope.scaling.original_context_length'),
      rope_scaling: {
        rope_type: 'longrope',
        short_factor: [...file.read('rope_factors_short.weight')],
        attention_factor: own('rope.scaling.attn_factor'),
      },
    }),
  };
}

/**
 * GGUF has no key for this value. Like llama.cpp, we recognise the one model size that differs by its layer count (src/models/gemma3.cpp).
 */
export function gemmaQueryScalar(layers: number, hiddenPerHead: number, headDim: number): number {
  return layers === 62 ? Math.floor(hiddenPerHead) : headDim;
}

type Place = { readonly source: string; readonly firstRow: number };

function makeStore(
  file: GgufFile,
  architectureName: string,
  { hasPairedRows = false }: Architecture,
  config: ModelConfig,
): WeightStore {
  const tensors = new Map<string, WeightInfo>();
  const places = new Map<string, Place>();
  const { heads, keyValueHeads, headDim } = config;
  const pairedHeads = (name: string): number | null => {
    const [, kind] = /\.([qk])_proj\.(?:weight|bias)$/.exec(name) ?? [];
    return !hasPairedRows || kind === undefined ? null : kind === 'q' ? heads : keyValueHeads;
  };
  // The file stores Gemma's norm weights with their offset of 1 already added.
  const offsetOf = (name: string): number =>
    config.architecture === 'rotary' && name.endsWith('norm.weight') ? config.normOffset : 0;
  const add = (name: string, source: string, shape: readonly number[], firstRow = 0): void => {
    const tensor = file.tensors.get(source);
    const format = tensor && weightFormatOf(tensor.type.name);
    places.set(name, { source, firstRow });
    if (!tensor || !format) return;
    const isPlain =
      format === 'F32' &&
      pairedHeads(name) === null &&
      offsetOf(name) === 0 &&
      elementCount(shape) === elementCount(tensor.shape);
    const region = isPlain ? { path: file.path, offset: tensor.offset, byteLength: tensor.byteLength } : null;
    tensors.set(name, { name, shape, format, region });
  };
  for (const { name: source, shape } of file.tensors.values()) {
    const name = transformersName(source, architectureName);
    if (name !== null) add(name, source, shape);
    // ChatGLM's original checkpoints fuse queries, keys and values into one matrix.
    const [, layer, kind] = /^blk\.(\d{1,5})\.attn_qkv\.(weight|bias)$/.exec(source) ?? [];
    if (name !== null || config.architecture !== 'rotary' || layer === undefined) continue;
    let firstRow = 0;
    for (const [part, count] of [
      ['q', heads],
      ['k', keyValueHeads],
      ['v', keyValueHeads],
    ] as const) {
      const rows = count * headDim;
      add(`model.layers.${layer}.self_attn.${part}_proj.${kind}`, source, shape.with(0, rows), firstRow);
      firstRow += rows;
    }
  }
  /** Returns where a tensor's rows are within the file's tensor, which may hold several fused ones. */
  const rowsInFile = (name: string, rows: RowRange | undefined): RowRange => {
    const { from = 0, to = tensors.get(name)?.shape[0] ?? 0 } = rows ?? {};
    const first = places.get(name)?.firstRow ?? 0;
    return { from: first + from, to: first + to };
  };
  return {
    tensors,
    read(name, memory = false, rows) {
      const { source } = places.get(name) ?? { source: name };
      const shape = tensors.get(name)?.shape;
      if (shape === undefined) return file.read(source, memory);
      const paired = pairedHeads(name);
      const values = file.read(source, memory, rowsInFile(name, paired === null ? rows : undefined));
      if (offsetOf(name) !== 0) values.set(values.map((value) => value - offsetOf(name)));
      return paired === null ? values : copiedRows(deinterleaveRows(values, shape, paired), shape, rows, memory);
    },
    int8Rows: () => null,
    groups(name, rows) {
      const [tensor, info] = [file.tensors.get(places.get(name)?.source ?? name), tensors.get(name)];
      if (!tensor || info?.shape.length !== 2 || !isBlockFormat(info.format)) return null;
      const paired = pairedHeads(name);
      // Paired rows are reordered across a whole head, so a range of them is available only as float32.
      if (paired !== null && rows) return null;
      const size = paired === null ? 0 : (info.shape[0] ?? 0) / paired;
      const part = storedRows(tensor, rowsInFile(name, rows));
      const isPaired = size > 0 && Number.isInteger(size / 2);
      return groupsOfBlocks(info.format, file.readBytes(part), part.shape, (row) =>
        isPaired ? unpairedRow(row, size) : row,
      );
    },
    close: () => file.close(),
  };
}

/** Maps an interleaved row to its transformers position. Within a head, the order (0,0') (1,1') … becomes 0 1 … 0' 1' …. */
export function unpairedRow(row: number, headDim: number): number {
  const inHead = row % headDim;
  return row - inHead + (inHead % 2) * (headDim / 2) + (inHead >> 1);
}

// De-interleaves the rows of [heads * headDim, columns] in place, using a temporary copy.
function deinterleaveRows(values: Float32Array, shape: readonly number[], heads: number): Float32Array {
  const rows = shape[0] ?? 0;
  const columns = elementCount(shape.slice(1));
  const headDim = rows / heads;
  if (!Number.isInteger(headDim / 2)) return values;
  const source = values.slice();
  for (let row = 0; row < rows; row += 1)
    values.set(source.subarray(row * columns, (row + 1) * columns), unpairedRow(row, headDim) * columns);
  return values;
}
