// The word-count baseline that a result is compared with: TF-IDF and logistic regression with its own threshold, evaluated on the model's
// test set. The baseline of a generative extractor is the linear extractor.

import { withoutDetails, withPositiveLabel } from '../../../common/schemas/results/case-figures.ts';
import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import { revisionFor } from '../../../common/wire/linear-sums.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { Judgement, Evaluator } from './evaluation.ts';
import { fitBaseline, type Baseline } from '../linear/fit-baseline.ts';
import type { ProgressOptions } from '../linear/site.ts';
import { LinearSite } from '../linear/text-site.ts';
import { pairedAurocOf, pairedWith, type Predicted } from './paired.ts';
import { wordLogits } from '../../model/heads/word-head.ts';
import { sourceOf } from '../linear/site-jobs.ts';
import { fitAtSite } from '../fields/fit-at-site.ts';
import { besideLinear } from './form-metrics.ts';

type Tested = Pick<Judgement, 'metrics'> & Predicted;
type Rows = {
  readonly train: readonly EncodedText[];
  readonly test: readonly EncodedText[];
  readonly evaluator: Evaluator;
  /** The baseline of the linear stage. Without it, one is fitted on `train`. */
  readonly baseline?: Baseline | null | undefined;
};

/** Adds the baseline's metrics, and a paired comparison on the same rows, to the model's metrics. */
export function besideWords(
  { metrics, ...predicted }: Tested,
  words: Judgement,
  { test, evaluator: { labels } }: Omit<Rows, 'train'>,
): Metrics {
  if (metrics.form && words.metrics.form) return { ...metrics, form: besideLinear(metrics.form, words.metrics.form) };
  const ofBaseline = withPositiveLabel(withoutDetails(words.metrics), metrics.finding?.label);
  const { accuracy = 0, microF1, macroF1 = 0, auroc = null, aurocInterval, designEffect, finding } = ofBaseline;
  const answers = { ...predicted, labels, texts: test, metrics };
  return {
    ...metrics,
    baseline: {
      ...(microF1 === undefined ? { accuracy } : { microF1 }),
      macroF1,
      auroc,
      ...(aurocInterval && { aurocInterval }),
      ...(designEffect !== undefined && { designEffect }),
      ...(finding && { finding }),
      paired: pairedWith(answers, words.said),
      ...pairedAurocOf(answers, words),
    },
  };
}

/**
 * Fits the word-count baseline on these training rows alone. It is never saved, so identifiers are not redacted from its vocabulary.
 * @throws Failure cancelled.
 */
export async function fitOwnBaseline(
  { train, evaluator }: Pick<Rows, 'train' | 'evaluator'>,
  progress: ProgressOptions,
): Promise<Baseline> {
  const task = {
    ...evaluator,
    revision: revisionFor(evaluator.labels),
    isPair: train[0]?.source?.length === 2,
    isMultiLabel: train[0]?.target.kind === 'labels',
  };
  const site = new LinearSite({ ...task, classes: task.labels.length, train, keepsIdentifiers: true });
  return await site.run(fitBaseline(task), progress);
}

export const baselineLogits = ({ words }: Baseline, texts: readonly EncodedText[]): readonly Float64Array[] =>
  texts.map((text) => wordLogits(words, sourceOf(text)));

/** Evaluates the baseline on the test rows. Returns null for a task that has none. @throws Failure cancelled. */
export async function judgeWords(rows: Rows, progress: ProgressOptions): Promise<Judgement | null> {
  const { train, test, evaluator } = rows;
  const form = train[0]?.prompting?.form;
  if (form && evaluator.judgeLinear)
    return await evaluator.judgeLinear(await fitAtSite(form, train, progress), test, progress);
  const canFit = evaluator.labels.length > 1 && train[0]?.source !== undefined;
  const baseline = rows.baseline ?? (canFit ? await fitOwnBaseline(rows, progress) : null);
  return baseline && evaluator.judge(baselineLogits(baseline, test), test, baseline.decision);
}

/** Adds the baseline's metrics to the model's, if there is a baseline. @throws Failure cancelled. */
export async function withBaseline(tested: Tested, rows: Rows, progress: ProgressOptions): Promise<Metrics> {
  const words = await judgeWords(rows, progress);
  return words === null ? tested.metrics : besideWords(tested, words, rows);
}
