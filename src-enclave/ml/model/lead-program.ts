// Builds the program for attribution. It computes the gradient of a label's lead (a weighted sum of logits, such as its margin over the
// runner-up) with respect to the embeddings of the text's tokens.

import { expectDefined } from '../../common/base/expect.ts';
import type { Program } from '../engine/executor.ts';
import { gradients } from '../tensor/gradient.ts';
import { operators } from '../tensor/operators.ts';
import type { Bucket, ModelDefinition } from './model-definition.ts';

/**
 * The inputs are those of `ModelDefinition.program` with a cut of 0, plus float32 `contrast` [1, classes], the weight of each logit in the
 * lead. The output `lead` [batch·tokens, hidden] is the gradient of the sum of all texts' leads.
 */
export function leadProgram(definition: ModelDefinition, bucket: Bucket): Program {
  const { graph, outputs, layout } = definition.program(bucket, 'evaluate', 0);
  const op = operators(graph);
  const logits = expectDefined(outputs.get('logits'), 'logits'); // [batch, classes]
  const leads = op.mul(logits, graph.input('contrast', logits.shape.with(0, 1)));
  const hidden = graph.input('hidden', [bucket.batch * bucket.tokens, definition.config.hiddenSize]);
  const [lead] = gradients(graph, op.reshape(op.reduceSum(leads, 0, 1), []), [hidden]);
  return { graph, outputs: new Map([['lead', expectDefined(lead, 'lead')]]), layout, gradients: [] };
}
