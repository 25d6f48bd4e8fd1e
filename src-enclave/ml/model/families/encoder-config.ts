// Parses the config.json of BERT and of derived encoders that use BERT's field names, and defines their weight names.

import { z } from 'zod';

import type { BertConfig, EncoderNames, OwnClassifier, RelativePositions } from '../config.ts';
import {
  count,
  epsilon,
  expectDivides,
  geluOf,
  padTokenId,
  parsed,
  probability,
  sizesSchema,
  unsupported,
} from './config-fields.ts';

const schema = sizesSchema.extend({
  max_position_embeddings: count(1 << 20).default(512),
  type_vocab_size: z.int().min(0).max(1024).default(2),
  layer_norm_eps: epsilon.default(1e-12),
  hidden_act: z.string().default('gelu'),
  hidden_dropout_prob: probability.default(0.1),
  attention_probs_dropout_prob: probability.default(0.1),
  pad_token_id: padTokenId,
  position_embedding_type: z.string().nullish(),
  is_decoder: z.boolean().nullish(),
  tie_word_embeddings: z.boolean().nullish(),
});

/** Module names within a layer that BERT and RoBERTa share. */
export const bertLayerNames = {
  query: 'attention.self.query',
  key: 'attention.self.key',
  value: 'attention.self.value',
  attentionOutput: 'attention.output.dense',
  attentionNorm: 'attention.output.LayerNorm',
  widen: 'intermediate.dense',
  narrow: 'output.dense',
  outputNorm: 'output.LayerNorm',
} as const;

/** RoBERTa's classifier module, which applies a dense layer and tanh to the first token. */
export const robertaClassifier: OwnClassifier = {
  reads: 'first',
  dense: 'classifier.dense',
  hasDenseBias: true,
  activation: 'tanh',
  norm: null,
  output: 'classifier.out_proj',
};

type EncoderTraits = {
  readonly weightPrefix: string;
  readonly names: EncoderNames;
  /** Null if the classifier uses the pooler. */
  readonly classifier: OwnClassifier | null;
  /** True if position IDs start at the padding token's ID + 1. */
  readonly isCountedFromPadding?: boolean;
  readonly relativePositions?: RelativePositions;
  /** True if the model has no absolute position embeddings and encodes positions only in attention. */
  readonly hasNoPositionTable?: boolean;
  readonly defaults?: Readonly<Partial<z.input<typeof schema>>>;
};

/** @throws The same failures as `Family.readConfig`. */
export function readEncoderConfig(
  modelType: string,
  json: unknown,
  fileName: string,
  traits: EncoderTraits,
): BertConfig {
  const { weightPrefix, names, classifier, isCountedFromPadding = false, defaults } = traits;
  const fields = parsed(schema, { ...defaults, ...z.record(z.string(), z.unknown()).parse(json) }, fileName);
  expectDivides(fields.num_attention_heads, fields.hidden_size, 'num_attention_heads', 'hidden_size', fileName);
  if ((fields.position_embedding_type ?? 'absolute') !== 'absolute')
    throw unsupported(
      fileName,
      'uses relative position embeddings, but only absolute position embeddings are supported',
    );
  if (fields.is_decoder === true)
    throw unsupported(fileName, 'is an encoder configured as a decoder (is_decoder), which is not supported');
  if (fields.tie_word_embeddings === false)
    throw unsupported(fileName, 'has untied input and output embeddings, but only tied embeddings are supported');
  const padding = fields.pad_token_id ?? 0;
  const positionOffset = isCountedFromPadding ? padding + 1 : 0;
  return {
    architecture: 'encoder',
    modelType,
    vocabSize: fields.vocab_size,
    hiddenSize: fields.hidden_size,
    layers: fields.num_hidden_layers,
    heads: fields.num_attention_heads,
    keyValueHeads: fields.num_attention_heads,
    headDim: fields.hidden_size / fields.num_attention_heads,
    intermediateSize: fields.intermediate_size,
    maxPositions: fields.max_position_embeddings - positionOffset,
    hiddenDropout: fields.hidden_dropout_prob,
    padTokenId: padding,
    eosTokenIds: [],
    weightPrefix,
    embeddingName: `${weightPrefix}embeddings.word_embeddings.weight`,
    attentionModules: { q: names.query, k: names.key, v: names.value, o: names.attentionOutput },
    names,
    classifier,
    positionOffset: traits.hasNoPositionTable ? null : positionOffset,
    relativePositions: traits.relativePositions ?? null,
    typeVocabSize: fields.type_vocab_size,
    layerNormEpsilon: fields.layer_norm_eps,
    activation: geluOf(fields.hidden_act, fileName),
    attentionDropout: fields.attention_probs_dropout_prob,
  };
}
