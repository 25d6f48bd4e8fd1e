// The inputs and outputs of a forward pass, and the building blocks that all families share. Hidden states have the shape [batch·tokens,
// hidden], and attention works on [batch, heads, tokens, head size].

import { expectDefined } from '../../../common/base/expect.ts';
import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import { masked } from '../../tensor/whole-attention.ts';
import type { ModelConfig } from '../config.ts';

/** A frozen linear layer of the base model that an adapter can target. */
export type LinearSite = {
  /** The module's PEFT path, e.g. `model.layers.0.self_attn.q_proj`. */
  readonly path: string;
  readonly inputSize: number;
  readonly outputSize: number;
  readonly hasBias: boolean;
  /** True for the token embedding table [input, output], which an adapter treats as a linear layer over one-hot tokens. */
  readonly isEmbedding?: boolean;
};

export const linearSite = (path: string, inputSize: number, outputSize: number, hasBias = true): LinearSite => ({
  path,
  inputSize,
  outputSize,
  hasBias,
});

export type AdapterHooks = {
  readonly virtualTokens: number;
  /** Returns the adapted output of a linear layer, given its input rows and the frozen layer's output. */
  linear(site: LinearSite, input: Tensor, baseOutput: Tensor): Tensor;
  /** Returns the keys and values [1, kv heads, virtual tokens, head size] to prepend in a layer, or null if there are none. */
  prefix(layer: number): { readonly keys: Tensor; readonly values: Tensor } | null;
  /** Returns the adapted token embeddings [batch·tokens, hidden], given the IDs [batch, tokens] and the frozen embeddings. */
  words?(site: LinearSite, ids: Tensor, embedded: Tensor): Tensor;
  /** The embeddings [virtual tokens, hidden] to prepend to every text. */
  readonly prompt?: Tensor;
  /** Called with each layer's own keys (after rotation) and values, [batch, kv heads, tokens, head size]. */
  observe?(layer: number, keys: Tensor, values: Tensor): void;
};

export const noAdapter: AdapterHooks = {
  virtualTokens: 0,
  linear: (_site, _input, baseOutput) => baseOutput,
  prefix: () => null,
};

export type ForwardInputs = {
  readonly batch: number;
  readonly tokens: number;
  /** [batch, tokens] */
  readonly ids: Tensor;
  /** [batch, tokens]: 1 for a real token, 0 for padding. During generation it also starts with entries for the cached tokens. */
  readonly mask: Tensor;
  /** [batch, tokens]. With an adapter that has n virtual tokens, the positions of real tokens start at n. */
  readonly positions: Tensor;
  /** [batch, tokens], or null for a family without segments. */
  readonly typeIds: Tensor | null;
};

export type ForwardOptions = {
  readonly hooks: AdapterHooks;
  /** The rate of the model's own dropout. It is 0 outside training. */
  readonly dropout: number;
};

/**
 * A family's forward pass, split into parts that each return hidden rows [batch·tokens, hidden]. A model can therefore be cut between any
 * two layers, with the output of one graph becoming the input of the next.
 */
type ForwardParts = {
  /** Returns the input of layer 0: the embeddings, normalised if the family does so. Only this part reads `ids` and `typeIds`. */
  embed(): Tensor;
  /** Applies layer `index` (zero-based) to the previous layer's output. */
  layer(index: number, x: Tensor): Tensor;
  /** Turns the last layer's output into the head's input by applying the final norm, if there is one. */
  final(x: Tensor): Tensor;
};

/** Builds a family's forward pass for one batch shape. */
export type Forward<Config> = (
  graph: Graph,
  config: Config,
  inputs: ForwardInputs,
  options: ForwardOptions,
) => ForwardParts;

/** Returns `x`, followed by the raw output of each layer in [from, to). Each is [batch·tokens, hidden]. */
export function throughLayers(parts: ForwardParts, x: Tensor, from: number, to: number): readonly Tensor[] {
  const hidden = [x];
  for (let index = from; index < to; index++) hidden.push(parts.layer(index, hidden.at(-1) ?? x));
  return hidden;
}

/** Extends the inputs with a prompt's virtual tokens before each text. The text's positions must already start after them. */
export function withPromptTokens(graph: Graph, inputs: ForwardInputs, { prompt }: AdapterHooks): ForwardInputs {
  const count = prompt?.shape[0] ?? 0;
  if (count === 0) return inputs;
  const op = operators(graph);
  const { batch } = inputs;
  const before = (name: string, valueAt: (token: number) => number, own: Tensor): Tensor => {
    const values = Int32Array.from({ length: batch * count }, (_, i) => valueAt(i % count));
    return op.concat(1, graph.constant(`prompt ${name} ${batch} ${count}`, [batch, count], values), own);
  };
  return {
    batch,
    tokens: count + inputs.tokens,
    ids: before('ids', () => 0, inputs.ids),
    mask: before('mask', () => 1, inputs.mask),
    positions: before('positions', (token) => token, inputs.positions),
    typeIds: inputs.typeIds && before('types', () => 0, inputs.typeIds),
  };
}

