// RoBERTa (Liu et al. 2019) is BERT without segments, with another tokenizer and with positions that start after the padding token's ID.
// XLM-RoBERTa (Conneau et al. 2020, a hundred languages) and CamemBERT (Martin et al. 2020, French) use the same computation.

import type { Family } from './config-fields.ts';
import { bertLayerNames, readEncoderConfig, robertaClassifier } from './encoder-config.ts';

const robertaLike = (modelType: string): Family => ({
  modelType,
  readConfig: (json, fileName) =>
    readEncoderConfig(modelType, json, fileName, {
      weightPrefix: 'roberta.',
      classifier: robertaClassifier,
      isCountedFromPadding: true,
      names: {
        ...bertLayerNames,
        layer: 'roberta.encoder.layer',
        transform: 'lm_head.dense',
        transformNorm: 'lm_head.layer_norm',
        vocabularyBias: 'lm_head.bias',
        pooler: null,
      },
      defaults: { pad_token_id: 1 },
    }),
});

export const roberta = robertaLike('roberta');
export const xlmRoberta = robertaLike('xlm-roberta');
export const camembert = robertaLike('camembert');
