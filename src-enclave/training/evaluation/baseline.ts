// The baseline of a result: counting words (../linear/word-model.ts), with a threshold of its own, on the rows that the model was tested on.

import { briefly, casesIn, rareFinding } from '../../protocol/results/case-figures.ts';
import type { Metrics } from '../../protocol/results/metrics.ts';
import { fitDecision } from './decision.ts';
import type { EncodedText } from '../batching/encode.ts';
import { judgeLogits, type Judgement } from './evaluation.ts';
import type { Patience } from '../linear/lbfgs.ts';
import { pairedWith } from './paired.ts';
import { fitWordModel } from '../linear/word-model.ts';

type Tested = Pick<Judgement, 'metrics' | 'said'>;
type Rows = {
  readonly train: readonly EncodedText[];
  readonly test: readonly EncodedText[];
  readonly labels: readonly string[];
};

/** The model's metrics with those of the word-count model, as that was judged on the same rows. */
export function besideWords(
  { metrics, said }: Tested,
  words: Judgement,
  { test, labels }: Omit<Rows, 'train'>,
): Metrics {
  const { accuracy = 0, macroF1 = 0, auroc = null, finding: own } = briefly(words.metrics);
  const sought = metrics.finding?.label;
  const isSame = sought === undefined || sought === own?.label || words.confusion === null;
  const finding = isSame ? own : casesIn(words.confusion, labels.indexOf(sought));
  const paired = pairedWith({ labels, truth: test.map(({ label }) => label), said, metrics }, words.said);
  return { ...metrics, baseline: { accuracy, macroF1, auroc, ...(finding && { finding }), paired } };
}

/**
 * The same, with a word-count model that is fitted here. As they are for a model that writes.
 * @throws Failure cancelled.
 */
export async function withBaseline(tested: Tested, rows: Rows, patience: Patience): Promise<Metrics> {
  const { train, test, labels } = rows;
  if (labels.length < 2 || train.length === 0) return tested.metrics;
  const model = await fitWordModel(train, labels.length, patience);
  // Calibration changes the labels that are given only where a finding is rare.
  const truth = train.map(({ label }) => label);
  const decision = rareFinding(tested.metrics) === null ? null : fitDecision(await model.outOfFold(), truth, labels);
  return besideWords(tested, judgeLogits(test.map(model.logits), test, labels, decision), rows);
}