/** Removes the rows that `withPromptTokens` added, leaving only those of the texts. */
export function textRows(graph: Graph, rows: Tensor, whole: ForwardInputs, text: ForwardInputs): Tensor {
  if (whole.tokens === text.tokens) return rows;
  const op = operators(graph);
  const width = expectDefined(rows.shape[1], 'width');
  const own = op.slice(
    op.reshape(rows, [whole.batch, whole.tokens, width]),
    1,
    whole.tokens - text.tokens,
    whole.tokens,
  );
  return op.reshape(own, [text.batch * text.tokens, width]);
}

export function adaptedLinear(graph: Graph, hooks: AdapterHooks, site: LinearSite, x: Tensor): Tensor {
  const weight = graph.weight(`${site.path}.weight`, [site.outputSize, site.inputSize]);
  const bias = site.hasBias ? graph.weight(`${site.path}.bias`, [site.outputSize]) : null;
  return hooks.linear(site, x, operators(graph).frozenLinear(x, weight, bias));
}

export function embeddingSite({ embeddingName, vocabSize, hiddenSize }: ModelConfig): LinearSite {
  const path = embeddingName.replace(/\.weight$/, '');
  return { path, inputSize: vocabSize, outputSize: hiddenSize, hasBias: false, isEmbedding: true };
}

/** Returns the embeddings of all tokens [batch·tokens, hidden], including the adapter's changes and prompt. */
export function embedTokens(graph: Graph, config: ModelConfig, inputs: ForwardInputs, hooks: AdapterHooks): Tensor {
  const op = operators(graph);
  const { batch, tokens } = inputs;
  const table = graph.weight(config.embeddingName, [config.vocabSize, config.hiddenSize]);
  const frozen = op.gather(table, op.reshape(inputs.ids, [batch * tokens]));
  const words = hooks.words?.(embeddingSite(config), inputs.ids, frozen) ?? frozen;
  const { prompt } = hooks;
  if (!prompt) return words;
  const [count = 0, width = 0] = prompt.shape;
  const own = op.slice(op.reshape(words, [batch, tokens, width]), 1, count, tokens);
  const before = op.expand(op.reshape(prompt, [1, count, width]), [batch, count, width]);
  return op.reshape(op.concat(1, before, own), [batch * tokens, width]);
}

export function applyDropout(graph: Graph, x: Tensor, rate: number, site: string): Tensor {
  return rate === 0 ? x : operators(graph).mul(x, graph.dropoutMask(site, rate, x.shape));
}

/** Returns the additive attention mask [batch, 1, 1, virtual + tokens]: 0 for a visible key and a large negative value for padding. */
export function keyBias(graph: Graph, inputs: ForwardInputs, virtualTokens: number): Tensor {
  const op = operators(graph);
  const seen = expectDefined(inputs.mask.shape[1], 'mask');
  const own = op.mul(op.sub(1, op.reshape(op.toFloat(inputs.mask), [inputs.batch, 1, 1, seen])), masked);
  const unmasked = virtualTokens + inputs.tokens - seen;
  return unmasked === 0 ? own : op.concat(3, op.expand(graph.scalar(0), [inputs.batch, 1, 1, unmasked]), own);
}

/** Rearranges rows [batch·tokens, heads·size] to [batch, heads, tokens, size]. */
export function splitHeads(
  graph: Graph,
  rows: Tensor,
  inputs: Pick<ForwardInputs, 'batch' | 'tokens'>,
  heads: number,
  size: number,
): Tensor {
  const op = operators(graph);
  return op.transpose(op.reshape(rows, [inputs.batch, inputs.tokens, heads, size]), [0, 2, 1, 3]);
}

export function joinHeads(graph: Graph, x: Tensor, inputs: ForwardInputs, heads: number, size: number): Tensor {
  const op = operators(graph);
  return op.reshape(op.transpose(x, [0, 2, 1, 3]), [inputs.batch * inputs.tokens, heads * size]);
}

/** Prepends an adapter's prefix to the keys and values [batch, kv heads, tokens, size]. */
export function withPrefix(
  graph: Graph,
  hooks: AdapterHooks,
  layer: number,
  keys: Tensor,
  values: Tensor,
): readonly [keys: Tensor, values: Tensor] {
  hooks.observe?.(layer, keys, values);
  const prefix = hooks.prefix(layer);
  if (!prefix) return [keys, values];
  const op = operators(graph);
  const put = (before: Tensor, own: Tensor): Tensor =>
    op.concat(2, op.expand(before, own.shape.with(2, hooks.virtualTokens)), own);
  return [put(prefix.keys, keys), put(prefix.values, values)];
}
