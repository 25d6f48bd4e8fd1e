// The single-label classification task: one class for a text or a pair of texts, chosen by a softmax over the logits.

import { expectDefined } from '../../../common/base/expect.ts';
import { newClassifier } from '../../model/heads/published-classifier.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { defaultBatchSize } from '../../../common/options/default-hyperparameters.ts';
import { decidingPassage, type DecidingPassage } from '../../training/attribution/passage.ts';
import { encodeLabelled } from '../../training/batching/encode.ts';
import type { ReadCase, TaskKind, TrainedModel } from '../task-kind.ts';
import { decide } from './decision.ts';
import { singleLabelEvaluator } from './evaluator.ts';

function passageOf(model: TrainedModel, read: ReadCase, windowLogits: Float32Array, label: number): DecidingPassage {
  const { text, pair, encoded, isTruncated } = read;
  // A text that fits in one window is itself the passage that supports the prediction. If it was truncated, no passage is shown, because
  // the model did not read all of it.
  if (encoded.windows === undefined) return { window: 0, text: isTruncated ? '' : (pair ?? text).trim() };
  const reader = { definition: model.session.definition, tokenizer: model.checkpoint.tokenizer(), reading: model };
  return decidingPassage(reader, { first: text, second: pair }, windowLogits, label);
}

export const singleLabel: TaskKind = {
  encode: (example, ...reader) => encodeLabelled(example, ...reader, classTarget(example.label ?? 0)),
  anyTarget: () => classTarget(0),
  head: newClassifier,
  evaluator: (labels) => singleLabelEvaluator(labels),
  predict: async (model, batch, signal) => {
    const { session, parameters, task, labels, decision } = model;
    const texts = batch.map(({ encoded }) => encoded);
    const { logits, windowLogits } = await session.predict(texts, defaultBatchSize(task), parameters, signal);
    return batch.map((read, row) => {
      const { label, probabilities } = decide(
        logits.subarray(row * labels.length, (row + 1) * labels.length),
        decision,
      );
      const passage = passageOf(model, read, expectDefined(windowLogits[row], 'logits'), label);
      return { kind: 'label', label, probabilities: [...probabilities], passage };
    });
  },
};
