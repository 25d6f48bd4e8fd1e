// Builds a classifier's question into its exported tokenizer and removes the omitted layers from its configuration, so that transformers
// reads a text as Cloister does.

import { questionTokens } from '../../ml/model/asked-model.ts';
import type { Trained } from './export-parts.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The lists in config.json with one entry for each layer. transformers checks their length (`layer_type_validation`). */
const listsByLayer = ['layer_types', 'no_rope_layers'];

/** Returns the fields to replace in each of the three files. There are none without a question. @param config The base model's config.json. */
export function askedFields(
  { sidecar, checkpoint }: Trained,
  config: Fields,
): Partial<Record<'config' | 'tokenizer' | 'tokenizerConfig', Fields>> {
  if (sidecar?.question === undefined) return {};
  const { layers, architecture } = checkpoint.config;
  const tokenizer = checkpoint.tokenizer();
  const lists = listsByLayer.flatMap((name) => {
    const list = config[name];
    return Array.isArray(list) ? [[name, list.slice(0, layers)] as const] : [];
  });
  const parts = {
    ...questionTokens(tokenizer, sidecar.question),
    between: tokenizer.encode('\n', { addSpecialTokens: false }).ids,
  };
  // The format is that of `TemplateProcessing` in tokenizers (src/processors/template.rs).
  const fixed = (id: keyof typeof parts) => ({ SpecialToken: { id, type_id: 0 } });
  const text = (id: 'A' | 'B') => ({ Sequence: { id, type_id: 0 } });
  const specials = Object.entries(parts).map(([id, ids]) => {
    const tokens = ids.map((token) => tokenizer.decode([token], { keepSpecial: true }));
    return [id, { id, ids, tokens }] as const;
  });
  return {
    config: { [architecture === 'gpt2' ? 'n_layer' : 'num_hidden_layers']: layers, ...Object.fromEntries(lists) },
    tokenizer: {
      post_processor: {
        type: 'TemplateProcessing',
        single: [fixed('before'), text('A'), fixed('after')],
        pair: [fixed('before'), text('A'), fixed('between'), text('B'), fixed('after')],
        special_tokens: Object.fromEntries(specials),
      },
    },
    // A family's own class, or either of these flags, makes transformers replace the template (`update_post_processor`).
    tokenizerConfig: {
      tokenizer_class: 'PreTrainedTokenizerFast',
      model_input_names: ['input_ids', 'attention_mask'],
      add_bos_token: undefined,
      add_eos_token: undefined,
    },
  };
}
