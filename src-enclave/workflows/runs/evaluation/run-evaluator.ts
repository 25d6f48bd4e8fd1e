// Evaluates the models of a run. Validation uses the raw outputs, while testing applies the decision rule (calibration and threshold) that
// was fitted on held-out rows.

import { isDeepStrictEqual } from 'node:util';
import { withoutDetails } from '../../../common/schemas/results/case-figures.ts';
import { withholdBaseline } from '../../../common/schemas/results/withheld-baseline.ts';
import { besideWords, withBaseline } from '../../../ml/training/evaluation/baseline.ts';
import {
  evaluationBatch,
  evenlySpread,
  judgeModel,
  type Evaluation,
  type Judgement,
} from '../../../ml/training/evaluation/evaluation.ts';
import type { Learned } from '../../../ml/training/head-first/learned.ts';
import { scoreGeneration } from './score-generation.ts';
import type { PreparedRun } from '../prepare/prepared-run.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { linearForm } from '../../../common/options/reading.ts';
import { outcomeFor, type FineTuning } from '../../../common/schemas/results/kept-model.ts';
import { linearComparison } from './linear-comparison.ts';
import { leakageMetrics } from './leakage-result.ts';
import { keywordComparison } from '../../../ml/training/evaluation/keyword-baseline.ts';
import { descriptionsOf } from '../../../common/schemas/dp/descriptions.ts';

export type Split = 'validation' | 'test';

/** An evaluation together with the prediction for each row. */
export type EvaluatedRows = Pick<Judgement, 'said' | 'labelSets' | 'probabilities' | 'losses'> & {
  readonly evaluation: Evaluation;
  /** The results of the adapter, if it was discarded for the linear stage. */
  readonly discarded?: Judgement | undefined;
};

/** The outcome of a training. The fields other than `parameters` are present only if there was a linear stage. */
export type Trained = Pick<Learned, 'parameters'> & Partial<Learned>;

/** Returns the outcome of fine-tuning. It is undefined for the linear extractor, and if a kept linear stage does not record it. */
export function fineTuningOf({ plan, definition }: PreparedRun, trained: Trained): FineTuning | undefined {
  if (linearForm(plan.recipe)) return undefined;
  const hasLinearStage = trained.logits !== undefined;
  const outcome = trained.fineTuning ?? (trained.isTuned || !hasLinearStage ? 'kept' : undefined);
  return outcomeFor(definition.parameters.length === definition.headParameterNames.size, outcome);
}

export class RunEvaluator {
  readonly #prepared: PreparedRun;
  readonly #signal: AbortSignal;
  readonly #onHeartbeat: (() => void) | undefined;
  /** Caches the logits of the last model that was evaluated on the whole validation set, which is usually the model that is kept. */
  #last: { readonly parameters: Float32Array; readonly logits: Judgement['logits'] } | null = null;

  constructor(prepared: PreparedRun, signal: AbortSignal, onHeartbeat: (() => void) | undefined) {
    this.#prepared = prepared;
    this.#signal = signal;
    this.#onHeartbeat = onHeartbeat;
  }

