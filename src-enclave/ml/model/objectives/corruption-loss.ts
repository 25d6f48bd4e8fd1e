// Trains a model against corrupted versions of its references (ml/tasks/generation/corruptions.ts). A corruption is a wrong token at the
// position where it departs from the reference, so the loss needs no further pass through the model. It is the cross-entropy of the true
// token among the wrong ones: log(1 + Σ exp(wrong logit − true logit)).

import { roundUp } from '../../../common/base/round-up.ts';
import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import { masked } from '../../tensor/whole-attention.ts';
import { padded, type Targeted } from './objective.ts';

/** The weight of this loss relative to the ordinary one. */
const weight = 3;

/** A coarse step keeps the number of programs low. */
const wrongTokenStep = 128;

/**
 * Returns the inputs `wrongIds` [wrongTokens], the batch's distinct wrong tokens, and `wrongMask` [labelled, wrongTokens], which is 0 where
 * one of them corrupts a row. Returns null if the batch has no corruptions.
 * @param rows The position of each labelled row in the grid, which has `tokens` positions for each text.
 */
export function collateCorruptions(
  texts: readonly Targeted[],
  tokens: number,
  rows: readonly number[],
  labelled: number,
) {
  const rowAt = new Map(rows.map((position, row) => [position, row]));
  const cells = texts.flatMap(({ target }, text) =>
    ((target.kind === 'completion' && target.corruptions) || []).flatMap(([position, ...ids]) => {
      const row = rowAt.get(text * tokens + position - 1);
      return row === undefined ? [] : ids.map((id) => ({ row, id }));
    }),
  );
  if (cells.length === 0) return null;
  const byId = Map.groupBy(cells, ({ id }) => id);
  const wrongTokens = roundUp(byId.size, wrongTokenStep);
  const wrongMask = new Float32Array(labelled * wrongTokens).fill(masked);
  for (const [column, own] of [...byId.values()].entries())
    for (const { row } of own) wrongMask[row * wrongTokens + column] = 0;
  return { wrongTokens, inputs: { wrongIds: padded([...byId.keys()], wrongTokens), wrongMask } };
}

/**
 * Returns zeros [labelled] whose gradient is that of the loss, so that the reported training loss stays comparable with the validation
 * loss.
 * @param rows The hidden states [labelled, hidden] that the vocabulary's `head` multiplies.
 */
export function corruptionTerms(graph: Graph, rows: Tensor, head: Tensor, labels: Tensor, wrongTokens: number): Tensor {
  const op = operators(graph);
  const [labelled = 0] = rows.shape;
  const trueLogits = op.reshape(op.reduceSum(op.mul(rows, op.gather(head, labels)), 1), [labelled, 1]);
  const wrongRows = op.gather(head, graph.input('wrongIds', [wrongTokens], 'int32')); // [wrongTokens, hidden]
  const wrongLogits = op.add(
    op.matmul(rows, wrongRows, { transposeB: true }),
    graph.input('wrongMask', [labelled, wrongTokens]),
  );
  const firstColumn = graph.constant(`zeros ${labelled}`, [labelled], new Int32Array(labelled));
  const losses = op.mul(op.softmaxCrossEntropy(op.concat(1, trueLogits, wrongLogits), firstColumn), weight);
  return op.sub(losses, op.stopGradient(losses));
}
