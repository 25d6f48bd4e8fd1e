// The loss of several labels, their thresholds, and how they are counted.

import { expect, it } from 'vitest';
import { createRandom } from '../../../../src-enclave/common/base/random.ts';
import { labelSet, sigmoid } from '../../../../src-enclave/ml/model/objectives/label-set.ts';
import { decide, fitDecision } from '../../../../src-enclave/ml/tasks/multi-label/decision.ts';
import { multiLabelEvaluator } from '../../../../src-enclave/ml/tasks/multi-label/evaluator.ts';
import {
  areWithin,
  cutLimits,
  textsBehindCut,
  withoutWords,
} from '../../../../src-enclave/ml/training/activations/cut-parts.ts';
import type { EncodedText } from '../../../../src-enclave/ml/training/batching/encode.ts';
import { gradientNorm } from '../../../../src-enclave/ml/training/optimizer/clip.ts';
import { meanHead, someParameters, tinySession, tinyTexts } from '../../training/tiny-models.ts';

const labelled = (labels: readonly number[]): EncodedText => ({
  ids: [1],
  typeIds: [0],
  target: { kind: 'labels', labels },
});

it('gives the figures of scikit-learn 1.9.1', () => {
  const labels = [0, 1, 2, 3, 4];
  const truth = Array.from({ length: 60 }, (_, row) =>
    labels.filter((label) => (row + label) % (label * label + 2) === 0),
  );
  const logits = truth.map((own, row) =>
    labels.map(
      (label) => (own.includes(label) ? 2 : 0) + ((row * row * 5 + label * 11 + row * label * 3) % 13) / 3 - 3.1,
    ),
  );
  const { metrics } = multiLabelEvaluator(labels.map(String)).judge(logits, truth.map(labelled), null);
  const { microPrecision, microRecall, microF1, macroF1, auroc, loss, byLabel = [] } = metrics;
  // precision_score, recall_score, f1_score (micro, macro), roc_auc_score, the sum of each label's log_loss, f1_score of each.
  expect([microPrecision, microRecall, microF1, macroF1, auroc, loss, ...byLabel.map(({ f1 }) => f1)]).toEqual(
    [
      0.51485149, 0.76470588, 0.61538462, 0.55186071, 0.86454322, 2.29763049, 0.77192982, 0.66666667, 0.58333333,
      0.55555556, 0.18181818,
    ].map((value) => expect.closeTo(value, 7)),
  );
});

it('calibrates overconfident, shifted logits, and gives a rare label a lower threshold than a common one', () => {
  const random = createRandom(1, 'labels');
  const odds = Array.from({ length: 3000 }, () => [0, -1, -4].map((prior) => prior + 1.5 * random.normal()));
  const texts = odds.map((row) =>
    labelled([0, 1, 2].filter((label) => random.integer(1e6) < 1e6 * sigmoid(row[label] ?? 0))),
  );
  const asGiven = (row: readonly number[]): number[] => row.map((logit, label) => 20 * logit + 5 * label);
  const decision = fitDecision(odds.map(asGiven), texts);
  expect([...decide(asGiven([1, -1, -2]), decision).probabilities]).toEqual(
    [1, -1, -2].map((logit) => expect.closeTo(sigmoid(logit), 1)),
  );
  const [common = 0, , rare = 1] = decision?.labels?.map(({ threshold }) => threshold) ?? [];
  expect(common).toBeGreaterThan(0.3);
  expect(rare).toBeLessThan(common - 0.05);
});

// As many labels as a batch has tokens in a row: their rows are not taken for those of tokens.
const head = {
  kind: 'classification',
  pooling: 'mean',
  classes: 32,
  module: 'classifier',
  dropout: 0,
  isMultiLabel: true,
} as const;
const texts = tinyTexts(meanHead(), 3).map((text, row): EncodedText => ({
  ...text,
  target: labelled([[], [31], [0, 5]][row] ?? []).target,
}));

it('has one loss and one gradient, in the graph, over windows and under DP-SGD', async () => {
  const session = tinySession('bert', head);
  const parameters = someParameters(session.definition);
  const { logits, rowLosses } = await session.predict(texts, 4, parameters);
  for (const [row, text] of texts.entries())
    expect(rowLosses[row]).toBeCloseTo(
      labelSet.lossOf(Float64Array.from(logits.subarray(32 * row, 32 * row + 32)), text).loss,
      3,
    );
  const step = async (some: readonly EncodedText[]) =>
    (await session.step(some, 4, 1, parameters, { seed: 0, step: 0 })).gradients.slice();
  const plain = await step(texts);
  const inWindows = await step(texts.map((text) => ({ ...text, windows: [text.ids.length] })));
  const { gradients: byPerson } = await session.stepByPerson(
    texts,
    [0, 1, 2],
    { batchSize: 4, clipNorm: 1e6 },
    parameters,
  );
  for (const other of [inWindows, byPerson])
    expect(gradientNorm(plain.map((value, at) => value - (other[at] ?? 0)))).toBeLessThan(1e-4 * gradientNorm(plain));
});

it('accepts only the model’s own labels on the server side of a split model', () => {
  const limits = cutLimits(tinySession('bert', head).definition, { maxTokens: 128 });
  const told = texts.map(withoutWords);
  expect(textsBehindCut(told).map(({ target }) => target)).toEqual(texts.map(({ target }) => target));
  expect(areWithin(told, limits)).toBe(true);
  expect(areWithin([{ tokens: 3, label: -1, answer: [], labels: [32] }], limits)).toBe(false);
  expect(areWithin([{ tokens: 3, label: 0, answer: [] }], limits)).toBe(false);
});
