// DistilBERT (Sanh et al. 2019) is BERT with half the layers, no segment embeddings, no pooler, and its own field and weight names.

import { z } from 'zod';

import { count, parsed, probability, type Family } from './config-fields.ts';
import { readEncoderConfig } from './encoder-config.ts';

const schema = z.object({
  vocab_size: count(1 << 22).default(30_522),
  dim: count(1 << 16).default(768),
  n_layers: count(1024).default(6),
  n_heads: count(1024).default(12),
  hidden_dim: count(1 << 20).default(3072),
  max_position_embeddings: count(1 << 20).default(512),
  activation: z.string().default('gelu'),
  dropout: probability.default(0.1),
  attention_dropout: probability.default(0.1),
  pad_token_id: z.unknown().optional(),
  tie_word_embeddings: z.unknown().optional(),
});

export const distilbert: Family = { modelType: 'distilbert', readConfig };

function readConfig(json: unknown, fileName: string): ReturnType<Family['readConfig']> {
  const fields = parsed(schema, json, fileName);
  const asBert = {
    vocab_size: fields.vocab_size,
    hidden_size: fields.dim,
    num_hidden_layers: fields.n_layers,
    num_attention_heads: fields.n_heads,
    intermediate_size: fields.hidden_dim,
    max_position_embeddings: fields.max_position_embeddings,
    hidden_act: fields.activation,
    hidden_dropout_prob: fields.dropout,
    attention_probs_dropout_prob: fields.attention_dropout,
    pad_token_id: fields.pad_token_id,
    tie_word_embeddings: fields.tie_word_embeddings,
  };
  const config = readEncoderConfig('distilbert', asBert, fileName, {
    weightPrefix: 'distilbert.',
    classifier: {
      reads: 'first',
      dense: 'pre_classifier',
      hasDenseBias: true,
      activation: 'relu',
      norm: null,
      output: 'classifier',
    },
    names: {
      layer: 'distilbert.transformer.layer',
      query: 'attention.q_lin',
      key: 'attention.k_lin',
      value: 'attention.v_lin',
      attentionOutput: 'attention.out_lin',
      attentionNorm: 'sa_layer_norm',
      widen: 'ffn.lin1',
      narrow: 'ffn.lin2',
      outputNorm: 'output_layer_norm',
      transform: 'vocab_transform',
      transformNorm: 'vocab_layer_norm',
      vocabularyBias: 'vocab_projector.bias',
      pooler: null,
    },
  });
  return { ...config, typeVocabSize: 0 };
}