  async #judgement(
    { parameters, logits, words = null }: Trained,
    split: Split,
    limit: number,
    decision: Decision | null,
  ): Promise<Judgement> {
    const { session, texts, labels, evaluator, plan } = this.#prepared;
    const chosen = evenlySpread(texts[split], limit);
    if (evaluator.judgeLinear && linearForm(plan.recipe))
      return await evaluator.judgeLinear(words, chosen, { signal: this.#signal, onHeartbeat: this.#onHeartbeat });
    if (logits !== undefined) return evaluator.judge(await logits(chosen), chosen, decision);
    const judging = [evaluationBatch, this.#signal, this.#onHeartbeat, decision] as const;
    const judgement = await judgeModel(session, chosen, evaluator, parameters, ...judging);
    if (chosen === texts.validation && labels.length > 0)
      this.#last = { parameters: parameters.slice(), logits: judgement.logits };
    return judgement;
  }

  /** Evaluates on a split, or on at most `limit` evenly spaced rows of it. */
  async judge(trained: Trained, split: Split, limit: number, decision: Decision | null): Promise<EvaluatedRows> {
    const { metrics, confusion, logits: _logits, ...byRow } = await this.#judgement(trained, split, limit, decision);
    return { evaluation: { metrics: withoutDetails(metrics), confusion }, ...byRow };
  }

  async #testDiscarded(trained: Trained): Promise<Judgement | undefined> {
    if (trained.discarded === undefined || fineTuningOf(this.#prepared, trained) !== 'discarded') return undefined;
    const adapter = { parameters: trained.discarded };
    return await this.#judgement(adapter, 'test', Infinity, await this.decisionOf(adapter));
  }

  /**
   * Evaluates on the whole test set, with curves. The word-count baseline is fitted without differential privacy, so a DP-SGD run omits it.
   */
  async test(trained: Trained, decision: Decision | null): Promise<EvaluatedRows> {
    const { texts, evaluator, plan } = this.#prepared;
    const own = await this.#judgement(trained, 'test', Infinity, decision);
    const { linear } = trained;
    const ofLinear = linear && evaluator.judge(await linear.logits(texts.test), texts.test, linear.decision);
    const compared = linearComparison(own, ofLinear, fineTuningOf(this.#prepared, trained), { ...texts, evaluator });
    const discarded = await this.#testDiscarded(trained);
    const ofDiscarded = discarded && {
      discardedAdapter: besideWords(own, discarded, { ...texts, evaluator }).baseline,
    };
    const leaked = leakageMetrics(this.#prepared.leakage.inTest(), own, texts.test);
    const searched = keywordComparison(own, plan.recipe, descriptionsOf(plan), { ...texts, evaluator });
    const judgement = { ...own, metrics: { ...own.metrics, ...searched, ...compared, ...ofDiscarded, ...leaked } };
    const { confusion, said, labelSets, probabilities, losses } = judgement;
    const byRow = { said, labelSets, probabilities, losses, discarded };
    if (plan.privacy !== undefined)
      return { evaluation: { metrics: withholdBaseline(judgement.metrics), confusion }, ...byRow };
    const patience = { signal: this.#signal, onHeartbeat: this.#onHeartbeat };
    const metrics = await withBaseline(judgement, { ...texts, evaluator, baseline: trained.baseline }, patience);
    return { evaluation: { metrics, confusion }, ...byRow };
  }

  /**
   * Adds the metrics of the text that a generative model produces for test rows. `isOwn` is true for the run's main model, which is
   * also compared with the untrained model.
   */
  async withAnswers(
    { evaluation, ...predicted }: EvaluatedRows,
    { parameters }: Trained,
    isOwn: boolean,
  ): Promise<EvaluatedRows> {
    const { session, tokenizer, toAnswer, initial, decoding } = this.#prepared;
    const patience = { signal: this.#signal, onHeartbeat: this.#onHeartbeat };
    const written = await scoreGeneration(
      { session, tokenizer, parameters, decoding },
      toAnswer,
      isOwn ? initial : null,
      patience,
    );
    return { evaluation: { ...evaluation, metrics: { ...evaluation.metrics, ...written } }, ...predicted };
  }

  /**
   * Returns the model's decision rule, or fits one on at most `limit` validation rows. Null without such rows, and for a generative model.
   */
  async decisionOf({ parameters, decision }: Trained, limit = Infinity): Promise<Decision | null> {
    if (decision !== undefined) return decision;
    const { texts, labels, evaluator } = this.#prepared;
    if (labels.length === 0 || texts.validation.length === 0 || evaluator.judgeLinear) return null;
    const last = limit >= texts.validation.length ? this.#last : null;
    const { logits } =
      last !== null && isDeepStrictEqual(last.parameters, parameters)
        ? last
        : await this.#judgement({ parameters }, 'validation', limit, null);
    return evaluator.fitDecision(logits, evenlySpread(texts.validation, limit));
  }
}
