// Dispatches from a model configuration to its architecture's forward pass, so that higher layers can work with any architecture.

import type { Graph, Tensor } from '../../tensor/graph.ts';
import type { ModelConfig } from '../config.ts';
import { bertForward, bertLinears, bertMaskedLmLinears, bertMaskedLmRows, bertPooler } from './bert.ts';
import type { ForwardOptions, Forward, LinearSite } from './forward.ts';
import { gpt2Forward, gpt2Linears } from './gpt2.ts';
import { llamaForward, llamaHead, llamaLinears } from './llama.ts';
import {
  modernBertForward,
  modernBertLinears,
  modernBertMaskedLmLinears,
  modernBertMaskedLmRows,
} from './modernbert.ts';

export const forwardParts: Forward<ModelConfig> = (graph, config, inputs, options) => {
  switch (config.architecture) {
    case 'encoder':
      return bertForward(graph, config, inputs, options);
    case 'modernbert':
      return modernBertForward(graph, config, inputs, options);
    case 'rotary':
      return llamaForward(graph, config, inputs, options);
    case 'gpt2':
      return gpt2Forward(graph, config, inputs, options);
  }
};

/** Returns the linear layers that an adapter can target. They depend on whether the model feeds a language head, a pooler or neither. */
export function adaptableLinears(
  config: ModelConfig,
  reader: 'languageModel' | 'pooler' | 'other',
): readonly LinearSite[] {
  switch (config.architecture) {
    case 'encoder':
      if (reader === 'languageModel') return bertMaskedLmLinears(config);
      return reader === 'pooler' ? [...bertLinears(config), bertPooler(config)] : bertLinears(config);
    case 'modernbert':
      return reader === 'languageModel' ? modernBertMaskedLmLinears(config) : modernBertLinears(config);
    case 'rotary':
      return llamaLinears(config);
    case 'gpt2':
      return gpt2Linears(config);
  }
}

/** Returns the parts of the language head: the transformed hidden rows, the output matrix [vocabulary, hidden] and its bias. */
export function vocabularyHead(
  graph: Graph,
  config: ModelConfig,
  options: ForwardOptions,
  rows: Tensor,
): { readonly rows: Tensor; readonly head: Tensor; readonly bias: Tensor | null } {
  switch (config.architecture) {
    case 'encoder':
      return bertMaskedLmRows(graph, config, options, rows);
    case 'modernbert':
      return modernBertMaskedLmRows(graph, config, options, rows);
    case 'rotary':
      return { ...llamaHead(graph, config, rows), bias: null };
    case 'gpt2':
      return { rows, head: graph.weight(config.embeddingName, [config.vocabSize, config.hiddenSize]), bias: null };
  }
}
