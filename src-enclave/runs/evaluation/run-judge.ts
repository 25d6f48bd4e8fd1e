// How the models of a run are measured: on validation rows as they are, on test rows with what was fitted on held-out rows.

import { isDeepStrictEqual } from 'node:util';
import { briefly } from '../../protocol/results/case-figures.ts';
import { withBaseline } from '../../training/evaluation/baseline.ts';
import {
  evenlySpread,
  judgeModel,
  type Evaluation,
  type Judgement,
  type Said,
} from '../../training/evaluation/evaluation.ts';
import type { Learned } from '../../training/head-first/head-first.ts';
import { evaluationBatch } from './evaluated-rows.ts';
import { scoreWriting } from './written-answers.ts';
import type { PreparedRun } from '../prepare-run.ts';
import type { Decision } from '../../protocol/results/decision.ts';

export type Split = 'validation' | 'test';

/** With the label that each row was given. */
export type Judged = { readonly evaluation: Evaluation; readonly said: readonly Said[] };

/** What a training ends with. Only a head that was fitted first brings more than parameters. */
export type Trained = Pick<Learned, 'parameters'> & Partial<Learned>;

export class RunJudge {
  readonly #prepared: PreparedRun;
  readonly #signal: AbortSignal;
  readonly #onSign: (() => void) | undefined;
  /** The last model that all validation rows were put to: it is mostly the one that is kept. */
  #last: { readonly parameters: Float32Array; readonly logits: Judgement['logits'] } | null = null;

  constructor(prepared: PreparedRun, signal: AbortSignal, onSign: (() => void) | undefined) {
    this.#prepared = prepared;
    this.#signal = signal;
    this.#onSign = onSign;
  }

  async #judgement(
    { parameters, logits }: Trained,
    split: Split,
    limit: number,
    decision: Decision | null,
  ): Promise<Judgement> {
    const { session, texts, labels, evaluator } = this.#prepared;
    const chosen = evenlySpread(texts[split], limit);
    if (logits !== undefined) return evaluator.judge(await logits(chosen), chosen, decision);
    const judging = [evaluationBatch, this.#signal, this.#onSign, decision] as const;
    const judgement = await judgeModel(session, chosen, evaluator, parameters, ...judging);
    if (chosen === texts.validation && labels.length > 0)
      this.#last = { parameters: parameters.slice(), logits: judgement.logits };
    return judgement;
  }

  /** On a split, or on at most `limit` of its rows, evenly spread. */
  async judge(trained: Trained, split: Split, limit: number, decision: Decision | null): Promise<Judged> {
    const { metrics, confusion, said } = await this.#judgement(trained, split, limit, decision);
    return { evaluation: { metrics: briefly(metrics), confusion }, said };
  }

  /** On all test rows, with curves. The baseline is fitted without noise, so a run with differential privacy has none. */
  async test(trained: Trained, decision: Decision | null): Promise<Judged> {
    const { texts, evaluator, plan } = this.#prepared;
    const judgement = await this.#judgement(trained, 'test', Infinity, decision);
    const { confusion, said } = judgement;
    if (plan.privacy !== undefined) return { evaluation: { metrics: judgement.metrics, confusion }, said };
    const patience = { signal: this.#signal, onSign: this.#onSign };
    const metrics = await withBaseline(judgement, { ...texts, evaluator, baseline: trained.baseline }, patience);
    return { evaluation: { metrics, confusion }, said };
  }

  /** With what a model that writes answers to test rows; `isOwn`: beside what it did before training. */
  async withAnswers({ evaluation, said }: Judged, { parameters }: Trained, isOwn: boolean): Promise<Judged> {
    const { session, tokenizer, toAnswer, initial } = this.#prepared;
    const patience = { signal: this.#signal, onSign: this.#onSign };
    const written = await scoreWriting({ session, tokenizer, parameters }, toAnswer, isOwn ? initial : null, patience);
    return { evaluation: { ...evaluation, metrics: { ...evaluation.metrics, ...written } }, said };
  }

  /** Its own, else fitted on the validation rows, or on at most `limit` of them. Null without any, and for a model that writes. */
  async decisionOf({ parameters, decision }: Trained, limit = Infinity): Promise<Decision | null> {
    if (decision !== undefined) return decision;
    const { texts, labels, evaluator } = this.#prepared;
    if (labels.length === 0 || texts.validation.length === 0) return null;
    const last = limit >= texts.validation.length ? this.#last : null;
    const { logits } =
      last !== null && isDeepStrictEqual(last.parameters, parameters)
        ? last
        : await this.#judgement({ parameters }, 'validation', limit, null);
    return evaluator.fitDecision(logits, evenlySpread(texts.validation, limit));
  }
}
