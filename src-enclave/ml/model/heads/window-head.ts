// The window head of entity recognition: a linear layer over the previous, the current and the next token. Its middle part is the
// `classifier` of transformers' token classification models, and the tensor `neighbours` holds the other two.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import type { AdapterParameter } from '../adapters/adapter.ts';
import { applyDropout, type ForwardInputs } from '../families/forward.ts';

/** PEFT and transformers load only the middle part, so its own loss is added with this weight, and it can tag by itself. */
export const ownLossWeight = 0.3;

/**
 * Returns the logits of all three parts and those of the middle part, each [batch·tokens, classes]. Padding contributes nothing.
 * @param parameters The weight, the bias and `neighbours`, whose first half reads the previous token.
 */
export function windowLogits(
  graph: Graph,
  { batch, tokens, mask }: ForwardInputs,
  parameters: readonly AdapterParameter[],
  rows: Tensor,
  dropout: number,
): { readonly all: Tensor; readonly own: Tensor } {
  const op = operators(graph);
  const [weight, bias = null, neighbours] = parameters.map(({ name, shape }) => graph.parameter(name, shape));
  const dropped = applyDropout(graph, rows, dropout, 'classifier');
  const own = op.matmul(dropped, expectDefined(weight, 'weight'), { transposeB: true }, bias);
  const classes = own.shape[1] ?? 0;
  const sent = op.matmul(dropped, expectDefined(neighbours, 'neighbours'), { transposeB: true });
  const real = op.mul(op.reshape(sent, [batch, tokens, 2 * classes]), op.reshape(op.toFloat(mask), [batch, tokens, 1]));
  const edge = op.mul(op.slice(real, 1, 0, 1), 0);
  const padded = op.concat(1, edge, real, edge); // [batch, tokens + 2, 2·classes]
  const previous = op.slice(op.slice(padded, 1, 0, tokens), 2, 0, classes);
  const next = op.slice(op.slice(padded, 1, 2, tokens + 2), 2, classes, 2 * classes);
  return { all: op.add(own, op.reshape(op.add(previous, next), own.shape)), own };
}
