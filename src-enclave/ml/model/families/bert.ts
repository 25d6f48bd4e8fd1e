// BERT (Devlin et al. 2018) and the post-norm encoders derived from it, computed as in transformers' BertModel. Weight names are those of
// the model with its language head, so they always include the family's prefix.

import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import type { BertConfig } from '../config.ts';
import type { Family } from './config-fields.ts';
import { bertLayerNames, readEncoderConfig } from './encoder-config.ts';
import {
  adaptedLinear,
  applyDropout,
  embedTokens,
  joinHeads,
  keyBias,
  linearSite,
  splitHeads,
  withPrefix,
  type ForwardInputs,
  type ForwardOptions,
  type Forward,
  type LinearSite,
} from './forward.ts';
import {
  attentionWithScores,
  padForPrefix,
  disentangledScores,
  distanceBias,
  distanceVectors,
} from './relative-positions.ts';

export const bert: Family = {
  modelType: 'bert',
  readConfig: (json, fileName) =>
    readEncoderConfig('bert', json, fileName, {
      weightPrefix: 'bert.',
      classifier: null,
      names: {
        ...bertLayerNames,
        layer: 'bert.encoder.layer',
        transform: 'cls.predictions.transform.dense',
        transformNorm: 'cls.predictions.transform.LayerNorm',
        vocabularyBias: 'cls.predictions.bias',
        pooler: 'bert.pooler.dense',
      },
    }),
};

/** Returns the encoder's linear layers in forward order. */
export function bertLinears(config: BertConfig): readonly LinearSite[] {
  const { hiddenSize, intermediateSize, names } = config;
  return Array.from({ length: config.layers }, (_, layer): LinearSite[] => {
    const site = (name: string, inputSize = hiddenSize, outputSize = hiddenSize): LinearSite =>
      linearSite(`${names.layer}.${layer}.${name}`, inputSize, outputSize);
    return [
      site(names.query),
      site(names.key),
      site(names.value),
      site(names.attentionOutput),
      site(names.widen, hiddenSize, intermediateSize),
      site(names.narrow, intermediateSize, hiddenSize),
    ];
  }).flat();
}

/** @throws TypeError for a family without a pooler. */
export const bertPooler = ({ names, hiddenSize }: BertConfig): LinearSite =>
  linearSite(expectDefined(names.pooler ?? undefined, 'pooler'), hiddenSize, hiddenSize);
const maskedLmTransform = ({ names, hiddenSize }: BertConfig): LinearSite =>
  linearSite(names.transform, hiddenSize, hiddenSize);

/** Returns the linear layers of BertForMaskedLM: those of the encoder, plus the head's transform. */
export function bertMaskedLmLinears(config: BertConfig): readonly LinearSite[] {
  return [...bertLinears(config), maskedLmTransform(config)];
}

function layerNorm(graph: Graph, config: BertConfig, name: string, x: Tensor): Tensor {
  const shape = [config.hiddenSize];
  return operators(graph).layerNorm(
    x,
    graph.weight(`${name}.weight`, shape),
    graph.weight(`${name}.bias`, shape),
    config.layerNormEpsilon,
  );
}

type Attention = (
  parts: { readonly query: Tensor; readonly keys: Tensor; readonly values: Tensor },
  /** Applies the layer's query (0) or key (1) projection. */
  linear: (index: 0 | 1, x: Tensor) => Tensor,
) => Tensor;

/** Builds the attention function that all layers share, including the family's relative position encoding. */
function bertAttention(graph: Graph, config: BertConfig, inputs: ForwardInputs, { hooks }: ForwardOptions): Attention {
  const op = operators(graph);
  const { heads, headDim, hiddenSize, relativePositions: relative } = config;
  const { tokens } = inputs;
  const { virtualTokens } = hooks;
  const unpadded = keyBias(graph, inputs, virtualTokens);
  if (relative === null)
    return ({ query, keys, values }) => op.attention(query, keys, values, unpadded, 1 / Math.sqrt(headDim));
  if (relative.kind === 'bias') {
    const bias = op.add(padForPrefix(graph, distanceBias(graph, relative, heads, tokens), virtualTokens), unpadded);
    return ({ query, keys, values }) => attentionWithScores(graph, query, keys, values, bias, 1 / Math.sqrt(headDim));
  }
  const norm = (name: string, x: Tensor): Tensor => layerNorm(graph, config, name, x);
  const scale = 1 / Math.sqrt(headDim * (1 + Number(relative.comparesQueries) + Number(relative.comparesKeys)));
  return ({ query, keys, values }, linear) => {
    const vectors = (comparedWith: 'queries' | 'keys'): Tensor => {
      const rows = distanceVectors(graph, relative, comparedWith, hiddenSize, tokens, norm);
      const distances = { batch: 1, tokens: 2 * tokens - 1 };
      return splitHeads(graph, linear(comparedWith === 'queries' ? 1 : 0, rows), distances, heads, headDim);
    };
    const own = virtualTokens === 0 ? keys : op.slice(keys, 2, virtualTokens, virtualTokens + tokens);
    const scores = disentangledScores(graph, relative, { query, keys: own }, vectors, scale);
    const added = op.add(padForPrefix(graph, scores, virtualTokens), unpadded);
    return attentionWithScores(graph, query, keys, values, added, scale);
  };
}

