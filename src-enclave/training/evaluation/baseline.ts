// The baseline of a result: counting words (../linear/word-model.ts), with a threshold of its own, on the rows that the model was tested on.

import { briefly, casesIn, rareFinding } from '../../protocol/results/case-figures.ts';
import type { Metrics } from '../../protocol/results/metrics.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { Judgement, Evaluator } from './evaluation.ts';
import type { Patience } from '../linear/lbfgs.ts';
import { pairedWith } from './paired.ts';
import { fitWordModel } from '../linear/word-model.ts';
import { classOf } from '../../model/objectives/objective.ts';

type Tested = Pick<Judgement, 'metrics' | 'said'>;
type Rows = {
  readonly train: readonly EncodedText[];
  readonly test: readonly EncodedText[];
  readonly evaluator: Evaluator;
};

/** The model's metrics with those of the word-count model, as that was judged on the same rows. */
export function besideWords(
  { metrics, said }: Tested,
  words: Judgement,
  { test, evaluator: { labels } }: Omit<Rows, 'train'>,
): Metrics {
  const { accuracy = 0, microF1, macroF1 = 0, auroc = null, finding: own } = briefly(words.metrics);
  const sought = metrics.finding?.label;
  const isSame = sought === undefined || sought === own?.label || words.confusion === null;
  const finding = isSame ? own : casesIn(words.confusion, labels.indexOf(sought));
  const paired = pairedWith({ labels, truth: test.map(classOf), said, metrics }, words.said);
  return {
    ...metrics,
    baseline: {
      ...(microF1 === undefined ? { accuracy } : { microF1 }),
      macroF1,
      auroc,
      ...(finding && { finding }),
      paired,
    },
  };
}

/**
 * How a word-count model that is fitted here does on the test rows. Null for a model that writes.
 * @throws Failure cancelled.
 */
export async function judgeWords(tested: Tested, rows: Rows, patience: Patience): Promise<Judgement | null> {
  const { train, test, evaluator } = rows;
  if (evaluator.labels.length < 2 || train[0]?.words === undefined) return null;
  const model = await fitWordModel(train, evaluator.labels.length, patience);
  // Calibration changes the labels that are given only where thresholds are fitted.
  const decision =
    tested.metrics.microF1 === undefined && rareFinding(tested.metrics) === null
      ? null
      : evaluator.fitDecision(await model.outOfFold(), train);
  return evaluator.judge(test.map(model.logits), test, decision);
}

/** The model's metrics beside that one's, where there is one. @throws Failure cancelled. */
export async function withBaseline(tested: Tested, rows: Rows, patience: Patience): Promise<Metrics> {
  const words = await judgeWords(tested, rows, patience);
  return words === null ? tested.metrics : besideWords(tested, words, rows);
}
