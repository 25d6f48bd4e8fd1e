// The part of a synchronous-training coordinator that runs secure aggregation between steps. It fits linear models before the first step
// (the linear stage), and after each round chooses between the fine-tuned adapter and the model kept so far. It always publishes a complete
// model.

import { expectDefined } from '../../base/expect.ts';
import type { NamedTensors } from '../../base/named-tensors.ts';
import { decisionSchema } from '../../protocol/results/decision.ts';
import { chooseAgain, chooseModel } from '../../training/linear/choose-model.ts';
import { fitLinearStage, type Baseline, type KeptModel } from '../../training/linear/fit-linear.ts';
import { packModel, unpackModel, historyAfter, type ModelHistory } from '../../training/linear/published-model.ts';
import type { Fit } from '../../training/linear/sums.ts';
import { CommonCoordinator, type MessageOf } from '../common-coordinator.ts';
import type { LinearPlan } from '../coordinator-options.ts';
import { linearStateSchema, type CoordinatorState, type LinearState, type Stepping } from '../coordinator-snapshot.ts';
import { awaitedIn, heardFrom, isOverdue, openedAt } from '../office-orders.ts';
import { sumTensor, wordsOf } from '../sum-tensor.ts';
import { hasOnlyFiniteValues } from '../tensor-checks.ts';
import { FitOverHospitals } from './fit-over-hospitals.ts';

export type SteppingState = CoordinatorState & { readonly stepping: Stepping };

/**
 * Wraps a fit so that it returns null instead of sending a non-finite value. Hospitals refuse such values, and one wrong total can cause
 * them.
 */
function* whileFinite<Result>(fit: Fit<Result>): Fit<Result | null> {
  let next = fit.next();
  for (; next.done !== true; next = fit.next(yield next.value))
    if (!hasOnlyFiniteValues(next.value.tensors)) return null;
  return next.value;
}

export abstract class LinearCoordinator extends CommonCoordinator<SteppingState> {
  readonly #sums = new FitOverHospitals();
  /** The hospitals that declined the current sum. */
  readonly #declined = new Set<string>();
  /** The callback to run after the current fit. The fit sets it once it has its result. */
  #then: (() => void) | null = null;

  /** The plan of the linear stage, or undefined if the study has none. */
  protected abstract get linearPlan(): (LinearPlan & { readonly waitMs: number | null }) | undefined;
  /** The newest values of the adapter. */
  protected abstract get values(): NamedTensors;
  /** Called when the linear stage has ended. `start` is the adapter to fine-tune, or null if the stage was abandoned. */
  protected abstract afterLinearStage(start: NamedTensors | null): void;
  /** Called when the current round's model has been chosen and stored in `adapter`. */
  protected abstract afterChoice(): void;

  protected get linear(): LinearState | undefined {
    return this.state.stepping.linear;
  }

  /** True while the coordinator waits for the hospitals' inputs to the linear stage or to model selection, rather than for gradients. */
  protected get isSumming(): boolean {
    return this.linear?.stage === 'fitting' || this.linear?.stage === 'choosing';
  }

  protected get completedSums(): number {
    return this.#sums.completed;
  }

