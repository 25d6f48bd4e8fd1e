// Evaluates a study's model on one hospital's test set and compares it with the TF-IDF baseline. A study with a linear stage has calibrated
// its model and fitted the baseline on the rows of all hospitals. In other studies, each hospital does both on its own rows.

import { isDeepStrictEqual } from 'node:util';
import { withUntrainedPerplexity } from '../../workflows/runs/evaluation/perplexity-comparison.ts';
import type { Metrics } from '../../common/schemas/results/metrics.ts';
import { scoreGeneration, type KnownResponses } from '../../workflows/runs/evaluation/score-generation.ts';
import { withholdBaseline } from '../../common/schemas/results/withheld-baseline.ts';
import { besideWords, judgeWords } from '../../ml/training/evaluation/baseline.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import { evenlySpread, type Evaluation, type Judgement } from '../../ml/training/evaluation/evaluation.ts';
import type { Learned } from '../../ml/training/head-first/learned.ts';
import type { Decision } from '../../common/schemas/results/decision.ts';
import type { HospitalModel } from './hospital-model.ts';
import { leakageMetrics } from '../../workflows/runs/evaluation/leakage-result.ts';
import type { ProgressOptions } from '../../ml/training/generation/drafts.ts';

export type Judge = (
  parameters: Float32Array,
  texts: readonly EncodedText[],
  decision: Decision | null,
) => Promise<Judgement>;

/**
 * Fits a decision rule on this hospital's validation set. Returns null without labels or validation rows, and for a form.
 * @param saved The decision saved when this study finished earlier. A threshold that the user has moved since then is kept.
 */
export async function ownDecision(
  { validation, labels, evaluator }: HospitalModel,
  judge: Judge,
  parameters: Float32Array,
  saved: Decision | null = null,
): Promise<Decision | null> {
  if (labels.length === 0 || validation.length === 0 || evaluator.judgeLinear) return null;
  const { logits } = await judge(parameters, validation, null);
  return withMovedThreshold(evaluator.fitDecision(logits, validation), saved);
}

/** Returns the saved decision if it is the fitted one, perhaps with a threshold that the user has moved since. */
export function withMovedThreshold(fitted: Decision | null, saved: Decision | null): Decision | null {
  if (!saved?.finding || !fitted?.finding) return fitted;
  if (saved.finding.label === fitted.finding.label)
    return isDeepStrictEqual(saved.finding.points, fitted.finding.points) ? saved : fitted;
  // Up to release 0.3.0, the same fit could be stated for the other label. It is replaced unless the user has moved its threshold.
  return saved.scale === fitted.scale && saved.finding.threshold !== saved.finding.fitted ? saved : fitted;
}

/** Scores the text that a generative model produces for this hospital's test rows. */
export async function answersOf(
  {
    session,
    checkpoint,
    toAnswer,
    decoding,
    jsonFields,
  }: Pick<HospitalModel, 'session' | 'checkpoint' | 'toAnswer' | 'decoding' | 'jsonFields'>,
  parameters: Float32Array,
  initial: Float32Array | null,
  progress: ProgressOptions,
  known?: KnownResponses,
): Promise<Partial<Metrics>> {
  const writer = { session: session(), tokenizer: checkpoint.tokenizer(), parameters, decoding };
  return await scoreGeneration(writer, toAnswer, initial, progress, jsonFields, known);
}

/** @param isPrivate With differential privacy there is no baseline, because it would be fitted on the training rows without noise. */
export async function testShared(
  model: HospitalModel,
  judge: Judge,
  { parameters, decision, baseline: shared }: Pick<Learned, 'parameters' | 'decision' | 'baseline'>,
  isPrivate: boolean,
  progress: ProgressOptions,
  known: KnownResponses,
): Promise<{ readonly evaluation: Evaluation; readonly judgement: Judgement; readonly baseline: Judgement | null }> {
  const { test, initial } = model;
  const judgement = await judge(parameters, test, decision);
  const baseline = isPrivate ? null : await judgeWords({ ...model, baseline: shared }, progress);
  const own = isPrivate ? withholdBaseline(judgement.metrics) : judgement.metrics;
  const metrics = baseline === null ? own : besideWords(judgement, baseline, model);
  const evaluate = (values: Float32Array, limit: number) => judge(values, evenlySpread(test, limit), null);
  const written = await answersOf(
    model,
    parameters,
    model.toAnswer.length === 0 ? null : await initial(),
    progress,
    known,
  );
  const beside = await withUntrainedPerplexity(metrics, { parameters, initial, evaluate });
  const all = { ...beside, ...written, ...leakageMetrics(model.leaked, judgement, test) };
  return { evaluation: { confusion: judgement.confusion, metrics: all }, judgement, baseline };
}
