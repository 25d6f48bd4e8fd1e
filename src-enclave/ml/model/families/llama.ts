// Llama (Touvron et al. 2023) and the decoders derived from it: pre-norm, rotary positions, grouped-query attention and SwiGLU. The
// computation and weight names follow transformers' LlamaModel, and each family's file describes its differences.

import type { Graph, Tensor } from '../../tensor/graph.ts';
import { earlierKeys, operators } from '../../tensor/operators.ts';
import { masked } from '../../tensor/whole-attention.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { elementCount } from '../../../common/base/named-tensors.ts';
import type { LlamaConfig } from '../config.ts';
import {
  adaptedLinear,
  embedTokens,
  joinHeads,
  keyBias,
  linearSite,
  splitHeads,
  withPrefix,
  type Forward,
  type ForwardInputs,
  type LinearSite,
} from './forward.ts';
import type { Family } from './config-fields.ts';
import { rotate, ropeTables } from './rope.ts';
import { readRotaryConfig } from './rotary-config.ts';

export const llama: Family = {
  modelType: 'llama',
  readConfig: (json, fileName) => readRotaryConfig('llama', json, fileName),
};

/** Returns the decoder's linear layers in forward order, excluding the language-model head. */
export function llamaLinears(config: LlamaConfig): readonly LinearSite[] {
  return Array.from({ length: config.layers }, (_, layer) => [...layerSites(config, layer).values()]).flat();
}

function layerSites(config: LlamaConfig, layer: number): ReadonlyMap<string, LinearSite> {
  const { hiddenSize, intermediateSize } = config;
  const querySize = config.heads * config.headDim;
  const keyValueSize = config.keyValueHeads * config.headDim;
  const sizes: readonly (readonly [name: string, inputSize: number, outputSize: number])[] = [
    ...(config.isQueryKeyValueFused
      ? ([['self_attn.qkv_proj', hiddenSize, querySize + 2 * keyValueSize]] as const)
      : ([
          ['self_attn.q_proj', hiddenSize, querySize],
          ['self_attn.k_proj', hiddenSize, keyValueSize],
          ['self_attn.v_proj', hiddenSize, keyValueSize],
        ] as const)),
    ['self_attn.o_proj', querySize, hiddenSize],
    ...(config.isGateUpFused
      ? ([['mlp.gate_up_proj', hiddenSize, 2 * intermediateSize]] as const)
      : ([
          ['mlp.gate_proj', hiddenSize, intermediateSize],
          ['mlp.up_proj', hiddenSize, intermediateSize],
        ] as const)),
    ['mlp.down_proj', intermediateSize, hiddenSize],
  ];
  return new Map(
    sizes.map(([name, inputSize, outputSize]) => [
      name,
      linearSite(`model.layers.${layer}.${name}`, inputSize, outputSize, hasBias(config, name)),
    ]),
  );
}

/** Returns whether a linear layer has a bias. `name` is its path within a layer. */
function hasBias(config: LlamaConfig, name: string): boolean {
  if (name.startsWith('mlp.')) return config.hasMlpBias;
  return name === 'self_attn.o_proj' ? config.hasAttentionOutputBias : config.hasQueryKeyValueBias;
}

/** Returns the rows and the output matrix [vocabulary, hidden] whose product gives the logits. */
export function llamaHead(graph: Graph, { isTied, vocabSize, hiddenSize, multipliers }: LlamaConfig, rows: Tensor) {
  return {
    rows: multipliers ? operators(graph).mul(rows, multipliers.logits) : rows,
    head: graph.weight(isTied ? 'model.embed_tokens.weight' : 'lm_head.weight', [vocabSize, hiddenSize]),
  };
}

/**
 * Returns the sliding-window mask [batch, 1, 1, virtual + 1] for a single token: a large negative value for keys that are `window` or more
 * positions earlier. It is computed from positions, because during generation there are unused cache slots between the cached keys and the
 * new token.
 */
function windowBias(graph: Graph, inputs: ForwardInputs, virtualTokens: number, window: number): Tensor {
  const op = operators(graph);
  const { batch } = inputs;
  const own = op.reshape(op.toFloat(inputs.positions), [batch, 1, 1, 1]);
  const counted = Float32Array.from({ length: virtualTokens }, (_, key) => key);
  const before = (): Tensor =>
    op.expand(graph.constant(`keys ${virtualTokens}`, [1, 1, 1, virtualTokens], counted), [batch, 1, 1, virtualTokens]);
  const keys = virtualTokens === 0 ? own : op.concat(3, before(), own);
  const beyond = op.sub(op.sub(own, window - 1), keys);
  const column = [elementCount(beyond.shape), 1];
  const positive = op.reduceMax(op.concat(1, op.reshape(beyond, column), op.expand(graph.scalar(0), column)), 1);
  return op.mul(op.reshape(positive, beyond.shape), masked);
}

