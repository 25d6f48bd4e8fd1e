// The single-label classification task: one class for a text or a pair of texts, chosen by a softmax over the logits.

import { expectDefined } from '../../../common/base/expect.ts';
import { newClassifier } from '../../model/heads/published-classifier.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { defaultBatchSize } from '../../../common/options/default-hyperparameters.ts';
import { decidingPassage, rivalPassage, type DecidingPassage } from '../../training/attribution/passage.ts';
import { encodeLabelled } from '../../training/batching/encode.ts';
import { predictedClass } from '../../training/evaluation/metrics.ts';
import type { ReadCase, TaskKind, TrainedModel } from '../task-kind.ts';
import { decide } from './decision.ts';
import { singleLabelEvaluator } from './evaluator.ts';

const readerOf = (model: TrainedModel) => ({
  definition: model.session.definition,
  tokenizer: model.checkpoint.tokenizer(),
  reading: model,
});

function passageOf(model: TrainedModel, read: ReadCase, windowLogits: Float32Array, label: number): DecidingPassage {
  const { text, pair, encoded, isTruncated } = read;
  // A text that fits in one window is itself the passage that supports the prediction. If it was truncated, no passage is shown, because
  // the model did not read all of it.
  if (encoded.windows === undefined) return { window: 0, text: isTruncated ? '' : (pair ?? text).trim() };
  return decidingPassage(readerOf(model), { first: text, second: pair }, windowLogits, label);
}

function rivalOf(model: TrainedModel, read: ReadCase, windowLogits: Float32Array, said: ReturnType<typeof decide>) {
  const label = predictedClass(said.probabilities.map((probability, at) => (at === said.label ? -1 : probability)));
  const text = rivalPassage(readerOf(model), { first: read.text, second: read.pair }, windowLogits, said.label, label);
  return text === undefined ? null : { rival: { label, text } };
}

export const singleLabel: TaskKind = {
  encode: (example, ...reader) => encodeLabelled(example, ...reader, classTarget(example.label ?? 0)),
  anyTarget: () => classTarget(0),
  head: newClassifier,
  evaluator: (labels) => singleLabelEvaluator(labels),
  decide: ({ decision }, _, logits) => {
    const { label, probabilities } = decide(logits, decision);
    return { kind: 'label', label, probabilities: [...probabilities] };
  },
  logitOf: (probability) => Math.log(Math.max(probability, 1e-300)),
  predict: async (model, batch, signal) => {
    const { session, parameters, task, labels, decision } = model;
    const texts = batch.map(({ encoded }) => encoded);
    const { logits, windowLogits } = await session.predict(texts, defaultBatchSize(task), parameters, signal);
    return batch.map((read, row) => {
      const said = decide(logits.subarray(row * labels.length, (row + 1) * labels.length), decision);
      const { label, probabilities } = said;
      const own = expectDefined(windowLogits[row], 'logits');
      const rival = model.findsPassages && read.encoded.windows && rivalOf(model, read, own, said);
      return {
        kind: 'label',
        label,
        probabilities: [...probabilities],
        passage: passageOf(model, read, own, label),
        ...rival,
      };
    });
  },
};
