// How good a model is on held-out rows: classification metrics with the confusion matrix, or perplexity.

import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import { briefly, casesIn, withConfusion } from '../../protocol/results/case-figures.ts';
import type { CaseFigures, Confusion, Metrics } from '../../protocol/results/metrics.ts';
import { fittingTexts, longestOf } from '../generation/answer-memory.ts';
import { planEvaluation } from '../batching/batches.ts';
import { macroF1OfOccurring } from './confusion.ts';
import { decide, softmax, type Decision } from './decision.ts';
import type { EncodedText } from '../batching/encode.ts';
import { findingCurves } from './finding-curves.ts';
import { classificationMetrics, perplexity } from './metrics.ts';
import type { AnsweringModel } from '../model-session.ts';
import { byGroup, sureAnswers, type Answered } from './slice-metrics.ts';

export { softmax };

export type Evaluation = { readonly metrics: Metrics; readonly confusion: Confusion | null };

/** With the logits, the probabilities and the label given of each text, in their order; none where text is generated. */
export type Judgement = Evaluation & {
  readonly logits: readonly ArrayLike<number>[];
  readonly probabilities: readonly Float64Array[];
  readonly said: readonly number[];
};

/** At most so many, evenly spread. */
export function evenlySpread<T>(all: readonly T[], limit: number): readonly T[] {
  if (all.length <= limit) return all;
  return all.filter(
    (_, index) => Math.floor(((index + 1) * limit) / all.length) > Math.floor((index * limit) / all.length),
  );
}

/** The share of tokens that were cut off; nothing where all were read. */
function unreadOf(texts: readonly EncodedText[]): Pick<Metrics, 'unread'> {
  const unread = texts.reduce((sum, text) => sum + (text.unread ?? 0), 0);
  return unread === 0 ? {} : { unread: unread / texts.reduce((sum, { ids }) => sum + ids.length, unread) };
}

/**
 * Evaluates on all texts, in batches of `batchSize`; without curves.
 * @throws Failure data-empty without texts; cancelled.
 */
export async function evaluateModel(...given: Parameters<typeof judgeModel>): Promise<Evaluation> {
  const { metrics, confusion } = await judgeModel(...given);
  return { metrics: briefly(metrics), confusion };
}

/**
 * The same, with every answer.
 * @param onBatch Called after each batch: a sign of life.
 * @param decision Null: the softmax, and the likeliest label. The loss is that of the logits either way.
 * @throws Failure data-empty without texts; cancelled.
 */
export async function judgeModel(
  session: AnsweringModel,
  texts: readonly EncodedText[],
  labels: readonly string[],
  parameters: Float32Array,
  batchSize: number,
  signal?: AbortSignal,
  onBatch: () => void = () => undefined,
  decision: Decision | null = null,
): Promise<Judgement> {
  if (texts.length === 0)
    throw new Failure('data-empty', 'There are no rows to evaluate on. Give a split with test rows.');
  const all = texts.map(() => new Float32Array(0));
  const classes = labels.length;
  let [totalLoss, counted] = [0, 0];
  const atOnce = Math.min(batchSize, fittingTexts(session.definition, longestOf(texts)));
  for (const indices of planEvaluation(
    texts.map((text) => text.ids.length),
    atOnce,
  )) {
    if (signal?.aborted) throw new Failure('cancelled', 'Stopped on request.');
    const batchTexts = indices.map((index) => expectDefined(texts[index], 'text'));
    const { logits, rowLosses, batch } = await session.predict(batchTexts, atOnce, parameters, signal);
    for (let row = 0; row < batch.labelled; row++) totalLoss += expectDefined(rowLosses[row], 'loss');
    counted += batch.labelled;
    onBatch();
    if (classes > 0)
      for (const [row, index] of indices.entries()) all[index] = logits.slice(row * classes, (row + 1) * classes);
  }
  const loss = totalLoss / Math.max(1, counted);
  if (session.definition.head.kind !== 'classification') {
    const metrics = { examples: texts.length, loss, perplexity: perplexity(totalLoss, counted), ...unreadOf(texts) };
    return { metrics, confusion: null, logits: [], probabilities: [], said: [] };
  }
  const judgement = judgeLogits(all, texts, labels, decision);
  return { ...judgement, metrics: { ...judgement.metrics, loss } };
}

function crossEntropy(logits: ArrayLike<number>, label: number): number {
  return -Math.log(Math.max(Number.MIN_VALUE, softmax(logits)[label] ?? 0));
}

function findingIn(
  confusion: Confusion,
  probabilities: readonly Float64Array[],
  truth: readonly number[],
  decision: Decision | null,
): CaseFigures {
  const figures = casesIn(confusion, decision?.finding?.label);
  const label = confusion.labels.indexOf(figures.label);
  const rows = probabilities.map((ofText, row) => ({ probability: ofText[label] ?? 0, isCase: truth[row] === label }));
  return { ...figures, ...findingCurves(rows, decision) };
}

/** The same of logits that are there already, one list for each text. Throws RangeError without texts. */
export function judgeLogits(
  logits: readonly ArrayLike<number>[],
  texts: readonly EncodedText[],
  labels: readonly string[],
  decision: Decision | null,
): Judgement {
  const decided = logits.map((row) => decide(row, decision));
  const probabilities = decided.map((one) => one.probabilities);
  const said = decided.map((one) => one.label);
  const truth = texts.map((text) => text.label);
  const { accuracy, matthews, auroc, expectedCalibrationError, brier, confusion } = classificationMetrics(
    probabilities,
    truth,
    labels.length,
    said,
  );
  const loss = logits.reduce((sum, row, index) => sum + crossEntropy(row, truth[index] ?? 0), 0) / texts.length;
  const answered = decided.map(({ label, probabilities: ofText }, index): Answered => ({
    isRight: label === truth[index],
    sure: ofText[label] ?? 0,
    group: texts[index]?.group,
  }));
  const matrix = { labels: [...labels], counts: confusion.map((row) => [...row]) };
  const metrics = {
    examples: texts.length,
    loss,
    accuracy,
    macroF1: macroF1OfOccurring(confusion),
    matthews,
    auroc,
    expectedCalibrationError,
    brier,
    ...sureAnswers(answered),
    ...byGroup(answered),
    ...(labels.length === 2 ? { finding: findingIn(matrix, probabilities, truth, decision) } : {}),
    ...unreadOf(texts),
  };
  return {
    metrics: withConfusion(metrics, matrix),
    confusion: matrix,
    logits,
    probabilities,
    said,
  };
}
