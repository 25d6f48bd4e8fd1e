// The single-label objective: softmax cross-entropy over the classes.

import { operators } from '../../tensor/operators.ts';
import { classOf, padded, type TextObjective } from './objective.ts';

export const oneClass: TextObjective = {
  count: () => 1,
  collate: (texts, { batch }) => ({ labelled: batch, inputs: { labels: padded(texts.map(classOf), batch) } }),
  numbers: (target) => [classOf({ target }), 0],
  rowLosses: (graph, logits) =>
    operators(graph).softmaxCrossEntropy(logits, graph.input('labels', logits.shape.slice(0, 1), 'int32')),
  lossOf: (logits, text) => {
    const label = classOf(text);
    const largest = logits.reduce((most, logit) => Math.max(most, logit), -Infinity);
    const logTotal = largest + Math.log(logits.reduce((sum, logit) => sum + Math.exp(logit - largest), 0));
    return {
      loss: logTotal - (logits[label] ?? 0),
      slopes: logits.map((logit, own) => Math.exp(logit - logTotal) - (own === label ? 1 : 0)),
    };
  },
};
