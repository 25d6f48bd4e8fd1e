// The word-count baseline that a result is compared with: TF-IDF and logistic regression with its own threshold, evaluated on the model's
// test set. The baseline of a generative extractor is the linear extractor.

import { crc32 } from 'node:zlib';
import { withoutDetails, withPositiveLabel } from '../../../common/schemas/results/case-figures.ts';
import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import { revisionFor } from '../../../common/wire/linear-sums.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { Judgement, Evaluator } from './evaluation.ts';
import { baselineTerms, fitBaseline, type Baseline } from '../linear/fit-baseline.ts';
import type { ProgressOptions } from '../linear/site.ts';
import { folds } from '../linear/sums.ts';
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
  /** The baseline of a study's linear stage. Without it, one is fitted on `train`. */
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
 * Removes what the base model has decided about a row, so that every model is compared with the same baseline. A single text is always
 * read as statements, and a row's fold follows from its text instead of its tokens.
 */
function withoutModel({ target, source = [], person }: EncodedText): EncodedText {
  return {
    ids: [],
    typeIds: [],
    target,
    source,
    fold: crc32(person ?? source.join('\n')) % folds,
    ...(source.length === 1 && { hasStatements: true }),
    ...(person !== undefined && { person }),
  };
}

type Scored = Pick<Baseline, 'decision'> & { readonly logits: readonly Float64Array[] };

const scored = ({ words, decision }: Baseline, texts: readonly EncodedText[]): Scored => ({
  logits: texts.map((text) => wordLogits(words, sourceOf(text))),
  decision,
});

/**
 * Fits the word-count baseline on these training rows alone, and scores the test rows. It is never saved, so identifiers are not redacted
 * from its vocabulary.
 * @throws Failure cancelled.
 */
export async function scoreOwnBaseline(
  { train, test, evaluator }: Omit<Rows, 'baseline'>,
  progress: ProgressOptions,
): Promise<Scored> {
  const isMultiLabel = train[0]?.target.kind === 'labels';
  const task = {
    ...evaluator,
    revision: revisionFor(evaluator.labels),
    isPair: train[0]?.source?.length === 2,
    isMultiLabel,
    ...baselineTerms(evaluator.labels, isMultiLabel),
  };
  const rows = train.map(withoutModel);
  const site = new LinearSite({ ...task, classes: task.labels.length, train: rows, keepsIdentifiers: true });
  return scored(await site.run(fitBaseline(task), progress), test.map(withoutModel));
}

/** Evaluates the baseline on the test rows. Returns null for a task that has none. @throws Failure cancelled. */
export async function judgeWords(rows: Rows, progress: ProgressOptions): Promise<Judgement | null> {
  const { train, test, evaluator } = rows;
  const form = train[0]?.prompting?.form;
  if (form && evaluator.judgeLinear)
    return await evaluator.judgeLinear(await fitAtSite(form, train, progress), test, progress);
  const canFit = evaluator.labels.length > 1 && train[0]?.source !== undefined;
  if (!rows.baseline && !canFit) return null;
  const { logits, decision } = rows.baseline ? scored(rows.baseline, test) : await scoreOwnBaseline(rows, progress);
  return evaluator.judge(logits, test, decision);
}

/** Adds the baseline's metrics to the model's, if there is a baseline. @throws Failure cancelled. */
export async function withBaseline(tested: Tested, rows: Rows, progress: ProgressOptions): Promise<Metrics> {
  const words = await judgeWords(rows, progress);
  return words === null ? tested.metrics : besideWords(tested, words, rows);
}
