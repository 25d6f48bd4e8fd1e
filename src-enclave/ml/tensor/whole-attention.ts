// Expresses attention in primitives with the full score matrix, for executors without tiled attention kernels. The query heads of a group
// are folded into rows. The backward pass reuses the forward pass's probabilities, because nodes are hash-consed.

import { expectDefined } from '../../common/base/expect.ts';
import type { Graph, Tensor } from './graph.ts';
import type { AttentionOptions, Band } from './operation.ts';
import { operators } from './operators.ts';

/** The bias for a masked score. It is large enough to suppress the score, but does not overflow when two masks are added. */
export const masked = -1e9;

/** Returns the mask [1, 1, queries, keys], which is a large negative value outside the band and 0 inside it. */
function bandBias(graph: Graph, { before, after, isPrefixSeen }: Band, queries: number, keys: number): Tensor {
  const prefix = keys - queries;
  return graph.constant(`band ${before} ${after} ${isPrefixSeen} ${queries} ${keys}`, [1, 1, queries, keys], () => {
    const values = new Float32Array(queries * keys);
    for (let query = 0; query < queries; query++) {
      const row = values.subarray(query * keys, (query + 1) * keys);
      if (before !== null) row.fill(masked, isPrefixSeen ? prefix : 0, Math.max(0, prefix + query - before));
      if (after !== null) row.fill(masked, prefix + query + after + 1);
    }
    return values;
  });
}

/** Returns the parts from which the keys or values were concatenated. */
function partsOf(rows: Tensor): readonly Tensor[] {
  const { operation, inputs } = rows.node;
  return operation.kind === 'concat' && operation.axis === 2 ? inputs.flatMap(partsOf) : [rows];
}

function scoresOf(graph: Graph, { scale, band }: AttentionOptions, inputs: readonly Tensor[]) {
  const op = operators(graph);
  const input = (index: number): Tensor => expectDefined(inputs[index], `attention input ${index}`);
  const [batch = 0, heads = 0, queries = 0, width = 0] = input(0).shape;
  const [, groups = 1, keys = 0] = input(1).shape;
  const folded = (x: Tensor): Tensor => op.reshape(x, [batch, groups, (heads / groups) * queries, width]);
  // For a single token, concatenating the cached keys or values with its own would take longer than the products, so keep them separate.
  const apart = (rows: Tensor): readonly Tensor[] => (queries === 1 ? partsOf(rows) : [rows]);
  const ofParts = apart(input(1)).map((part) => op.matmul(folded(input(0)), part, { transposeB: true, alpha: scale }));
  const products = ofParts.length > 1 ? op.concat(3, ...ofParts) : expectDefined(ofParts[0], 'scores');
  if (band.before === null && (band.after === null || queries === 1))
    return { input, folded, apart, scores: op.add(products, input(3)) };
  const bias = op.add(input(3), bandBias(graph, band, queries, keys));
  const scores = op.reshape(op.add(op.reshape(products, [batch, heads, queries, keys]), bias), products.shape);
  return { input, folded, apart, scores };
}

export function wholeAttention(
  graph: Graph,
  attending: AttentionOptions,
  inputs: readonly Tensor[],
): readonly Tensor[] {
  const op = operators(graph);
  const { input, apart, scores } = scoresOf(graph, attending, inputs);
  const { shape } = input(0);
  const probabilities = op.softmax(scores);
  const logSums = op.sub(op.reduceMax(scores, 3), op.log(op.reduceMax(probabilities, 3)));
  let end = 0;
  const mixed = apart(input(2)).map((part, _, { length }) => {
    const start = end;
    end += part.shape[2] ?? 0;
    return op.matmul(length > 1 ? op.slice(probabilities, 3, start, end) : probabilities, part);
  });
  return [
    op.reshape(
      mixed.reduce((sum, part) => op.add(sum, part)),
      shape,
    ),
    op.reshape(logSums, shape.with(3, 1)),
  ];
}

export function wholeAttentionGradient(
  graph: Graph,
  attending: AttentionOptions,
  inputs: readonly Tensor[],
): readonly Tensor[] {
  const op = operators(graph);
  const { input, folded, scores } = scoresOf(graph, attending, inputs);
  const [q, k, v, dy, alpha] = [input(0), input(1), input(2), folded(input(6)), attending.scale];
  const probabilities = op.softmax(scores);
  const dProbabilities = op.matmul(dy, v, { transposeB: true });
  const delta = op.reduceSum(op.mul(dy, op.matmul(probabilities, v)), 3);
  const dScores = op.mul(probabilities, op.sub(dProbabilities, delta));
  return [
    op.reshape(op.matmul(dScores, k, { alpha }), q.shape),
    op.matmul(dScores, folded(q), { transposeA: true, alpha }),
    op.matmul(probabilities, dy, { transposeA: true }),
  ];
}
