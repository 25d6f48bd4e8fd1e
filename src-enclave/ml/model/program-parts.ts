// Helpers that complete a model's programs: a loss over a large vocabulary, removal of padding, and gradients.

import { expectDefined } from '../../common/base/expect.ts';
import { parametersOf, withCheckpoints } from '../engine/checkpointed-program.ts';
import type { Program } from '../engine/executor.ts';
import { activationBytes } from '../tensor/checkpoints.ts';
import { gradients } from '../tensor/gradient.ts';
import type { Graph, Tensor } from '../tensor/graph.ts';
import { operators } from '../tensor/operators.ts';
import { packRows, type RowPacking } from '../tensor/pack-rows.ts';

type Grid = Omit<RowPacking, 'packed'> & { readonly packed?: number };

/** A training step whose activations exceed this size uses activation checkpointing. */
const maxActivationBytes = 3e9;

/** The maximum number of logits in one chunk of the loss. */
const maxLogits = 5e7;

/** Applies `linearCrossEntropy` to chunks of rows, so that the logits of all rows are never in memory at once. */
export function chunkedLosses(graph: Graph, rows: Tensor, head: Tensor, labels: Tensor, bias: Tensor | null): Tensor {
  const op = operators(graph);
  const [count = 0, vocabulary = 1] = [rows.shape[0], head.shape[0]];
  const size = Math.max(1, Math.floor(maxLogits / vocabulary));
  if (count <= size) return op.linearCrossEntropy(rows, head, labels, bias);
  const parts = Array.from({ length: Math.ceil(count / size) }, (_, part) => {
    const [start, end] = [part * size, Math.min(count, (part + 1) * size)];
    return op.linearCrossEntropy(op.slice(rows, 0, start, end), head, op.slice(labels, 0, start, end), bias);
  });
  return op.concat(0, ...parts);
}

/** If the bucket is packed, rewrites the program so that its linear layers and norms skip the padding. */
export function withoutPadding(program: Program, { packed, ...grid }: Grid): Program {
  if (packed === undefined) return program;
  const names = [...program.outputs.keys()];
  const { graph, outputs } = packRows(program.graph, [...program.outputs.values()], { ...grid, packed });
  return {
    ...program,
    graph,
    outputs: new Map(names.map((name, index) => [name, expectDefined(outputs[index], name)])),
  };
}

/** Adds the gradients of the loss with respect to all parameters to the program. */
export function withGradients(program: Program): Program {
  const { graph } = program;
  const loss = expectDefined(program.outputs.get('loss'), 'loss');
  const parameters = parametersOf(program);
  return activationBytes(graph, loss, parameters) <= maxActivationBytes
    ? { ...program, gradients: gradients(graph, loss, parameters) }
    : withCheckpoints(program, loss);
}
