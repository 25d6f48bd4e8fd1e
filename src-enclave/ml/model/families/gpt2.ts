// GPT-2 (Radford et al. 2019), with the computation and weight names of transformers' GPT2LMHeadModel. Its linear weights are stored as
// [in, out]; the weight store transposes them, so here they are [out, in] like all others.

import { z } from 'zod';

import { expectDefined } from '../../../common/base/expect.ts';
import type { Tensor } from '../../tensor/graph.ts';
import { earlierKeys, operators } from '../../tensor/operators.ts';
import type { Gpt2Config } from '../config.ts';
import {
  count,
  eosTokenIds,
  epsilon,
  expectDivides,
  geluOf,
  padTokenId,
  parsed,
  probability,
  unsupported,
  type Family,
} from './config-fields.ts';
import {
  adaptedLinear,
  applyDropout,
  embedTokens,
  joinHeads,
  keyBias,
  linearSite,
  splitHeads,
  withPrefix,
  type Forward,
  type LinearSite,
} from './forward.ts';

const schema = z.object({
  vocab_size: count(1 << 22).default(50_257),
  n_embd: count(1 << 16).default(768),
  n_layer: count(1024).default(12),
  n_head: count(1024).default(12),
  n_inner: count(1 << 20).nullish(),
  n_positions: count(1 << 20).default(1024),
  activation_function: z.string().default('gelu_new'),
  layer_norm_epsilon: epsilon.default(1e-5),
  resid_pdrop: probability.default(0.1),
  scale_attn_weights: z.boolean().default(true),
  scale_attn_by_inverse_layer_idx: z.boolean().default(false),
  tie_word_embeddings: z.boolean().default(true),
  pad_token_id: padTokenId,
  eos_token_id: eosTokenIds,
});

export const gpt2: Family = { modelType: 'gpt2', readConfig };

function readConfig(json: unknown, fileName: string): Gpt2Config {
  const fields = parsed(schema, json, fileName);
  expectDivides(fields.n_head, fields.n_embd, 'n_head', 'n_embd', fileName);
  if (!fields.scale_attn_weights || fields.scale_attn_by_inverse_layer_idx)
    throw unsupported(fileName, 'uses non-standard attention scaling, which is not supported');
  if (!fields.tie_word_embeddings)
    throw unsupported(fileName, 'has untied input and output embeddings, but only tied embeddings are supported');
  return {
    architecture: 'gpt2',
    modelType: 'gpt2',
    vocabSize: fields.vocab_size,
    hiddenSize: fields.n_embd,
    layers: fields.n_layer,
    heads: fields.n_head,
    keyValueHeads: fields.n_head,
    headDim: fields.n_embd / fields.n_head,
    intermediateSize: fields.n_inner ?? 4 * fields.n_embd,
    maxPositions: fields.n_positions,
    hiddenDropout: fields.resid_pdrop,
    padTokenId: fields.pad_token_id,
    eosTokenIds: fields.eos_token_id,
    weightPrefix: 'transformer.',
    embeddingName: 'transformer.wte.weight',
    attentionModules: { q: 'c_attn', k: 'c_attn', v: 'c_attn', o: 'attn.c_proj' },
    layerNormEpsilon: fields.layer_norm_epsilon,
    activation: geluOf(fields.activation_function, fileName),
  };
}

/** Returns the decoder's linear layers in forward order. */
export function gpt2Linears(config: Gpt2Config): readonly LinearSite[] {
  const { hiddenSize, intermediateSize } = config;
  return Array.from({ length: config.layers }, (_, layer): LinearSite[] => {
    const site = (name: string, inputSize: number, outputSize: number): LinearSite =>
      linearSite(`transformer.h.${layer}.${name}`, inputSize, outputSize);
    return [
      site('attn.c_attn', hiddenSize, 3 * hiddenSize),
      site('attn.c_proj', hiddenSize, hiddenSize),
      site('mlp.c_fc', hiddenSize, intermediateSize),
      site('mlp.c_proj', intermediateSize, hiddenSize),
    ];
  }).flat();
}

export const gpt2Forward: Forward<Gpt2Config> = (graph, config, inputs, options) => {
  const op = operators(graph);
  const { hooks, dropout } = options;
  const { hiddenSize, heads, headDim } = config;
  const bias = keyBias(graph, inputs, hooks.virtualTokens);
  const norm = (name: string, x: Tensor): Tensor =>
    op.layerNorm(
      x,
      graph.weight(`${name}.weight`, [hiddenSize]),
      graph.weight(`${name}.bias`, [hiddenSize]),
      config.layerNormEpsilon,
    );
  const look = (name: string, size: number, ids: Tensor): Tensor =>
    op.gather(graph.weight(name, [size, hiddenSize]), op.reshape(ids, [inputs.batch * inputs.tokens]));
  const sites = gpt2Linears(config);
  return {
    embed: () =>
      applyDropout(
        graph,
        op.add(
          embedTokens(graph, config, inputs, hooks),
          look('transformer.wpe.weight', config.maxPositions, inputs.positions),
        ),
        dropout,
        'embeddings',
      ),
    layer: (layer, x) => {
      const base = `transformer.h.${layer}`;
      const linear = (index: number, input: Tensor): Tensor => {
        return adaptedLinear(graph, hooks, expectDefined(sites[layer * 4 + index], 'site'), input);
      };
      const together = linear(0, norm(`${base}.ln_1`, x)); // [rows, 3·hidden]
      const part = (index: number): Tensor =>
        splitHeads(graph, op.slice(together, 1, index * hiddenSize, (index + 1) * hiddenSize), inputs, heads, headDim);
      const [keys, values] = withPrefix(graph, hooks, layer, part(1), part(2));
      const mixed = op.attention(part(0), keys, values, bias, 1 / Math.sqrt(headDim), earlierKeys);
      const attended = linear(1, joinHeads(graph, mixed, inputs, heads, headDim));
      const middle = op.add(x, applyDropout(graph, attended, dropout, `${base}.attn`));
      const widened = op.gelu(linear(2, norm(`${base}.ln_2`, middle)), config.activation === 'gelu' ? 'none' : 'tanh');
      return op.add(middle, applyDropout(graph, linear(3, widened), dropout, `${base}.mlp`));
    },
    final: (x) => norm('transformer.ln_f', x),
  };
};
