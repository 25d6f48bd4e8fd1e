// The window head of entity recognition: a linear layer over the previous, the current and the next token. PEFT and transformers cannot
// load it, and their standard token classifier is trained beside it (docs/design.md#models-in-other-programs).
//
// With a head on one token, the adapter must learn where entities begin, which a prefix or half a model does poorly. The two heads share no
// weights, because that makes the window head less accurate. There are no transition scores, because they can merge adjacent entities.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import type { AdapterParameter } from '../adapters/adapter.ts';
import { applyDropout, type ForwardInputs } from '../families/forward.ts';

/** The weight of the standard classifier's loss in training. Stored runs rely on it, so a change needs a new `Reading.tagger`. */
export const standardLossWeight = 0.3;

/**
 * Stands where PEFT expects `task_type` and transformers `problem_type`. Both would silently use the standard classifier, but they refuse an
 * unknown value and quote it (`PeftConfigMixin.__post_init__` and the validation of `PreTrainedConfig`). Cloister reads 64 characters.
 */
export const needsEntityScript = 'Load this model with entities.py, which cloister export writes.';

/** The window head's outputs are those for the previous token, then those for the current one, then those for the next. */
export const windowTokens = 3;

/**
 * Returns the logits of the window head and of the standard classifier, each [batch·tokens, classes]. Padding contributes nothing.
 * @param parameters The weight and the bias of the standard classifier, then those of the window head.
 */
export function windowLogits(
  graph: Graph,
  { batch, tokens, mask }: ForwardInputs,
  parameters: readonly AdapterParameter[],
  rows: Tensor,
  dropout: number,
): { readonly all: Tensor; readonly standard: Tensor } {
  const op = operators(graph);
  const tensors = parameters.map(({ name, shape }) => graph.parameter(name, shape));
  const dropped = applyDropout(graph, rows, dropout, 'classifier');
  const linear = ([weight, bias]: readonly Tensor[]): Tensor =>
    op.matmul(dropped, expectDefined(weight, 'weight'), { transposeB: true }, expectDefined(bias, 'bias'));
  const standard = linear(tensors);
  const classes = standard.shape[1] ?? 0;
  const outputs = op.reshape(linear(tensors.slice(2)), [batch, tokens, windowTokens * classes]);
  const real = op.mul(outputs, op.reshape(op.toFloat(mask), [batch, tokens, 1]));
  const edge = op.mul(op.slice(real, 1, 0, 1), 0);
  const padded = op.concat(1, edge, real, edge); // [batch, tokens + 2, 3·classes]
  const part = (at: number): Tensor =>
    op.slice(op.slice(padded, 1, at, at + tokens), 2, at * classes, (at + 1) * classes);
  return { all: op.reshape(op.add(op.add(part(0), part(1)), part(2)), standard.shape), standard };
}
