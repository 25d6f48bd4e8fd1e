// Exports a decoder for llama.cpp and Ollama, either merged into one GGUF file or as a separate LoRA. Keys and tensors match what
// llama.cpp's converters write (its conversion folder, convert_lora_to_gguf.py) and its loaders read (src/models, src/llama-adapter.cpp).

import { responseLimit } from '../../ml/training/generation/response-length.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { elementCount } from '../../common/base/named-tensors.ts';
import { loraNames, selectLoraTargets } from '../../ml/model/adapters/lora.ts';
import { isEncoder, type Gpt2Config, type LlamaConfig } from '../../ml/model/config.ts';
import { inverseFrequencies } from '../../ml/model/families/rope.ts';
import { gemmaQueryScalar, ggufLayoutOf, unpairedRow } from '../../ml/model/weights/gguf-model.ts';
import type { ExportFormat, Precision } from '../../common/schemas/results/export-formats.ts';
import { licenceFiles } from './base-files.ts';
import { cannotHold, codeBlock, fileOf, type Exported, type ExportJob, type Trained } from './export-parts.ts';
import { ggufFile, type GgufKeys } from './gguf-file.ts';
import { swallowsSpace, vocabularyKeys } from './gguf-vocabulary.ts';
import { mergedWeights, type LazyTensor } from './merged-weights.ts';
import { blockLength, type StoredTensor } from './tensor-bytes.ts';
import { ollamaTemplate, trainedTemplate } from './trained-template.ts';

const fileTypes = { f32: 0, f16: 1, q8_0: 7, bf16: 32 };
/** The cap on the Modelfile's context length. Ollama silently truncates longer conversations, but reserves memory for the whole context. */
const maxOllamaContext = 8192;

function layoutOf(format: ExportFormat, { definition: { config, head } }: Trained) {
  if (isEncoder(config)) throw cannotHold(format, 'an encoder with a classification head', 'onnx');
  if (head.kind !== 'languageModel') throw cannotHold(format, 'a classifier', 'safetensors');
  const layout = ggufLayoutOf(config.modelType);
  if (layout === null) throw cannotHold(format, `models of type ${config.modelType}`, 'safetensors');
  /** Reads a weight, a bias or LoRA's B matrix, whose rows are a module's outputs, and returns the rows in GGUF's order. */
  const inFileOrder = (module: string, { shape, read }: Omit<LazyTensor, 'name'>): Float32Array => {
    const values = read();
    if (!layout.hasPairedRows || !/\.[qk]_proj\b/.test(module)) return values;
    const width = elementCount(shape.slice(1));
    const paired = new Float32Array(values.length);
    for (let row = 0; row * width < values.length; row++) {
      const from = unpairedRow(row, config.headDim) * width;
      paired.set(values.subarray(from, from + width), row * width);
    }
    return paired;
  };
  const nameOf = (name: string): string => expectDefined(layout.nameOf(name) ?? undefined, name);
  return { architecture: layout.architecture, config, nameOf, inFileOrder };
}

/**
 * Chooses a tensor's precision as llama.cpp's converter does. Vectors and position embeddings stay float32, and Q8_0 falls back to f16 if a
 * row is not a whole number of blocks.
 */
function stored(tensor: LazyTensor, precision: Precision): StoredTensor {
  if (tensor.shape.length < 2 || tensor.name.startsWith('position_embd')) return { ...tensor, precision: 'f32' };
  const isWhole = precision !== 'q8_0' || (tensor.shape[1] ?? 0) % blockLength === 0;
  return { ...tensor, precision: isWhole ? precision : 'f16' };
}

type Positions = { readonly keys: GgufKeys; readonly tensors: readonly LazyTensor[] };

/** Returns the keys and tensors for RoPE scaling. @throws Failure option-invalid if llama.cpp would not apply this scaling. */
function scaledPositions(config: LlamaConfig, architecture: string): Positions {
  const { ropeScaling: scaling } = config;
  if (scaling === null) return { keys: {}, tensors: [] };
  const plain = inverseFrequencies({ ...config, ropeScaling: null });
  const factors =
    scaling.kind === 'factors'
      ? Float32Array.from(scaling.factors)
      : inverseFrequencies(config).map((scaled, at) => (plain[at] ?? 0) / scaled);
  const named = (name: string): LazyTensor => ({
    name: `${name}.weight`,
    shape: [factors.length],
    read: () => factors,
  });
  const amplitude = scaling.kind === 'factors' ? scaling.amplitude : undefined;
  if (amplitude !== undefined && architecture === 'phi3')
    return {
      keys: {
        'rope.scaling.attn_factor': { float: amplitude },
        'rope.scaling.original_context_length': config.maxPositions,
      },
      // llama.cpp chooses between the short and the long RoPE factors by its context size, not by the text's length, so both tensors hold
      // the factors used in training.
      tensors: [named('rope_factors_short'), named('rope_factors_long')],
    };
  if (amplitude === undefined && new Set(factors).size === 1)
    return { keys: { 'rope.scaling.type': 'linear', 'rope.scaling.factor': { float: factors[0] ?? 1 } }, tensors: [] };
  if (amplitude === undefined && architecture === 'llama') return { keys: {}, tensors: [named('rope_freqs')] };
  throw cannotHold('gguf', 'this model’s RoPE scaling', 'safetensors');
}