  protected missingSums(): readonly string[] {
    return (this.linear?.members ?? []).filter((id) => !this.#sums.hasAnswered(id));
  }

  /** Registers a hospital's key for the sums. Returns false if the study has a linear stage and the hospital sent no key for it. */
  protected joinSums({ participant, linear }: MessageOf<'join'>): boolean {
    this.#declined.delete(participant);
    if (linear !== undefined) this.#sums.join(participant, linear);
    return linear !== undefined || this.linearPlan === undefined;
  }

  protected takeSum({ participant, sum }: MessageOf<'linear-answer'>, tensors: NamedTensors | null): void {
    this.state = heardFrom(this.state, participant);
    if (this.#sums.take(participant, sum, wordsOf(tensors?.get(sumTensor))) === 'declined')
      this.#declined.add(participant);
  }

  protected beginSums(stage: 'fitting' | 'choosing', members: readonly string[]): void {
    this.#change({ facts: null, ...this.linear, stage, members: [...members] });
    this.#sums.stop();
    this.#declined.clear();
    this.restartSumClock();
    this.advanceSums();
  }

  protected advanceSums(): void {
    const { members, stage } = expectDefined(this.linear, 'linear stage');
    const awaited = awaitedIn(this.state);
    const late = isOverdue(this.state, this.clock.now()) ? this.missingSums() : [];
    const lost = members.filter((id) => !awaited.includes(id) || late.includes(id) || this.#declined.has(id));
    if (lost.length > 0 && this.#continueWithout(lost)) return;
    if (!this.#sums.isRunning) this.#sums.start(members, stage === 'fitting' ? this.#fit() : this.#choose());
    const { round, rounds, planHash, quorum } = this.state;
    this.#sums.advance((hospitals, question, tensors) => {
      this.restartSumClock();
      this.outbox.send(hospitals, { kind: 'linear-question', round, rounds, planHash, quorum, ...question }, tensors);
    });
    const then = this.#then;
    this.#then = null;
    then?.();
  }

  /**
   * Continues without the lost hospitals, or abandons the linear stage. Returns false if it waits for them instead, because too few would
   * be left.
   */
  #continueWithout(lost: readonly string[]): boolean {
    const linear = expectDefined(this.linear, 'linear stage');
    const { quorum } = this.state;
    const rest = linear.members.filter((id) => !lost.includes(id));
    if (linear.stage === 'choosing') {
      // A hospital that joined after the selection began may complete the quorum.
      const others = awaitedIn(this.state).filter((id) => this.joined.has(id) && !lost.includes(id));
      const members = rest.length >= quorum ? rest : others;
      if (members.length >= quorum) this.beginSums('choosing', members);
      return members.length >= quorum;
    }
    if (rest.length < quorum && lost.every((id) => awaitedIn(this.state).includes(id) && !this.#declined.has(id)))
      return false;
    // Comparing a repeated fit with the first one would reveal the missing hospital's contribution, so the linear stage is abandoned
    // instead.
    this.#abandon(lost);
    return true;
  }

  #abandon(missing: readonly string[]): void {
    this.#sums.stop();
    this.#change({ ...expectDefined(this.linear, 'linear stage'), stage: 'abandoned' });
    this.outbox.tell({ kind: 'linear-stage-abandoned', round: this.state.round, missing });
    this.afterLinearStage(null);
  }

  *#fit(): Fit<void> {
    const plan = expectDefined(this.linearPlan, 'linear plan');
    const stage = yield* whileFinite(fitLinearStage(plan.task, this.values, plan.words));
    this.#then = () => {
      const history: ModelHistory = plan.revision === undefined ? {} : { fineTuning: 'not-reached' };
      if (stage && this.#keep(stage, stage.baseline, history)) this.afterLinearStage(stage.start);
      else this.#abandon([]);
    };
  }

  *#choose(): Fit<void> {
    const { task, initial } = expectDefined(this.linearPlan, 'linear plan');
    const published = unpackModel(this.adapter, task.labels.length);
    const before = { model: published, facts: expectDefined(this.linear?.facts, 'facts') };
    const [{ linear }, facts] = [published, this.linear?.stageFacts];
    const stage = linear && facts && { model: { ...linear, adapter: new Map([...initial, ...linear.adapter]) }, facts };
    const chosen = yield* whileFinite(
      stage ? chooseAgain(task, stage, before, this.values) : chooseModel(task, before, this.values),
    );
    this.#then = () => {
      const keep = (kept: KeptModel): boolean =>
        this.#keep(kept, published.baseline, historyAfter(published, kept.facts.isTuned, task.headTensors));
      if (!chosen || !keep(chosen)) keep(before);
      this.afterChoice();
    };
  }

  /**
   * Stores the model as the one to publish. Returns false and stores nothing if it is invalid, which a hospital's faulty input can cause.
   */
  #keep({ model, facts }: KeptModel, baseline: Baseline | null, history: ModelHistory): boolean {
    const linear = {
      ...expectDefined(this.linear, 'linear stage'),
      stage: 'fitted',
      facts,
      ...(!facts.isTuned && { stageFacts: facts }),
    } as const;
    const packed = packModel(model, baseline, history);
    const hasValidDecisions = [model, baseline].every(
      (one) => !one?.decision || decisionSchema.safeParse(one.decision).success,
    );
    const hasValidCounts = facts.counts.labels.every((rows) => rows <= facts.counts.rows);
    if (
      !hasValidDecisions ||
      !hasValidCounts ||
      !hasOnlyFiniteValues(packed) ||
      !linearStateSchema.safeParse(linear).success
    )
      return false;
    this.replaceAdapter(packed);
    this.#change(linear);
    return true;
  }

  /**
   * Restarts the deadline for the current request. Fitting the linear models reads all training rows and fails if any hospital drops out,
   * so its requests get the same time limit as the first training step.
   */
  protected restartSumClock(): void {
    const waitMs = this.linear?.stage === 'fitting' ? this.linearPlan?.waitMs : null;
    this.state = openedAt(this.state, this.clock.now(), waitMs);
  }

  #change(linear: LinearState): void {
    this.state = { ...this.state, stepping: { ...this.state.stepping, linear } };
  }
}
