// DeBERTa V2 and V3 (He et al. 2021), both of which transformers calls deberta-v2. It is a BERT with disentangled attention between token
// content and relative positions.

import { z } from 'zod';

import { count, geluOf, parsed, unsupported, type Family } from './config-fields.ts';
import { bertLayerNames, readEncoderConfig } from './encoder-config.ts';

/** An optional size. Values below 1 mean "not set" and are parsed as null. */
const size = z
  .int()
  .max(1 << 20)
  .nullish()
  .transform((value) => (value == null || value < 1 ? null : value));
const names = z.union([z.string(), z.array(z.string())]).nullish();

const schema = z.looseObject({
  relative_attention: z.boolean().default(false),
  max_position_embeddings: count(1 << 20).default(512),
  max_relative_positions: size,
  position_buckets: size,
  pos_att_type: names,
  norm_rel_ebd: z.string().default('none'),
  share_att_key: z.boolean().default(false),
  position_biased_input: z.boolean().default(true),
  conv_kernel_size: size,
  embedding_size: size,
  attention_head_size: size,
  hidden_size: count(1 << 16),
  num_attention_heads: count(1024),
  pooler_hidden_act: z.string().default('gelu'),
});

const listed = (value: z.infer<typeof names>): ReadonlySet<string> =>
  new Set((typeof value === 'string' ? value.split('|') : (value ?? [])).map((name) => name.trim().toLowerCase()));

export const debertaV2: Family = { modelType: 'deberta-v2', readConfig };

function readConfig(json: unknown, fileName: string): ReturnType<Family['readConfig']> {
  const fields = parsed(schema, json, fileName);
  const terms = listed(fields.pos_att_type);
  if (!fields.relative_attention || !(terms.has('c2p') || terms.has('p2c')))
    throw unsupported(fileName, 'is a DeBERTa without relative attention, which is not supported');
  if (!fields.share_att_key)
    throw unsupported(
      fileName,
      'has separate projections for relative positions, but only shared projections (share_att_key) are supported',
    );
  if (fields.conv_kernel_size !== null)
    throw unsupported(fileName, 'has a convolution layer, like the large DeBERTa V2 models, which is not supported');
  if ((fields.embedding_size ?? fields.hidden_size) !== fields.hidden_size)
    throw unsupported(fileName, 'has an embedding size that differs from its hidden size, which is not supported');
  const headSize = fields.hidden_size / fields.num_attention_heads;
  if ((fields.attention_head_size ?? headSize) !== headSize)
    throw unsupported(fileName, 'has a non-standard attention_head_size, which is not supported');
  const farthest = fields.max_relative_positions ?? fields.max_position_embeddings;
  const config = readEncoderConfig('deberta-v2', json, fileName, {
    weightPrefix: 'deberta.',
    classifier: {
      reads: 'first',
      dense: 'pooler.dense',
      hasDenseBias: true,
      activation: geluOf(fields.pooler_hidden_act, fileName),
      norm: null,
      output: 'classifier',
    },
    hasNoPositionTable: !fields.position_biased_input,
    relativePositions: {
      kind: 'disentangled',
      table: 'deberta.encoder.rel_embeddings.weight',
      norm: listed(fields.norm_rel_ebd).has('layer_norm') ? 'deberta.encoder.LayerNorm' : null,
      buckets: fields.position_buckets,
      span: fields.position_buckets ?? farthest,
      farthest,
      comparesQueries: terms.has('c2p'),
      comparesKeys: terms.has('p2c'),
    },
    names: {
      ...bertLayerNames,
      layer: 'deberta.encoder.layer',
      query: 'attention.self.query_proj',
      key: 'attention.self.key_proj',
      value: 'attention.self.value_proj',
      transform: 'cls.predictions.transform.dense',
      transformNorm: 'cls.predictions.transform.LayerNorm',
      vocabularyBias: 'cls.predictions.bias',
      pooler: null,
    },
    defaults: { layer_norm_eps: 1e-7, type_vocab_size: 0 },
  });
  return config;
}