function slidingKeys({ sliding }: LlamaConfig): GgufKeys {
  // A window size of zero means that the model has no sliding window.
  if (sliding === null) return { 'attention.sliding_window': 0 };
  const { isSliding, window, ropeTheta } = sliding;
  const period = [...isSliding, false].indexOf(false) + 1;
  if (isSliding.some((is, layer) => is !== ((layer + 1) % period !== 0)))
    throw cannotHold('gguf', 'this model’s pattern of sliding-window and full attention layers', 'safetensors');
  return {
    'attention.sliding_window': window,
    'attention.sliding_window_pattern': period,
    'rope.freq_base_swa': { float: ropeTheta },
  };
}

function sizeKeys(config: LlamaConfig | Gpt2Config, architecture: string): GgufKeys {
  const common = {
    block_count: config.layers,
    context_length: config.maxPositions,
    embedding_length: config.hiddenSize,
    feed_forward_length: config.intermediateSize,
    'attention.head_count': config.heads,
  };
  if (config.architecture === 'gpt2')
    return { ...common, 'attention.layer_norm_epsilon': { float: config.layerNormEpsilon } };
  // GGUF has no key for this pattern, and llama.cpp always skips every fourth layer (src/models/smollm3.cpp).
  if (config.isRotated?.some((is, layer) => is !== (layer % 4 !== 3)))
    throw cannotHold('gguf', 'this model’s pattern of layers without rotary positions', 'safetensors');
  return {
    ...common,
    'attention.head_count_kv': config.keyValueHeads,
    'attention.key_length': config.headDim,
    'attention.value_length': config.headDim,
    'attention.layer_norm_rms_epsilon': { float: config.rmsNormEpsilon },
    'rope.dimension_count': config.rotaryDim,
    'rope.freq_base': { float: config.ropeTheta },
    ...(config.multipliers && {
      'attention.scale': { float: config.attentionScale },
      embedding_scale: { float: config.multipliers.input },
      residual_scale: { float: config.multipliers.residual },
      logit_scale: { float: 1 / config.multipliers.logits },
    }),
    ...(['gemma3', 'phi3'].includes(architecture) && slidingKeys(config)),
  };
}

/**
 * Adds Gemma's offset of 1 to the weights of a norm. The query norm also compensates for any difference between the model's attention scale
 * and the one that llama.cpp assumes.
 */
function gemmaNorm(name: string, values: Float32Array, config: LlamaConfig): Float32Array {
  const assumed = gemmaQueryScalar(config.layers, config.hiddenSize / config.heads, config.headDim);
  const factor = name.endsWith('q_norm.weight') ? config.attentionScale * Math.sqrt(assumed) : 1;
  return values.map((value) => (value + 1) * factor);
}

/**
 * Stands in for Cloister's decoding, without which a small model's summaries loop. It was chosen on held-out conversations
 * of MTS-Dialog. A stronger one makes the model leave its input.
 */
const repeatPenalty = { factor: 1.1, tokens: 64 };

/** The penalty applies to every recent token, so it would change the values of a model that writes JSON or labels. */
function penaltyOf({ trained: { sidecar }, writesProse }: ExportJob): number {
  const isWanted = sidecar?.decoding === 'summary' || (sidecar?.decoding !== undefined && writesProse);
  return isWanted ? repeatPenalty.factor : 1;
}

