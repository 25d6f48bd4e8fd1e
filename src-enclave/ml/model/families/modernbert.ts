// ModernBERT (Warner et al. 2024), with the computation and weight names of transformers' ModernBertForMaskedLM: pre-norm, rotary
// positions, GeGLU, and local attention in most layers.

import { z } from 'zod';

import { expectDefined } from '../../../common/base/expect.ts';
import type { Graph, Tensor } from '../../tensor/graph.ts';
import { allKeys, operators } from '../../tensor/operators.ts';
import type { ModernBertConfig } from '../config.ts';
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
  type ForwardOptions,
  type Forward,
  type LinearSite,
} from './forward.ts';
import { rotate, ropeTables } from './rope.ts';

const theta = z.number().positive().max(1e12);
const layerRope = z.looseObject({ rope_type: z.string().nullish(), rope_theta: theta.nullish() }).nullish();

const schema = sizesSchema.extend({
  max_position_embeddings: count(1 << 24).default(8192),
  norm_eps: epsilon.default(1e-5),
  norm_bias: z.boolean().default(false),
  attention_bias: z.boolean().default(false),
  mlp_bias: z.boolean().default(false),
  classifier_bias: z.boolean().default(false),
  decoder_bias: z.boolean().default(true),
  hidden_activation: z.string().default('gelu'),
  classifier_activation: z.string().default('gelu'),
  classifier_pooling: z.enum(['cls', 'mean']).default('cls'),
  classifier_dropout: probability.default(0),
  global_attn_every_n_layers: count(1024).default(3),
  layer_types: z
    .array(z.enum(['full_attention', 'sliding_attention']))
    .max(1024)
    .nullish(),
  local_attention: count(1 << 24).default(128),
  global_rope_theta: theta.default(160_000),
  local_rope_theta: theta.nullish(),
  rope_parameters: z.looseObject({ full_attention: layerRope, sliding_attention: layerRope }).nullish(),
  tie_word_embeddings: z.boolean().default(true),
  pad_token_id: padTokenId,
});

export const modernbert: Family = { modelType: 'modernbert', readConfig };

function readConfig(json: unknown, fileName: string): ModernBertConfig {
  const fields = parsed(schema, json, fileName);
  const { hidden_size: hiddenSize, num_attention_heads: heads, num_hidden_layers: layers } = fields;
  expectDivides(heads, hiddenSize, 'num_attention_heads', 'hidden_size', fileName);
  if ((hiddenSize / heads) % 2 !== 0)
    throw unsupported(fileName, 'has an odd-numbered attention head size, which is not supported');
  if (!fields.tie_word_embeddings)
    throw unsupported(fileName, 'has untied input and output embeddings, but only tied embeddings are supported');
  const { full_attention: far, sliding_attention: near } = fields.rope_parameters ?? {};
  const scaled = [far, near].find((rope) => (rope?.rope_type ?? 'default') !== 'default');
  if (scaled) throw unsupported(fileName, 'uses RoPE scaling, which is not supported for ModernBERT');
  const global = far?.rope_theta ?? fields.global_rope_theta;
  return {
    architecture: 'modernbert',
    modelType: 'modernbert',
    vocabSize: fields.vocab_size,
    hiddenSize,
    layers,
    heads,
    keyValueHeads: heads,
    headDim: hiddenSize / heads,
    intermediateSize: fields.intermediate_size,
    maxPositions: fields.max_position_embeddings,
    hiddenDropout: fields.classifier_dropout,
    padTokenId: fields.pad_token_id,
    eosTokenIds: [],
    weightPrefix: 'model.',
    embeddingName: 'model.embeddings.tok_embeddings.weight',
    attentionModules: { q: 'attn.Wqkv', k: 'attn.Wqkv', v: 'attn.Wqkv', o: 'attn.Wo' },
    typeVocabSize: 0,
    classifier: {
      reads: fields.classifier_pooling === 'mean' ? 'mean' : 'first',
      dense: 'head.dense',
      hasDenseBias: fields.classifier_bias,
      activation: geluOf(fields.classifier_activation, fileName),
      norm: { module: 'head.norm', hasBias: fields.norm_bias, epsilon: fields.norm_eps },
      output: 'classifier',
    },
    layerNormEpsilon: fields.norm_eps,
    activation: geluOf(fields.hidden_activation, fileName),
    hasNormBias: fields.norm_bias,
    hasAttentionBias: fields.attention_bias,
    hasMlpBias: fields.mlp_bias,
    hasHeadBias: fields.classifier_bias,
    hasDecoderBias: fields.decoder_bias,
    isLocal: Array.from(
      { length: layers },
      (_, layer) =>
        (fields.layer_types?.[layer] ??
          (layer % fields.global_attn_every_n_layers === 0 ? 'full_attention' : 'sliding_attention')) ===
        'sliding_attention',
    ),
    reach: Math.floor(fields.local_attention / 2),
    ropeTheta: { global, local: near?.rope_theta ?? fields.local_rope_theta ?? global },
  };
}

