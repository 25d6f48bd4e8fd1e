// How good a model is on held-out rows: it is run on them here, and the evaluator of its task makes metrics of that.

import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import { briefly } from '../../protocol/results/case-figures.ts';
import type { Confusion, Metrics } from '../../protocol/results/metrics.ts';
import { fittingTexts, planByMemory } from '../batching/step-memory.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { AnsweringModel } from '../model-session.ts';
import type { Decision } from '../../protocol/results/decision.ts';
import type { Targeted } from '../../model/objectives/objective.ts';
import type { Matches } from './label-metrics.ts';
import { labelledCount } from '../batching/collate.ts';
import { classesOf, type HeadConfig } from '../../model/model-definition.ts';

export type Evaluation = { readonly metrics: Metrics; readonly confusion: Confusion | null };

/** The class that a text was given; where it may have several labels, how those that it was given match. */
export type Said = number | Matches;

/** With the logits, the probabilities and the label given of each text, in their order; none where text is generated. */
export type Judgement = Evaluation & {
  readonly logits: readonly ArrayLike<number>[];
  readonly probabilities: readonly Float64Array[];
  readonly said: readonly Said[];
};

type Logits = readonly ArrayLike<number>[];

/** How a task with these labels is measured. */
export type Evaluator = {
  readonly labels: readonly string[];
  /**
   * @param logits Of each text; empty ones where text is written.
   * @param loss The mean, where a model has told it.
   */
  readonly judge: (
    logits: Logits,
    texts: readonly EncodedText[],
    decision: Decision | null,
    loss?: number,
  ) => Judgement;
  /** Calibration and thresholds, from rows that the model did not learn from. Null where there is nothing to fit. */
  readonly fitDecision: (logits: Logits, texts: readonly Targeted[]) => Decision | null;
};

/** At most so many, evenly spread. */
export function evenlySpread<T>(all: readonly T[], limit: number): readonly T[] {
  if (all.length <= limit) return all;
  return all.filter(
    (_, index) => Math.floor(((index + 1) * limit) / all.length) > Math.floor((index * limit) / all.length),
  );
}

/** Of a batch: a text has a row for each that its loss counts; none where text is written. */
export function logitsByText(
  logits: Float32Array,
  texts: readonly EncodedText[],
  head: HeadConfig,
): readonly Float32Array[] {
  let end = 0;
  return texts.map((text) => logits.slice(end, (end += labelledCount([text], head) * classesOf(head))));
}

/** The share of tokens that were cut off; nothing where all were read. */
export function unreadOf(texts: readonly EncodedText[]): Pick<Metrics, 'unread'> {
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
  evaluator: Evaluator,
  parameters: Float32Array,
  batchSize: number,
  signal?: AbortSignal,
  onBatch: () => void = () => undefined,
  decision: Decision | null = null,
): Promise<Judgement> {
  if (texts.length === 0)
    throw new Failure('data-empty', 'There are no rows to evaluate on. Give a split with test rows.');
  const all: Float32Array[] = texts.map(() => new Float32Array(0));
  let [totalLoss, counted] = [0, 0];
  const { definition } = session;
  for (const indices of planByMemory(definition, texts, batchSize)) {
    if (signal?.aborted) throw new Failure('cancelled', 'Stopped on request.');
    const batchTexts = indices.map((index) => expectDefined(texts[index], 'text'));
    const atOnce = Math.min(batchSize, fittingTexts(definition, batchTexts));
    const { logits, rowLosses, batch } = await session.predict(batchTexts, atOnce, parameters, signal);
    for (let row = 0; row < batch.labelled; row++) totalLoss += expectDefined(rowLosses[row], 'loss');
    counted += batch.labelled;
    onBatch();
    const byText = logitsByText(logits, batchTexts, session.definition.head);
    for (const [row, index] of indices.entries()) all[index] = expectDefined(byText[row], 'logits');
  }
  const loss = totalLoss / Math.max(1, counted);
  return evaluator.judge(all, texts, decision, loss);
}