export const bertForward: Forward<BertConfig> = (graph, config, inputs, options) => {
  const op = operators(graph);
  const { hooks, dropout } = options;
  const rows = inputs.batch * inputs.tokens;
  const headSize = config.hiddenSize / config.heads;
  const activation = config.activation === 'gelu' ? 'none' : 'tanh';
  const sites = bertLinears(config);
  const attention = bertAttention(graph, config, inputs, options);
  return {
    embed: () => {
      const { weightPrefix, positionOffset, typeVocabSize, hiddenSize } = config;
      const table = (name: string, size: number): Tensor =>
        graph.weight(`${weightPrefix}embeddings.${name}.weight`, [size, hiddenSize]);
      const look = (rowsOf: Tensor, ids: Tensor): Tensor => op.gather(rowsOf, op.reshape(ids, [rows]));
      const atPositions = (words: Tensor): Tensor => {
        if (positionOffset === null) return words;
        const places = table('position_embeddings', positionOffset + config.maxPositions);
        const counted =
          positionOffset === 0 ? places : op.slice(places, 0, positionOffset, positionOffset + config.maxPositions);
        return op.add(words, look(counted, inputs.positions));
      };
      const words = embedTokens(graph, config, inputs, hooks);
      const types = typeVocabSize === 0 ? null : table('token_type_embeddings', typeVocabSize);
      const typed =
        types === null
          ? words
          : op.add(
              words,
              typeVocabSize === 1 ? types : look(types, expectDefined(inputs.typeIds ?? undefined, 'typeIds')),
            );
      const normal = layerNorm(graph, config, `${weightPrefix}embeddings.LayerNorm`, atPositions(typed));
      return applyDropout(graph, normal, dropout, 'embeddings');
    },
    layer: (layer, x) => {
      const { names } = config;
      const base = `${names.layer}.${layer}`;
      const linear = (index: number, input: Tensor): Tensor =>
        adaptedLinear(graph, options.hooks, expectDefined(sites[layer * 6 + index], 'site'), input);
      const split = (index: number): Tensor => splitHeads(graph, linear(index, x), inputs, config.heads, headSize);
      const query = split(0);
      const [keys, values] = withPrefix(graph, hooks, layer, split(1), split(2));
      const mixed = joinHeads(graph, attention({ query, keys, values }, linear), inputs, config.heads, headSize);
      const attended = applyDropout(graph, linear(3, mixed), dropout, `${base}.attention.output`);
      const middle = layerNorm(graph, config, `${base}.${names.attentionNorm}`, op.add(attended, x));
      const widened = op.gelu(linear(4, middle), activation);
      const narrowed = applyDropout(graph, linear(5, widened), dropout, `${base}.output`);
      return layerNorm(graph, config, `${base}.${names.outputNorm}`, op.add(narrowed, middle));
    },
    final: (x) => x,
  };
};

/** Applies BERT's pooler, tanh(W · first token + b). Returns [batch, hidden]. */
export function bertPooled(
  graph: Graph,
  config: BertConfig,
  inputs: ForwardInputs,
  options: ForwardOptions,
  last: Tensor,
): Tensor {
  const op = operators(graph);
  const first = op.slice(op.reshape(last, [inputs.batch, inputs.tokens, config.hiddenSize]), 1, 0, 1);
  return op.tanh(
    adaptedLinear(graph, options.hooks, bertPooler(config), op.reshape(first, [inputs.batch, config.hiddenSize])),
  );
}

/** Transforms hidden rows [n, hidden] into the input of the masked-LM decoder, which is the tied embedding table plus a bias. */
export function bertMaskedLmRows(
  graph: Graph,
  config: BertConfig,
  options: ForwardOptions,
  rows: Tensor,
): { rows: Tensor; head: Tensor; bias: Tensor } {
  const activation = config.activation === 'gelu' ? 'none' : 'tanh';
  const transformed = operators(graph).gelu(
    adaptedLinear(graph, options.hooks, maskedLmTransform(config), rows),
    activation,
  );
  return {
    rows: layerNorm(graph, config, config.names.transformNorm, transformed),
    head: graph.weight(config.embeddingName, [config.vocabSize, config.hiddenSize]),
    bias: graph.weight(config.names.vocabularyBias, [config.vocabSize]),
  };
}
