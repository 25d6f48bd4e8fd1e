// Evaluates a model on a validation or test set. It runs the model on the texts, and the task's evaluator turns the logits into metrics.

import { expectDefined } from '../../../common/base/expect.ts';
import { cancellation } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { withoutDetails } from '../../../common/schemas/results/case-figures.ts';
import type { Confusion, Metrics } from '../../../common/schemas/results/metrics.ts';
import { fittingTexts, planByMemory } from '../batching/step-memory.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { AnsweringModel } from '../model-session.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { classOf, type Targeted } from '../../model/objectives/objective.ts';
import type { Matches } from './label-metrics.ts';
import { labelledCount, splitByText } from '../batching/collate.ts';
import { classesOf, type HeadConfig } from '../../model/model-definition.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import type { ProgressOptions } from '../linear/site.ts';

export const evaluationBatch = 16;

export type Evaluation = { readonly metrics: Metrics; readonly confusion: Confusion | null };

/** The prediction for one text: the predicted class or, if a text can have several labels or spans, the counts of matches. */
export type Prediction = number | Matches;

export const isRightFor = (text: Targeted, said: Prediction | undefined): boolean =>
  typeof said === 'object' ? 2 * said.right === said.given + said.wanted : said === classOf(text);

/** An evaluation with the logits, probabilities and prediction of each text, in order. These lists are empty for generative tasks. */
export type Judgement = Evaluation & {
  readonly logits: readonly ArrayLike<number>[];
  readonly probabilities: readonly Float64Array[];
  readonly said: readonly Prediction[];
  /** Each text's predicted labels. Present in a multi-label task, where `said` only counts them. */
  readonly labelSets?: readonly ReadonlySet<number>[] | undefined;
  /** Each text's loss. Present if the metrics have a perplexity. */
  readonly losses?: readonly TextLoss[] | undefined;
};

/** The summed loss of a text, and the number of targets that it covers. */
type TextLoss = { readonly sum: number; readonly targets: number };

type Logits = readonly ArrayLike<number>[];

/** Computes the metrics and the calibration of a task with these labels. */
export type Evaluator = {
  readonly labels: readonly string[];
  /**
   * Computes the metrics from the model's output.
   * @param logits The logits of each text. They are empty for generative tasks.
   * @param loss The mean loss, if the model has computed it.
   */
  readonly judge: (
    logits: Logits,
    texts: readonly EncodedText[],
    decision: Decision | null,
    loss?: number,
  ) => Judgement;
  /** Present if the task's model can be a word head alone. For such a model it replaces `judge`. */
  readonly judgeLinear?: (
    words: WordHead | null,
    texts: readonly EncodedText[],
    progress?: ProgressOptions,
  ) => Promise<Judgement>;
  /** Present if a generative model is measured by what it generates. It replaces `judge`. */
  readonly judgeGenerated?: (
    model: { readonly session: AnsweringModel; readonly parameters: Float32Array },
    texts: readonly EncodedText[],
    loss: number,
    progress: ProgressOptions,
  ) => Promise<Judgement>;
  /** Fits the calibration and thresholds on rows that the model was not trained on. Returns null if there is nothing to fit. */
  readonly fitDecision: (logits: Logits, texts: readonly Targeted[]) => Decision | null;
  /**
   * Fits the same on a histogram for each label. Present for tasks that have a linear stage.
   * @param positive For a binary task, the class that its only histogram scores.
   * @param fixedThreshold If given, the logits are taken as calibrated, and every label gets this threshold.
   */
  readonly fitHistograms?: (
    histograms: readonly Histogram[],
    positive: number | null,
    fixedThreshold?: number,
  ) => Decision | null;
};

/** For each score of one label, the number of held-out rows that have it. Positives and negatives are listed separately. */
export type Histogram = readonly { readonly score: number; readonly isCase: boolean; readonly rows: number }[];

