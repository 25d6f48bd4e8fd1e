// Attention with relative positions: either a learned bias per head and distance (MPNet, as in T5), or a learned vector per distance that
// is multiplied with queries and keys (DeBERTa, He et al. 2021). An adapter's prefix gets no relative position term.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import type { RelativePositions } from '../config.ts';

type Bias = Extract<RelativePositions, { kind: 'bias' }>;
type Disentangled = Extract<RelativePositions, { kind: 'disentangled' }>;

/** MPNet does not distinguish distances from this one upwards (`max_distance` in its relative_position_bucket). */
const maxBiasDistance = 128;

/** Returns the row of MPNet's table for a key that is `distance` tokens after its query. */
function biasBucket(distance: number, buckets: number): number {
  const half = Math.floor(buckets / 2);
  const exact = Math.floor(half / 2);
  const apart = Math.abs(distance);
  const far =
    exact +
    Math.trunc(Math.fround(Math.fround(Math.log(apart / exact)) / Math.log(maxBiasDistance / exact)) * (half - exact));
  return (distance > 0 ? half : 0) + (apart < exact ? apart : Math.min(half - 1, far));
}

/** Returns the row of DeBERTa's table for a query that is `distance` tokens after its key (make_log_bucket_position). */
function distanceRow(
  distance: number,
  { buckets, span, farthest }: Pick<Disentangled, 'buckets' | 'span' | 'farthest'>,
): number {
  let near = distance;
  if (buckets !== null) {
    const middle = Math.floor(buckets / 2);
    const apart = Math.abs(distance);
    if (apart > middle) {
      const share = Math.fround(Math.fround(Math.log(apart / middle)) / Math.fround(Math.log((farthest - 1) / middle)));
      near = Math.sign(distance) * (Math.ceil(Math.fround(share * (middle - 1))) + middle);
    }
  }
  return Math.min(2 * span - 1, Math.max(0, near + span));
}

/** Returns the relative position bias [1, heads, tokens, tokens] that is added to every text's attention scores. */
export function distanceBias(graph: Graph, { table, buckets }: Bias, heads: number, tokens: number): Tensor {
  const op = operators(graph);
  const rows = Int32Array.from({ length: tokens * tokens }, (_, i) =>
    biasBucket((i % tokens) - Math.floor(i / tokens), buckets),
  );
  const values = op.gather(
    graph.weight(table, [buckets, heads]),
    op.reshape(graph.constant(`distances ${tokens} ${buckets}`, [tokens, tokens], rows), [rows.length]),
  );
  return op.reshape(op.transpose(values, [1, 0]), [1, heads, tokens, tokens]);
}

/**
 * Returns the embedding of every possible distance, [2·tokens - 1, hidden]. They run from tokens - 1 downwards when multiplied with
 * queries, and from 1 - tokens upwards for keys, for which the direction is reversed.
 */
export function distanceVectors(
  graph: Graph,
  relative: Disentangled,
  comparedWith: 'queries' | 'keys',
  hiddenSize: number,
  tokens: number,
  norm: (name: string, x: Tensor) => Tensor,
): Tensor {
  const op = operators(graph);
  const sign = comparedWith === 'queries' ? 1 : -1;
  const rows = Int32Array.from({ length: 2 * tokens - 1 }, (_, i) => distanceRow(sign * (tokens - 1 - i), relative));
  const { span, buckets } = relative;
  const ids = graph.constant(`distances of ${comparedWith} ${tokens} ${span} ${buckets}`, [rows.length], rows);
  const vectors = op.gather(graph.weight(relative.table, [2 * span, hiddenSize]), ids);
  return relative.norm === null ? vectors : norm(relative.norm, vectors);
}

/**
 * Rearranges scores by distance [batch, heads, tokens, 2·tokens - 1] into a square matrix: column c of row i moves to column c + i -
 * (tokens - 1). This is the "skewing" trick: padding one column, flattening and reshaping shifts each row by one more position.
 */
function diagonalsAsSquare(graph: Graph, byDistance: Tensor): Tensor {
  const op = operators(graph);
  const [batch = 0, heads = 0, tokens = 0, distances = 0] = byDistance.shape;
  const wider = op.concat(3, byDistance, op.expand(graph.scalar(0), [batch, heads, tokens, 1]));
  const flat = op.reshape(wider, [batch, heads, tokens * (distances + 1)]);
  const shifted = op.slice(flat, 2, tokens - 1, tokens - 1 + tokens * distances);
  return op.slice(op.reshape(shifted, [batch, heads, tokens, distances]), 3, 0, tokens);
}

/**
 * Returns the relative position terms of the attention scores, [batch, heads, tokens, tokens].
 * @param vectors Returns the distance embeddings, in the order of `distanceVectors`, projected to each head's keys or queries: [1, heads,
 * 2·tokens - 1, head size].
 */
export function disentangledScores(
  graph: Graph,
  { comparesKeys, comparesQueries }: Disentangled,
  { query, keys }: { readonly query: Tensor; readonly keys: Tensor },
  vectors: (comparedWith: 'queries' | 'keys') => Tensor,
  scale: number,
): Tensor {
  const op = operators(graph);
  const scores = (own: Tensor, distances: Tensor): Tensor =>
    diagonalsAsSquare(graph, op.matmul(own, distances, { transposeB: true, alpha: scale }));
  const parts = [
    ...(comparesQueries ? [scores(query, vectors('queries'))] : []),
    ...(comparesKeys ? [op.transpose(scores(keys, vectors('keys')), [0, 1, 3, 2])] : []),
  ];
  return parts.slice(1).reduce((sum, part) => op.add(sum, part), expectDefined(parts[0], 'scores'));
}

/** Computes attention with an extra term in the scores. `added` must broadcast to [batch, heads, tokens, keys]. */
export function attentionWithScores(
  graph: Graph,
  query: Tensor,
  keys: Tensor,
  values: Tensor,
  added: Tensor,
  scale: number,
): Tensor {
  const op = operators(graph);
  return op.matmul(op.softmax(op.add(op.matmul(query, keys, { transposeB: true, alpha: scale }), added)), values);
}

/** Pads scores [·, ·, tokens, tokens] with leading zeros for the keys of an adapter's prefix. */
export function padForPrefix(graph: Graph, scores: Tensor, virtualTokens: number): Tensor {
  if (virtualTokens === 0) return scores;
  const op = operators(graph);
  return op.concat(3, op.expand(graph.scalar(0), scores.shape.with(3, virtualTokens)), scores);
}
