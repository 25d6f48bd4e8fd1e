// Builds the two programs with which a decoder generates text. The first processes the prompts (prefill) and returns every layer's keys and
// values. The second takes those as a cache and advances by one or a few tokens.

import { expectDefined } from '../../common/base/expect.ts';
import type { Program } from '../engine/executor.ts';
import { Graph, type Tensor } from '../tensor/graph.ts';
import { operators } from '../tensor/operators.ts';
import { forwardParts, vocabularyHead } from './families/architectures.ts';
import {
  textRows,
  throughLayers,
  withPromptTokens,
  type AdapterHooks,
  type ForwardInputs,
} from './families/forward.ts';
import type { ModelDefinition } from './model-definition.ts';

/** The layers [from, to) of a decoder. In a split model, `hidden` rows are the output before the cut and replace the IDs after it. */
export type LayerRange = { readonly from: number; readonly to: number };

/**
 * Builds the prefill program.
 * Inputs (int32): ids, mask, positions [batch, tokens]; lastRows [batch], the flat position of each prompt's last token.
 * Outputs: the next token's logits [batch, vocabulary]; `key.K` and `value.K` for layer K, [batch, kv heads, tokens, head size], starting
 * with any virtual tokens of prompt tuning.
 * For a partial range of layers, `hidden` [batch·tokens, hidden] replaces the ids or the logits.
 * @param isByRow True to compute each prompt's logits in a product of its own. ONNX Runtime rounds a single row differently from several.
 */
export function promptProgram(
  definition: ModelDefinition,
  layers: LayerRange,
  batch: number,
  tokens: number,
  isByRow = false,
): Program {
  const graph = new Graph();
  const shape = [batch, tokens];
  const inputs: ForwardInputs = {
    batch,
    tokens,
    ids: graph.input('ids', shape, 'int32'),
    mask: graph.input('mask', shape, 'int32'),
    positions: graph.input('positions', shape, 'int32'),
    typeIds: null,
  };
  const lastRows = layers.to < definition.config.layers ? null : graph.input('lastRows', [batch], 'int32');
  return program(definition, layers, graph, inputs, definition.hooks(graph), lastRows, isByRow);
}

/**
 * Builds the program that advances by `tokens` tokens. Its outputs are those of `promptProgram`, for those tokens.
 * Inputs: int32 ids, positions [batch, tokens]; int32 mask [batch, capacity + tokens], covering the cached tokens and the new ones; float32
 * `pastKey.K` and `pastValue.K` [batch, kv heads, capacity, head size]; for several tokens also `lastRows`.
 */
export function stepProgram(
  definition: ModelDefinition,
  layers: LayerRange,
  batch: number,
  capacity: number,
  tokens = 1,
): Program {
  const graph = new Graph();
  const op = operators(graph);
  const { keyValueHeads, headDim } = definition.keyValue;
  const inputs: ForwardInputs = {
    batch,
    tokens,
    ids: graph.input('ids', [batch, tokens], 'int32'),
    mask: graph.input('mask', [batch, capacity + tokens], 'int32'),
    positions: graph.input('positions', [batch, tokens], 'int32'),
    typeIds: null,
  };
  // The virtual tokens of prompt tuning were processed during prefill, so they are already in the cache.
  const { prompt: _, ...adapter } = definition.hooks(graph);
  const behind = (before: Tensor | undefined, name: string): Tensor => {
    const past = graph.input(name, [batch, keyValueHeads, capacity, headDim]);
    return before ? op.concat(2, op.expand(before, past.shape.with(2, adapter.virtualTokens)), past) : past;
  };
  const hooks: AdapterHooks = {
    ...adapter,
    virtualTokens: adapter.virtualTokens + capacity,
    prefix: (layer) => {
      const own = adapter.prefix(layer);
      return { keys: behind(own?.keys, `pastKey.${layer}`), values: behind(own?.values, `pastValue.${layer}`) };
    },
  };
  return program(
    definition,
    layers,
    graph,
    inputs,
    hooks,
    tokens > 1 ? graph.input('lastRows', [batch], 'int32') : null,
  );
}

function program(
  definition: ModelDefinition,
  { from, to }: LayerRange,
  graph: Graph,
  text: ForwardInputs,
  adapter: AdapterHooks,
  lastRows: Tensor | null,
  isByRow = false,
): Program {
  const { config, layout } = definition;
  const op = operators(graph);
  const outputs = new Map<string, Tensor>();
  const observe = (layer: number, keys: Tensor, values: Tensor): void => {
    outputs.set(`key.${layer}`, keys).set(`value.${layer}`, values);
  };
  const options = { hooks: { ...adapter, observe }, dropout: 0 };
  const inputs = withPromptTokens(graph, text, options.hooks);
  const parts = forwardParts(graph, config, inputs, options);
  const start = from === 0 ? parts.embed() : graph.input('hidden', [text.batch * text.tokens, config.hiddenSize]);
  const hidden = expectDefined(throughLayers(parts, start, from, to).at(-1), 'hidden');
  if (to < config.layers) return { graph, outputs: outputs.set('hidden', hidden), layout, gradients: [] };
  const last = parts.final(lastRows ? op.gather(textRows(graph, hidden, inputs, text), lastRows) : hidden);
  const { rows, head, bias } = vocabularyHead(graph, config, options, last);
  const groups = isByRow ? Array.from({ length: text.batch }, (_, row) => op.slice(rows, 0, row, row + 1)) : [rows];
  outputs.set('logits', op.concat(0, ...groups.map((some) => op.frozenLinear(some, head, bias))));
  return { graph, outputs, layout, gradients: [] };
}
