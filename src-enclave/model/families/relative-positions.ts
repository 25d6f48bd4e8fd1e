// Attention that sees how far two tokens are apart: a learned number a head for each distance (MPNet, as T5 has it), or a learned
// vector for each that is compared with queries and with keys (DeBERTa, He et al. 2021). An adapter's prefix is at no distance.

import { expectDefined } from '../../base/expect.ts';
import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import type { RelativePositions } from '../config.ts';

type Bias = Extract<RelativePositions, { kind: 'bias' }>;
type Disentangled = Extract<RelativePositions, { kind: 'disentangled' }>;

/** From this distance on, MPNet tells tokens apart no longer (`max_distance` in its relative_position_bucket). */
const farthestBias = 128;

/** The row of MPNet's table for a key that stands `distance` tokens after its query. */
function biasBucket(distance: number, buckets: number): number {
  const half = Math.floor(buckets / 2);
  const exact = Math.floor(half / 2);
  const apart = Math.abs(distance);
  const far =
    exact +
    Math.trunc(Math.fround(Math.fround(Math.log(apart / exact)) / Math.log(farthestBias / exact)) * (half - exact));
  return (distance > 0 ? half : 0) + (apart < exact ? apart : Math.min(half - 1, far));
}

/** The row of DeBERTa's table for a query that stands `distance` tokens after its key (make_log_bucket_position). */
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

/** What distances add to the scores of every text: [1, heads, tokens, tokens]. */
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
 * The vector of each distance that tokens can have, [2·tokens - 1, hidden]: from tokens - 1 down for those that queries are compared
 * with, from 1 - tokens up for keys, which see it from the other side.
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
 * Scores by distance [batch, heads, tokens, 2·tokens - 1], the diagonals of a square, as that square: column c of row i goes to
 * column c + i - (tokens - 1). Read as one row with a column more, each row of the square lies one value further on.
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
 * What the vectors of distances add to the scores: [batch, heads, tokens, tokens].
 * @param vectors Of all distances, as distanceVectors orders them, as keys or queries of each head: [1, heads, 2·tokens - 1, head size].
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

/** Attention whose scores are more than products of queries and keys: `added` broadcasts to [batch, heads, tokens, keys]. */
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

/** Scores [·, ·, tokens, tokens] with room for the keys of an adapter's prefix in front. */
export function besidePrefix(graph: Graph, scores: Tensor, virtualTokens: number): Tensor {
  if (virtualTokens === 0) return scores;
  const op = operators(graph);
  return op.concat(3, op.expand(graph.scalar(0), scores.shape.with(3, virtualTokens)), scores);
}