export const llamaForward: Forward<LlamaConfig> = (graph, config, inputs, options) => {
  const op = operators(graph);
  const { hooks } = options;
  const { heads, keyValueHeads, headDim, hiddenSize, intermediateSize, sliding, norms, multipliers } = config;
  const keyCount = hooks.virtualTokens + inputs.tokens;
  const unpadded = keyBias(graph, inputs, hooks.virtualTokens);
  const full = { ...ropeTables(graph, config, keyCount), bias: unpadded, band: earlierKeys };
  const within = (window: number) =>
    inputs.tokens === 1
      ? { bias: op.add(unpadded, windowBias(graph, inputs, hooks.virtualTokens, window)) }
      : { band: { before: window - 1, after: 0, isPrefixSeen: false } };
  const near = sliding && {
    ...full,
    ...ropeTables(graph, { ...config, ropeTheta: sliding.ropeTheta, ropeScaling: null }, keyCount),
    ...(keyCount > sliding.window && within(sliding.window)),
  };
  const norm = (name: string, x: Tensor, size = hiddenSize): Tensor => {
    const weight = graph.weight(`${name}.weight`, [size]);
    return op.rmsNorm(x, config.normOffset === 0 ? weight : op.add(weight, config.normOffset), config.rmsNormEpsilon);
  };
  const headNorm = (name: string, x: Tensor): Tensor => {
    if (!config.hasHeadNorms) return x;
    return op.reshape(norm(name, op.reshape(x, [elementCount(x.shape) / headDim, headDim]), headDim), x.shape);
  };
  return {
    embed: () => {
      if (multipliers) return op.mul(embedTokens(graph, config, inputs, hooks), multipliers.input);
      if (config.embeddingScale === 1) return embedTokens(graph, config, inputs, hooks);
      // LoRA's addition is scaled together with the embeddings, but a prompt's virtual tokens are not.
      return embedTokens(graph, config, inputs, {
        ...hooks,
        words: (site, ids, frozen) => op.mul(hooks.words?.(site, ids, frozen) ?? frozen, config.embeddingScale),
      });
    },
    layer: (layer, x) => {
      const at = `model.layers.${layer}`;
      const { cos, sin, bias, band } = near && sliding.isSliding[layer] ? near : full;
      const sites = layerSites(config, layer);
      const linear = (name: string, input: Tensor): Tensor => {
        return adaptedLinear(graph, hooks, expectDefined(sites.get(name), name), input);
      };
      const normal = norm(`${at}.input_layernorm`, x);
      const projected = (name: 'q' | 'k' | 'v', count: number): Tensor => {
        const first = { q: 0, k: heads, v: heads + keyValueHeads }[name] * headDim;
        const rows = config.isQueryKeyValueFused
          ? op.slice(linear('self_attn.qkv_proj', normal), 1, first, first + count * headDim)
          : linear(`self_attn.${name}_proj`, normal);
        return splitHeads(graph, rows, inputs, count, headDim);
      };
      const rotated = (name: 'q' | 'k', count: number): Tensor => {
        const normed = headNorm(`${at}.self_attn.${name}_norm`, projected(name, count));
        return config.isRotated?.[layer] === false ? normed : rotate(graph, config, normed, inputs.positions, cos, sin);
      };
      const query = rotated('q', heads); // [batch, heads, tokens, head size]
      const [keys, values] = withPrefix(
        graph,
        hooks,
        layer,
        rotated('k', keyValueHeads),
        projected('v', keyValueHeads),
      );
      const mixed = op.attention(query, keys, values, bias, config.attentionScale, band);
      const attended = linear('self_attn.o_proj', joinHeads(graph, mixed, inputs, heads, headDim));
      const added = (stream: Tensor, output: Tensor, outputNorm: string | undefined): Tensor => {
        const normed = outputNorm === undefined ? output : norm(`${at}.${outputNorm}`, output);
        return op.add(stream, multipliers ? op.mul(normed, multipliers.residual) : normed);
      };
      const middle = added(x, attended, norms.attentionOutput);
      const normalMiddle = norm(`${at}.${norms.mlpInput}`, middle);
      const fused = config.isGateUpFused ? linear('mlp.gate_up_proj', normalMiddle) : null;
      const gate = fused ? op.slice(fused, 1, 0, intermediateSize) : linear('mlp.gate_proj', normalMiddle);
      const up = fused
        ? op.slice(fused, 1, intermediateSize, 2 * intermediateSize)
        : linear('mlp.up_proj', normalMiddle);
      const gated = config.activation === 'silu' ? op.swiglu(gate, up) : op.mul(op.gelu(gate, 'tanh'), up);
      const narrowed = linear('mlp.down_proj', gated);
      return added(middle, narrowed, norms.mlpOutput);
    },
    final: (x) => norm('model.norm', x),
  };
};