/** Exports the merged model as a GGUF file with a Modelfile. @throws Failure option-invalid if the format cannot hold the model. */
export function mergedGguf(job: ExportJob): Exported {
  const { trained, precision, nameOf } = job;
  const { checkpoint } = trained;
  const { architecture, config, ...layout } = layoutOf('gguf', trained);
  const isRotary = config.architecture === 'rotary';
  const positions = isRotary ? scaledPositions(config, architecture) : { keys: {}, tensors: [] };
  const weights = mergedWeights(trained).map((tensor): LazyTensor => {
    const { name, shape, pieces } = tensor;
    const isOffset = isRotary && config.normOffset === 1 && name.endsWith('norm.weight');
    const read = () => (isOffset ? gemmaNorm(name, tensor.read(), config) : layout.inFileOrder(name, tensor));
    return { name: name === 'lm_head.weight' ? 'output.weight' : layout.nameOf(name), shape, read, pieces };
  });
  const template = trainedTemplate(trained);
  const own = Object.entries({ ...sizeKeys(config, architecture), ...positions.keys });
  const penalty = penaltyOf(job);
  const keys = {
    'general.architecture': architecture,
    'general.type': 'model',
    // llama.cpp uses the model's name to recognise Phi-3, whose special tokens strip the white space that follows them.
    'general.name': `${checkpoint.name}${swallowsSpace(checkpoint) ? ' (phi3)' : ''}`,
    'general.file_type': fileTypes[precision],
    'general.quantization_version': 2,
    // llama.cpp samples with these unless a flag or a request sets others (`common_init_sampler_from_model` in common/common.cpp).
    'general.sampling.temp': { float: 0 },
    'general.sampling.penalty_repeat': { float: penalty },
    'general.sampling.penalty_last_n': repeatPenalty.tokens,
    ...Object.fromEntries(own.map(([key, value]) => [`${architecture}.${key}`, value])),
    ...vocabularyKeys(checkpoint, template),
  };
  const tensors = [...positions.tensors, ...weights].map((tensor) => stored(tensor, precision));
  const model = nameOf('model.gguf');
  const limit = responseLimit(trained.sidecar);
  const modelfile = [
    `FROM "./${model}"`,
    `TEMPLATE """${ollamaTemplate(template)}"""`,
    'PARAMETER temperature 0',
    `PARAMETER repeat_penalty ${penalty}`,
    `PARAMETER repeat_last_n ${repeatPenalty.tokens}`,
    `PARAMETER num_predict ${limit}`,
    `PARAMETER num_ctx ${Math.min(config.maxPositions, maxOllamaContext)}`,
  ];
  return {
    files: [
      ggufFile('model.gguf', keys, tensors),
      fileOf('Modelfile', `${modelfile.join('\n')}\n`),
      ...licenceFiles(checkpoint),
    ],
    loading: [
      'The file includes the chat template that the model was trained with. To serve it locally with llama.cpp:',
      ...codeBlock(
        'sh',
        `llama-server --host 127.0.0.1 --model "${model}" --jinja --temp 0 --repeat-penalty ${penalty} --predict ${limit}`,
      ),
      'To run it with Ollama:',
      ...codeBlock('sh', `ollama create my-model -f "${nameOf('Modelfile')}"`, 'ollama run my-model'),
    ],
    cautions: [],
  };
}

/** Exports only the LoRA adapter as a GGUF file. @throws Failure option-invalid if the format cannot hold the adapter. */
export function loraGguf({ trained, precision, nameOf }: ExportJob): Exported {
  const { definition, parameters, checkpoint, changed } = trained;
  const { architecture, ...layout } = layoutOf('gguf-lora', trained);
  const { adapterConfig: adapter } = definition;
  const refuse = (what: string) => cannotHold('gguf-lora', what, 'gguf');
  if (adapter.kind !== 'lora') throw refuse('IA3');
  if (adapter.usesDora) throw refuse('DoRA’s magnitude vectors');
  if (definition.sparseRows !== null) throw refuse('the base model rows that SPF trains');
  if ([...parameters.keys()].some((name) => name.endsWith('.bias'))) throw refuse('trained biases');
  if (changed !== undefined && changed.size > 0) throw refuse('fully fine-tuned modules of the base model');
  const alpha = adapter.alpha || 1;
  const tensors = selectLoraTargets(adapter, definition.adaptable).flatMap(({ site, rank, scale }): LazyTensor[] => {
    if (site.isEmbedding) throw refuse('LoRA on the embeddings');
    // llama.cpp raises the precision of these two products, and aborts if a LoRA has turned them into sums (src/llama-graph.cpp).
    if (architecture === 'glm4' && /\.(?:o|down)_proj$/.test(site.path))
      throw refuse('LoRA on o_proj or down_proj of glm4');
    const names = loraNames(site.path);
    const [a, b] = [expectDefined(parameters.get(names.a), names.a), expectDefined(parameters.get(names.b), names.b)];
    const weight = layout.nameOf(`${site.path}.weight`);
    // llama.cpp scales by a single alpha divided by each module's rank. Any other scale (rsLoRA, patterns) is folded into B.
    const scaled = { shape: b.shape, read: () => b.values.map((value) => (value * scale * rank) / alpha) };
    return [
      { name: `${weight}.lora_a`, shape: a.shape, read: () => a.values },
      { name: `${weight}.lora_b`, shape: b.shape, read: () => layout.inFileOrder(site.path, scaled) },
    ];
  });
  const keys = {
    'general.architecture': architecture,
    'general.type': 'adapter',
    'adapter.type': 'lora',
    'adapter.lora.alpha': { float: alpha },
  };
  const template = nameOf('chat_template.jinja');
  return {
    files: [
      ggufFile(
        'adapter.gguf',
        keys,
        tensors.map((tensor) => stored(tensor, precision)),
      ),
      fileOf('chat_template.jinja', trainedTemplate(trained).jinja),
    ],
    loading: [
      'The adapter needs a GGUF file of the base model. Create one with `cloister export --model NAME --format gguf --out base.gguf`, then run:',
      ...codeBlock(
        'sh',
        `llama-server --host 127.0.0.1 --model base.gguf --lora "${nameOf('adapter.gguf')}" --jinja --chat-template-file "${template}" --temp 0`,
      ),
    ],
    cautions: [
      `llama.cpp does not check that the base model is ${checkpoint.name}, and uses the base model’s chat template by default. Pass the correct base model and ${template}.`,
    ],
  };
}