/** Returns one layer's projections: fused query, key and value; attention output; fused MLP gate and up; MLP down. */
function layerSites(
  config: ModernBertConfig,
  layer: number,
): readonly [LinearSite, LinearSite, LinearSite, LinearSite] {
  const { hiddenSize, intermediateSize, hasAttentionBias, hasMlpBias } = config;
  const site = (name: string, inputSize: number, outputSize: number, hasBias: boolean): LinearSite =>
    linearSite(`model.layers.${layer}.${name}`, inputSize, outputSize, hasBias);
  return [
    site('attn.Wqkv', hiddenSize, 3 * hiddenSize, hasAttentionBias),
    site('attn.Wo', hiddenSize, hiddenSize, hasAttentionBias),
    site('mlp.Wi', hiddenSize, 2 * intermediateSize, hasMlpBias),
    site('mlp.Wo', intermediateSize, hiddenSize, hasMlpBias),
  ];
}

/** Returns the encoder's linear layers in forward order. */
export function modernBertLinears(config: ModernBertConfig): readonly LinearSite[] {
  return Array.from({ length: config.layers }, (_, layer) => layerSites(config, layer)).flat();
}

const maskedLmTransform = ({ hiddenSize, hasHeadBias }: ModernBertConfig): LinearSite =>
  linearSite('head.dense', hiddenSize, hiddenSize, hasHeadBias);

/** Returns the linear layers of ModernBertForMaskedLM: those of the encoder, plus the head's transform. */
export function modernBertMaskedLmLinears(config: ModernBertConfig): readonly LinearSite[] {
  return [...modernBertLinears(config), maskedLmTransform(config)];
}

function norm(graph: Graph, { hiddenSize, hasNormBias, layerNormEpsilon }: ModernBertConfig, name: string, x: Tensor) {
  const shape = [hiddenSize];
  const bias = hasNormBias
    ? graph.weight(`${name}.bias`, shape)
    : graph.constant(`no bias ${hiddenSize}`, shape, new Float32Array(hiddenSize));
  return operators(graph).layerNorm(x, graph.weight(`${name}.weight`, shape), bias, layerNormEpsilon);
}

export const modernBertForward: Forward<ModernBertConfig> = (graph, config, inputs, options) => {
  const op = operators(graph);
  const { hooks, dropout } = options;
  const { heads, headDim, hiddenSize, intermediateSize, ropeTheta } = config;
  const turned = { headDim, rotaryDim: headDim, ropeScaling: null, isRotaryInterleaved: false };
  const tables = (base: number) =>
    ropeTables(graph, { ...turned, ropeTheta: base }, hooks.virtualTokens + inputs.tokens);
  const places = { local: tables(ropeTheta.local), global: tables(ropeTheta.global) };
  const unpadded = keyBias(graph, inputs, hooks.virtualTokens);
  const near = { ...allKeys, before: config.reach, after: config.reach };
  const activation = config.activation === 'gelu' ? 'none' : 'tanh';
  return {
    embed: () => {
      const words = embedTokens(graph, config, inputs, hooks);
      return applyDropout(graph, norm(graph, config, 'model.embeddings.norm', words), dropout, 'embeddings');
    },
    layer: (layer, x) => {
      const [joint, attentionOutput, widen, narrow] = layerSites(config, layer);
      const isLocal = expectDefined(config.isLocal[layer], 'layer');
      const { cos, sin } = isLocal ? places.local : places.global;
      const base = `model.layers.${layer}`;
      // The first layer has no norm, because the embeddings are already normalised.
      const normal = layer === 0 ? x : norm(graph, config, `${base}.attn_norm`, x);
      const all = adaptedLinear(graph, options.hooks, joint, normal);
      const split = (index: number): Tensor =>
        splitHeads(graph, op.slice(all, 1, index * hiddenSize, (index + 1) * hiddenSize), inputs, heads, headDim);
      const rotated = (index: number): Tensor => rotate(graph, turned, split(index), inputs.positions, cos, sin);
      const [keys, values] = withPrefix(graph, hooks, layer, rotated(1), split(2));
      const mixed = op.attention(rotated(0), keys, values, unpadded, 1 / Math.sqrt(headDim), isLocal ? near : allKeys);
      const middle = op.add(
        x,
        adaptedLinear(graph, options.hooks, attentionOutput, joinHeads(graph, mixed, inputs, heads, headDim)),
      );
      const wide = adaptedLinear(graph, options.hooks, widen, norm(graph, config, `${base}.mlp_norm`, middle));
      const gated = op.mul(
        op.gelu(op.slice(wide, 1, 0, intermediateSize), activation),
        op.slice(wide, 1, intermediateSize, 2 * intermediateSize),
      );
      return op.add(middle, adaptedLinear(graph, options.hooks, narrow, gated));
    },
    final: (x) => norm(graph, config, 'model.final_norm', x),
  };
};

/** Transforms hidden rows [n, hidden] into the input of the masked-LM decoder, which is the tied embedding table plus a bias. */
export function modernBertMaskedLmRows(
  graph: Graph,
  config: ModernBertConfig,
  options: ForwardOptions,
  rows: Tensor,
): { rows: Tensor; head: Tensor; bias: Tensor | null } {
  const activation = expectDefined(config.classifier ?? undefined, 'head').activation === 'gelu' ? 'none' : 'tanh';
  const transformed = operators(graph).gelu(
    adaptedLinear(graph, options.hooks, maskedLmTransform(config), rows),
    activation,
  );
  return {
    rows: norm(graph, config, 'head.norm', transformed),
    head: graph.weight(config.embeddingName, [config.vocabSize, config.hiddenSize]),
    bias: config.hasDecoderBias ? graph.weight('decoder.bias', [config.vocabSize]) : null,
  };
}
