// The single-label classification task: one class for a text or a pair of texts, chosen by a softmax over the logits.

import { expectDefined } from '../../../common/base/expect.ts';
import { newClassifier } from '../../model/heads/published-classifier.ts';
import { classTarget } from '../../model/objectives/objective.ts';
import { defaultBatchSize } from '../../../common/options/default-hyperparameters.ts';
import { absentLabel, denyingPassages } from '../../training/attribution/denial.ts';
import { decidingPassage, rivalPassage, type DecidingPassage } from '../../training/attribution/passage.ts';
import { planEvaluation } from '../../training/batching/batches.ts';
import { encodeLabelled, type EncodedText } from '../../training/batching/encode.ts';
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

async function windowLogitsOf(
  { session, parameters, task }: TrainedModel,
  texts: readonly EncodedText[],
  signal?: AbortSignal,
) {
  const [size, lengths] = [defaultBatchSize(task), texts.map(({ ids }) => ids.length)];
  const all: Float32Array[] = [];
  for (const places of planEvaluation(lengths, size)) {
    const batch = places.map((place) => expectDefined(texts[place], 'text'));
    const { windowLogits } = await session.predict(batch, size, parameters, signal);
    for (const [row, place] of places.entries()) all[place] = expectDefined(windowLogits[row], 'logits');
  }
  return all;
}

type Predicted = {
  readonly read: ReadCase;
  readonly windowLogits: Float32Array;
  readonly said: ReturnType<typeof decide>;
};

/** Returns the passages of the rows whose label says that the finding is absent. Pairs and truncated windows are left to `passageOf`. */
async function passagesForNo(model: TrainedModel, rows: readonly Predicted[], signal?: AbortSignal) {
  const { labels, decision } = model;
  const absent = absentLabel(labels, decision);
  const denied = rows.filter(
    ({ read: { pair, encoded, isTruncated }, said }) =>
      said.label === absent && pair === null && (encoded.windows !== undefined || !isTruncated),
  );
  if (absent === null || denied.length === 0) return new Map<ReadCase, DecidingPassage>();
  const passages = await denyingPassages(
    {
      reader: readerOf(model),
      absent,
      windowLogitsOf: (texts) => windowLogitsOf(model, texts, signal),
      labelOf: (logits) => decide(logits, decision).label,
    },
    denied.map(({ read, windowLogits }) => ({ text: read.text, windowLogits })),
  );
  return new Map(denied.map(({ read }, at) => [read, expectDefined(passages[at], 'passage')]));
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
    const rows = batch.map((read, row) => ({
      read,
      windowLogits: expectDefined(windowLogits[row], 'logits'),
      said: decide(logits.subarray(row * labels.length, (row + 1) * labels.length), decision),
    }));
    const forNo = await passagesForNo(model, rows, signal);
    return rows.map(({ read, windowLogits: own, said }) => {
      const { label, probabilities } = said;
      const rival = model.findsPassages && read.encoded.windows && rivalOf(model, read, own, said);
      return {
        kind: 'label',
        label,
        probabilities: [...probabilities],
        passage: forNo.get(read) ?? passageOf(model, read, own, label),
        ...rival,
      };
    });
  },
};
