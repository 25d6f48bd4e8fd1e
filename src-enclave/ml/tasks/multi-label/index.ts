// The multi-label classification task. It uses the same classifier as single-label classification, with a sigmoid and a threshold for each
// label.

import { newClassifier } from '../../model/heads/published-classifier.ts';
import { defaultBatchSize } from '../../../common/options/default-hyperparameters.ts';
import { passagesOfLabels } from '../../training/attribution/passage.ts';
import { encodeLabelled } from '../../training/batching/encode.ts';
import type { TaskKind } from '../task-kind.ts';
import { decide } from './decision.ts';
import { multiLabelEvaluator } from './evaluator.ts';

export const multiLabel: TaskKind = {
  encode: (example, ...reader) => {
    const labels = new Set(example.annotations?.map(({ label }) => label));
    return encodeLabelled(example, ...reader, { kind: 'labels', labels: [...labels].toSorted((a, b) => a - b) });
  },
  anyTarget: () => ({ kind: 'labels', labels: [0] }),
  head: (...chosen) => ({ ...newClassifier(...chosen), isMultiLabel: true }),
  evaluator: multiLabelEvaluator,
  predict: async (model, batch, signal) => {
    const { session, parameters, task, decision } = model;
    const { length } = model.labels;
    const texts = batch.map(({ encoded }) => encoded);
    const { logits, windowLogits } = await session.predict(texts, defaultBatchSize(task), parameters, signal);
    return batch.map(({ text, pair, encoded }, row) => {
      const { labels, probabilities } = decide(logits.subarray(row * length, (row + 1) * length), decision);
      const answer = { kind: 'labels', labels, probabilities: [...probabilities] } as const;
      const own = windowLogits[row];
      if (!model.findsPassages || encoded.windows === undefined || own === undefined || labels.length === 0)
        return answer;
      const reader = { definition: session.definition, tokenizer: model.checkpoint.tokenizer(), reading: model };
      return { ...answer, passages: passagesOfLabels(reader, { first: text, second: pair }, own, labels) };
    });
  },
};