/** Returns at most `limit` items, evenly spaced. */
export function evenlySpread<T>(all: readonly T[], limit: number): readonly T[] {
  if (all.length <= limit) return all;
  return all.filter(
    (_, index) => Math.floor(((index + 1) * limit) / all.length) > Math.floor((index * limit) / all.length),
  );
}

/** Splits a batch's logits by text. A text has one row for each target that its loss counts. The results are empty for generative tasks. */
export function logitsByText(
  logits: Float32Array,
  texts: readonly EncodedText[],
  head: HeadConfig,
): readonly Float32Array[] {
  return splitByText(logits, texts, head, classesOf(head));
}

/** Returns the share of tokens that were truncated, or an empty object if none were. */
export function unreadOf(texts: readonly EncodedText[]): Pick<Metrics, 'unread'> {
  const unread = texts.reduce((sum, text) => sum + (text.unread ?? 0), 0);
  return unread === 0 ? {} : { unread: unread / texts.reduce((sum, { ids }) => sum + ids.length, unread) };
}

/**
 * Evaluates the model on all texts in batches of `batchSize`, and returns the metrics without curves.
 * @throws Failure data-empty if there are no texts; cancelled.
 */
export async function evaluateModel(...given: Parameters<typeof judgeModel>): Promise<Evaluation> {
  const { metrics, confusion } = await judgeModel(...given);
  return { metrics: withoutDetails(metrics), confusion };
}

/**
 * Works like `evaluateModel`, but also returns the curves and every prediction.
 * @param onBatch Called after each batch as a heartbeat, with the number of texts so far if that is known.
 * @param decision If null, predictions are uncalibrated and use the default threshold. The loss always uses the raw logits.
 * @throws Failure data-empty if there are no texts; cancelled.
 */
export async function judgeModel(
  session: AnsweringModel,
  texts: readonly EncodedText[],
  evaluator: Evaluator,
  parameters: Float32Array,
  batchSize: number,
  signal?: AbortSignal,
  onBatch: (done?: number) => void = () => undefined,
  decision: Decision | null = null,
): Promise<Judgement> {
  if (texts.length === 0) throw failureFor('data-empty', 'nothingToEvaluate');
  const { definition } = session;
  if (evaluator.judgeLinear && definition.head.kind !== 'languageModel')
    return await evaluator.judgeLinear(definition.words, texts, { signal, onHeartbeat: onBatch });
  const all: Float32Array[] = texts.map(() => new Float32Array(0));
  const losses: TextLoss[] = texts.map(() => ({ sum: 0, targets: 0 }));
  let [totalLoss, counted, done] = [0, 0, 0];
  const predict = session.predictor(parameters, signal);
  for (const indices of planByMemory(definition, texts, batchSize)) {
    if (signal?.aborted) throw cancellation();
    const batchTexts = indices.map((index) => expectDefined(texts[index], 'text'));
    const atOnce = Math.min(batchSize, fittingTexts(definition, batchTexts));
    const { logits, rowLosses, batch } = await predict(batchTexts, atOnce);
    for (let row = 0; row < batch.labelled; row++) totalLoss += expectDefined(rowLosses[row], 'loss');
    counted += batch.labelled;
    onBatch((done += indices.length));
    const byText = logitsByText(logits, batchTexts, session.definition.head);
    let end = 0;
    for (const [row, index] of indices.entries()) {
      all[index] = expectDefined(byText[row], 'logits');
      const targets = labelledCount(batchTexts.slice(row, row + 1), definition.head);
      losses[index] = { sum: rowLosses.subarray(end, (end += targets)).reduce((sum, one) => sum + one, 0), targets };
    }
  }
  const loss = totalLoss / Math.max(1, counted);
  if (evaluator.judgeGenerated)
    return await evaluator.judgeGenerated({ session, parameters }, texts, loss, { signal, onHeartbeat: onBatch });
  const judgement = evaluator.judge(all, texts, decision, loss);
  return judgement.metrics.perplexity === undefined ? judgement : { ...judgement, losses };
}
