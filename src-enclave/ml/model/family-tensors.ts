// Lists each architecture's required and optional tensors with their shapes, under canonical names (those of the family's model with a
// language head). Checkpoints are validated against this list before use.

import type { BertConfig, Gpt2Config, LlamaConfig, ModelConfig, ModernBertConfig, OwnClassifier } from './config.ts';
import { bertMaskedLmLinears, bertPooler } from './families/bert.ts';
import { gpt2Linears } from './families/gpt2.ts';
import { llamaLinears } from './families/llama.ts';
import { modernBertLinears, modernBertMaskedLmLinears } from './families/modernbert.ts';
import type { LinearSite } from './families/forward.ts';

type ExpectedTensor = { readonly name: string; readonly shape: readonly number[]; readonly isOptional: boolean };

/** Returns every tensor of the family, with its canonical name and the shape that the configuration implies. */
export function expectedTensors(config: ModelConfig): readonly ExpectedTensor[] {
  switch (config.architecture) {
    case 'encoder':
      return [...encoderTensors(config)];
    case 'modernbert':
      return [...modernBertTensors(config)];
    case 'rotary':
      return [...rotaryTensors(config)];
    case 'gpt2':
      return [...gpt2Tensors(config)];
  }
}

function* encoderTensors(config: BertConfig): Generator<ExpectedTensor> {
  const { hiddenSize: hidden, names, typeVocabSize } = config;
  const embeddings = `${config.weightPrefix}embeddings`;
  yield required(config.embeddingName, config.vocabSize, hidden);
  if (config.positionOffset !== null)
    yield required(`${embeddings}.position_embeddings.weight`, config.positionOffset + config.maxPositions, hidden);
  yield* relativeTensors(config);
  if (typeVocabSize > 0) yield required(`${embeddings}.token_type_embeddings.weight`, typeVocabSize, hidden);
  yield* norm(`${embeddings}.LayerNorm`, hidden);
  const linears = bertMaskedLmLinears(config);
  for (const site of linears.slice(0, -1)) yield* linear(site);
  for (let layer = 0; layer < config.layers; layer += 1) {
    yield* norm(`${names.layer}.${layer}.${names.attentionNorm}`, hidden);
    yield* norm(`${names.layer}.${layer}.${names.outputNorm}`, hidden);
  }
  const heads = [
    ...(names.pooler === null ? [] : linear(bertPooler(config))),
    ...linears.slice(-1).flatMap((site) => linear(site)),
    ...norm(names.transformNorm, hidden),
    required(names.vocabularyBias, config.vocabSize),
    ...linear({ path: 'cls.seq_relationship', inputSize: hidden, outputSize: 2, hasBias: true }),
  ];
  for (const head of [...heads, ...classifierTensors(config.classifier, hidden)]) yield { ...head, isOptional: true };
}

function* relativeTensors({ relativePositions: relative, heads, hiddenSize }: BertConfig): Generator<ExpectedTensor> {
  if (relative === null) return;
  if (relative.kind === 'bias') {
    yield required(relative.table, relative.buckets, heads);
    return;
  }
  yield required(relative.table, 2 * relative.span, hiddenSize);
  if (relative.norm !== null) yield* norm(relative.norm, hiddenSize);
}

/** Returns the tensors of the dense layer that precedes the output layer in a family's own classifier. */
function classifierTensors(classifier: OwnClassifier | null, hidden: number): readonly ExpectedTensor[] {
  if (classifier === null) return [];
  const { dense, hasDenseBias } = classifier;
  return linear({ path: dense, inputSize: hidden, outputSize: hidden, hasBias: hasDenseBias });
}

function* modernBertTensors(config: ModernBertConfig): Generator<ExpectedTensor> {
  const { hiddenSize: hidden, hasNormBias } = config;
  const normed = (name: string): readonly ExpectedTensor[] => norm(name, hidden).slice(0, hasNormBias ? 2 : 1);
  yield required(config.embeddingName, config.vocabSize, hidden);
  yield* normed('model.embeddings.norm');
  for (const site of modernBertLinears(config)) yield* linear(site);
  for (let layer = 0; layer < config.layers; layer += 1) {
    if (layer > 0) yield* normed(`model.layers.${layer}.attn_norm`);
    yield* normed(`model.layers.${layer}.mlp_norm`);
  }
  yield* normed('model.final_norm');
  const heads = [
    ...modernBertMaskedLmLinears(config).slice(-1).flatMap(linear),
    ...normed('head.norm'),
    ...(config.hasDecoderBias ? [required('decoder.bias', config.vocabSize)] : []),
  ];
  for (const head of heads) yield { ...head, isOptional: true };
}

function* rotaryTensors(config: LlamaConfig): Generator<ExpectedTensor> {
  const { hiddenSize: hidden, headDim } = config;
  yield required(config.embeddingName, config.vocabSize, hidden);
  for (const site of llamaLinears(config)) yield* linear(site);
  for (let layer = 0; layer < config.layers; layer += 1) {
    const at = `model.layers.${layer}`;
    yield required(`${at}.input_layernorm.weight`, hidden);
    for (const name of Object.values(config.norms)) yield required(`${at}.${name}.weight`, hidden);
    if (!config.hasHeadNorms) continue;
    yield required(`${at}.self_attn.q_norm.weight`, headDim);
    yield required(`${at}.self_attn.k_norm.weight`, headDim);
  }
  yield required('model.norm.weight', hidden);
  if (!config.isTied) yield required('lm_head.weight', config.vocabSize, hidden);
}

function* gpt2Tensors(config: Gpt2Config): Generator<ExpectedTensor> {
  const { hiddenSize: hidden } = config;
  yield required(config.embeddingName, config.vocabSize, hidden);
  yield required('transformer.wpe.weight', config.maxPositions, hidden);
  for (const site of gpt2Linears(config)) yield* linear(site);
  for (let layer = 0; layer < config.layers; layer += 1) {
    yield* norm(`transformer.h.${layer}.ln_1`, hidden);
    yield* norm(`transformer.h.${layer}.ln_2`, hidden);
  }
  yield* norm('transformer.ln_f', hidden);
}

function required(name: string, ...shape: readonly number[]): ExpectedTensor {
  return { name, shape, isOptional: false };
}

function norm(name: string, size: number): readonly ExpectedTensor[] {
  return [required(`${name}.weight`, size), required(`${name}.bias`, size)];
}

function linear({ path, inputSize, outputSize, hasBias }: LinearSite): readonly ExpectedTensor[] {
  const weight = required(`${path}.weight`, outputSize, inputSize);
  return hasBias ? [weight, required(`${path}.bias`, outputSize)] : [weight];
}
