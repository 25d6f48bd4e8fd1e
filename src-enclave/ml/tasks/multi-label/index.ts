// The multi-label classification task. It uses the same classifier as single-label classification, with a sigmoid and a threshold for each
// label.

import { newClassifier } from '../../model/heads/published-classifier.ts';
import { defaultBatchSize } from '../../../common/options/default-hyperparameters.ts';
import { passagesOfLabels } from '../../training/attribution/passage.ts';
import { encodeLabelled } from '../../training/batching/encode.ts';
import type { TaskKind, TrainedModel } from '../task-kind.ts';
import { decide, logOdds } from './decision.ts';
import { multiLabelEvaluator } from './evaluator.ts';

function decided(logits: Float32Array, decision: TrainedModel['decision']) {
  const { labels, probabilities } = decide(logits, decision);
  return { kind: 'labels', labels, probabilities: [...probabilities] } as const;
}

export const multiLabel: TaskKind = {
  encode: (example, ...reader) => {
    const labels = new Set(example.annotations?.map(({ label }) => label));
    return encodeLabelled(example, ...reader, { kind: 'labels', labels: [...labels].toSorted((a, b) => a - b) });
  },
  anyTarget: () => ({ kind: 'labels', labels: [0] }),
  head: (...chosen) => ({ ...newClassifier(...chosen), isMultiLabel: true }),
  evaluator: multiLabelEvaluator,
  decide: ({ decision }, _, logits) => decided(logits, decision),
  logitOf: logOdds,
  predict: async (model, batch, signal) => {
    const { session, parameters, task, decision } = model;
    const { length } = model.labels;
    const texts = batch.map(({ encoded }) => encoded);
    const { logits, windowLogits } = await session.predict(texts, defaultBatchSize(task), parameters, signal);
    return batch.map(({ text, pair, encoded }, row) => {
      const answer = decided(logits.subarray(row * length, (row + 1) * length), decision);
      const [{ labels }, own] = [answer, windowLogits[row]];
      if (!model.findsPassages || encoded.windows === undefined || own === undefined || labels.length === 0)
        return answer;
      const reader = { definition: session.definition, tokenizer: model.checkpoint.tokenizer(), reading: model };
      return { ...answer, passages: passagesOfLabels(reader, { first: text, second: pair }, own, labels) };
    });
  },
};
