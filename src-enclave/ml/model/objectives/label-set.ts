// The multi-label objective: binary cross-entropy with one sigmoid per label, summed over the labels.

import { operators } from '../../tensor/operators.ts';
import { labelsOf, type TextObjective } from './objective.ts';

export const sigmoid = (logit: number): number => 1 / (1 + Math.exp(-logit));

export const labelSet: TextObjective = {
  count: () => 1,
  collate: (texts, { batch, classes }) => {
    const labels = new Int32Array(batch * classes);
    for (const [row, text] of texts.entries()) for (const label of labelsOf(text)) labels[row * classes + label] = 1;
    return { labelled: batch, inputs: { labels } };
  },
  numbers: (target) => [-2, labelsOf({ target }).length, ...labelsOf({ target })],
  // A softmax over (0, logit) equals the logit's sigmoid, and every executor computes that loss without overflow.
  rowLosses: (graph, logits) => {
    const op = operators(graph);
    const [batch = 0, classes = 0] = logits.shape;
    // Avoid reshaping [batch, classes] straight to rows: `packRows` would mistake the classes for tokens if their numbers were equal.
    const each = op.reshape(logits, [batch * classes, 1, 1]);
    const pairs = op.mul(each, graph.constant('absent, present', [1, 1, 2], Float32Array.of(0, 1)));
    const losses = op.softmaxCrossEntropy(
      op.reshape(pairs, [batch * classes, 2]),
      graph.input('labels', [batch * classes], 'int32'),
    );
    return op.reshape(op.reduceSum(op.reshape(losses, [batch, classes]), 1), [batch]);
  },
  lossOf: (logits, text) => {
    const slopes = logits.map(sigmoid);
    let loss = logits.reduce((sum, logit) => sum + Math.max(logit, 0) + Math.log1p(Math.exp(-Math.abs(logit))), 0);
    for (const label of labelsOf(text)) {
      loss -= logits[label] ?? 0;
      slopes[label] = (slopes[label] ?? 0) - 1;
    }
    return { loss, slopes };
  },
};
