// MPNet (Song et al. 2020) is BERT without segment embeddings and with a relative position bias in attention.

import { z } from 'zod';

import { count, parsed, type Family } from './config-fields.ts';
import { bertLayerNames, readEncoderConfig, robertaClassifier } from './encoder-config.ts';

const schema = z.looseObject({ relative_attention_num_buckets: count(1024).default(32) });

export const mpnet: Family = {
  modelType: 'mpnet',
  readConfig: (json, fileName) => {
    const { relative_attention_num_buckets: buckets } = parsed(schema, json, fileName);
    const config = readEncoderConfig('mpnet', json, fileName, {
      weightPrefix: 'mpnet.',
      classifier: robertaClassifier,
      isCountedFromPadding: true,
      relativePositions: { kind: 'bias', table: 'mpnet.encoder.relative_attention_bias.weight', buckets },
      names: {
        ...bertLayerNames,
        layer: 'mpnet.encoder.layer',
        query: 'attention.attn.q',
        key: 'attention.attn.k',
        value: 'attention.attn.v',
        attentionOutput: 'attention.attn.o',
        attentionNorm: 'attention.LayerNorm',
        transform: 'lm_head.dense',
        transformNorm: 'lm_head.layer_norm',
        vocabularyBias: 'lm_head.bias',
        pooler: null,
      },
      defaults: { vocab_size: 30_527, pad_token_id: 1 },
    });
    return { ...config, typeVocabSize: 0 };
  },
};
