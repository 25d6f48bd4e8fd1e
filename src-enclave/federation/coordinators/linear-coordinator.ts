// The part of a coordinator that runs secure aggregation outside training. It fits linear models before training begins (the linear stage),
// and after each round combines the fine-tuned adapter with them. Without that stage, it can choose the round to keep.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { decisionSchema } from '../../common/schemas/results/decision.ts';
import { maxLabelOffset } from '../../common/wire/federation-messages.ts';
import { chooseAgain, chooseModel, chooseUnvalidated } from '../../ml/training/linear/choose-model.ts';
import { fitLinearStage, type KeptModel, type LinearTask } from '../../ml/training/linear/fit-linear.ts';
import { mixOfCounts, priorOffsets } from '../../ml/training/linear/label-prior.ts';
import { packModel, unpackModel, historyAfter, type ModelHistory } from '../../ml/training/linear/published-model.ts';
import type { Fit } from '../../ml/training/linear/sums.ts';
import { planTuning, type TuningPlan, type TuningSettings } from '../../ml/training/linear/tuning-plan.ts';
import type { MessageOf } from './common-coordinator.ts';
import type { LinearPlan } from './coordinator-options.ts';
import { linearStateOf, linearStateSchema, type CoordinatorState, type LinearState } from './coordinator-snapshot.ts';
import { awaitedIn, heardFrom, isOverdue, openedAt } from './office-orders.ts';
import { sumTensor, fixedPointOf } from '../shared/sum-tensor.ts';
import { hasOnlyFiniteValues, copyOf } from '../shared/tensor-checks.ts';
import { TimedCoordinator } from './timed-coordinator.ts';
import { FitOverHospitals } from './fit-over-hospitals.ts';
import { recordAbandoned, recordOnlyLinear, recordSums } from './record-stages.ts';
import type { Baseline } from '../../ml/training/linear/fit-baseline.ts';
import { chooseRound } from '../../ml/training/federated/choose-round.ts';

type SumRules = {
  /** How long a sum of the linear stage waits. If null, it waits as long as a round or step. */
  readonly waitMs: number | null;
  /** Set for training in rounds, where hospitals need not be online together or take part in the sums. */
  readonly allowsTurns?: true;
};

/** The hospitals are taken to be online in turns once this many sums in a row have waited for one of them to reconnect. */
const sumsToSeeTurns = 3;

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

export abstract class LinearCoordinator<State extends CoordinatorState> extends TimedCoordinator<State> {
  readonly #sums = new FitOverHospitals();
  /** The hospitals that declined the current sum. */
  readonly #declined = new Set<string>();
  /** The hospitals that joined without a key for the sums, as they do if they use differential privacy of their own. */
  readonly #abstaining = new Set<string>();
  /** The callback to run after the current fit. The fit sets it once it has its result. */
  #then: (() => void) | null = null;

  /** The plan of the linear stage, or undefined if the study has none. */
  protected abstract readonly linearPlan: LinearPlan | undefined;
  protected abstract readonly sumRules: SumRules;
  protected abstract readonly tuningSettings: TuningSettings;
  protected abstract storeLinear(linear: LinearState): void;
  /** The newest values of the adapter. */
  protected abstract get values(): NamedTensors;
  /** Called when the linear stage has ended. `start` is the adapter to fine-tune, or null if the stage was abandoned. */
  protected abstract afterLinearStage(start: NamedTensors | null): void;
  /** Called when the current round's model has been chosen and stored in `adapter`. */
  protected abstract afterChoice(): void;

  protected get linear(): LinearState | undefined {
    return linearStateOf(this.state);
  }

  /** True while the coordinator waits for the hospitals' inputs to the linear stage or to model selection, rather than for gradients. */
  protected get isSumming(): boolean {
    return this.linear?.stage === 'fitting' || this.linear?.stage === 'choosing';
  }

  /** True if a round ends with `beginChoice`. */
  protected get choosesModel(): boolean {
    return this.state.hasValidationSums ?? Boolean(this.linear?.facts);
  }

  protected get completedSums(): number {
    return this.#sums.completed;
  }

  protected missingSums(): readonly string[] {
    return (this.linear?.members ?? []).filter((id) => !this.#sums.hasAnswered(id));
  }

  /** Registers a hospital's key for the sums. Returns false if the study has such sums and the hospital sent no key for them. */
  protected joinSums({ participant, linear }: MessageOf<'join'>): boolean {
    this.#declined.delete(participant);
    this.#abstaining.delete(participant);
    if (linear !== undefined) this.#sums.join(participant, linear);
    else if (this.sumRules.allowsTurns) this.#abstaining.add(participant);
    return linear !== undefined || (this.linearPlan === undefined && !this.state.hasValidationSums);
  }

  protected takeSum({ participant, sum }: MessageOf<'linear-answer'>, tensors: NamedTensors | null): void {
    this.state = heardFrom(this.state, participant);
    if (this.#sums.take(participant, sum, fixedPointOf(tensors?.get(sumTensor))) === 'declined')
      this.#declined.add(participant);
  }

  protected get tuningPlan(): TuningPlan {
    return planTuning(this.tuningSettings, this.linear?.facts ?? null);
  }

  /** How the hospitals fine-tune after the linear stage. It is empty if there was none. */
  protected get tuningRules(): Pick<MessageOf<'step'>, 'readsKeyPassages' | 'labelOffsets'> {
    const [facts, plan] = [this.linear?.facts, this.linearPlan];
    if (!facts || !plan) return {};
    const { prior } = mixOfCounts(facts.counts.labels, facts.counts.rows, plan.task.isMultiLabel);
    const clamped = (offset: number): number => Math.max(-maxLabelOffset, Math.min(maxLabelOffset, offset));
    return {
      ...(this.tuningPlan.readsKeyPassages && { readsKeyPassages: true }),
      labelOffsets: Array.from(priorOffsets(prior, 'plain'), clamped),
    };
  }

  protected publishFirstModel(): void {
    const { fittedWith, facts } = expectDefined(this.linear, 'linear stage');
    const { counts, loss } = expectDefined(facts, 'facts');
    this.state = recordOnlyLinear(this.state);
    const hospitals = expectDefined(fittedWith, 'hospitals').length;
    this.endRound(this.adapter, { hospitals, examples: counts.rows, loss, receipts: [] }, {});
  }

  protected beginFit(present: readonly string[]): void {
    const members = present.filter((id) => !this.#abstaining.has(id));
    // If too few take part, the stage begins with all, and is abandoned at once because of those that abstain.
    this.#beginSums('fitting', members.length >= this.state.quorum ? members : present);
  }

  /**
   * Starts to choose the round's model. The validation sets are not consulted if too few hospitals can contribute theirs, or before the last
   * round if the hospitals take turns.
   */
  protected beginChoice(present: readonly string[]): void {
    const { round, rounds, quorum } = this.state;
    const members = present.filter((id) => !this.#abstaining.has(id));
    const isSkipped = members.length < quorum || (this.linear?.takesTurns && round < rounds);
    this.#beginSums('choosing', this.sumRules.allowsTurns && isSkipped ? [] : members);
  }

  #beginSums(stage: 'fitting' | 'choosing', members: readonly string[]): void {
    this.storeLinear({
      facts: null,
      ...this.linear,
      stage,
      members: [...members],
      ...(stage === 'fitting' && { fittedWith: [...members] }),
    });
    this.#sums.stop();
    this.#declined.clear();
    this.restartSumClock();
    this.advanceSums();
  }

  protected advanceSums(): void {
    const linear = expectDefined(this.linear, 'linear stage');
    const { members, stage } = linear;
    if (
      this.linearPlan &&
      this.sumRules.allowsTurns &&
      !linear.takesTurns &&
      this.#sums.interruptedSums >= sumsToSeeTurns
    ) {
      this.storeLinear({ ...linear, takesTurns: true });
      if (stage === 'choosing') return this.beginChoice(members);
    }
    const awaited = awaitedIn(this.state);
    const late = isOverdue(this.state, this.clock.now()) ? this.missingSums() : [];
    const lost = members.filter((id) => !awaited.includes(id) || late.includes(id) || this.#refuses(id));
    if (
      lost.length > 0 &&
      this.#continueWithout(
        lost,
        late.filter((id) => awaited.includes(id)),
      )
    )
      return;
    if (!this.#sums.isRunning) this.#sums.start(members, stage === 'fitting' ? this.#fit() : this.#choose());
    const { round, rounds, planHash, quorum } = this.state;
    this.#sums.advance((hospitals, question, tensors, isNew) => {
      if (isNew) this.restartSumClock();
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
  #continueWithout(lost: readonly string[], late: readonly string[]): boolean {
    const linear = expectDefined(this.linear, 'linear stage');
    const { quorum } = this.state;
    const rest = linear.members.filter((id) => !lost.includes(id));
    if (linear.stage === 'choosing') {
      // A hospital that joined after the selection began may complete the quorum.
      const others = awaitedIn(this.state).filter((id) => this.joined.has(id) && !lost.includes(id));
      const members = rest.length >= quorum ? rest : others;
      const canChoose = members.length >= quorum || this.sumRules.allowsTurns === true;
      if (!canChoose) return false;
      this.noteMissed(late);
      this.beginChoice(members);
      return true;
    }
    if (rest.length < quorum && lost.every((id) => awaitedIn(this.state).includes(id) && !this.#refuses(id)))
      return false;
    this.noteMissed(late);
    // Comparing a repeated fit with the first one would reveal the missing hospital's contribution, so the linear stage is abandoned
    // instead.
    this.#abandon(lost);
    return true;
  }

  #refuses(hospital: string): boolean {
    return this.#declined.has(hospital) || this.#abstaining.has(hospital);
  }

  get #task(): LinearTask {
    return {
      ...expectDefined(this.linearPlan, 'linear plan').task,
      hasFewSums: () => this.linear?.takesTurns === true,
    };
  }

  #abandon(missing: readonly string[]): void {
    this.#sums.stop();
    this.storeLinear({ ...expectDefined(this.linear, 'linear stage'), stage: 'abandoned' });
    this.state = recordAbandoned(this.state, missing);
    this.outbox.tell({ kind: 'linear-stage-abandoned', round: this.state.round, missing });
    this.afterLinearStage(null);
  }

  *#fit(): Fit<void> {
    const plan = expectDefined(this.linearPlan, 'linear plan');
    const stage = yield* whileFinite(fitLinearStage(this.#task, this.values, plan.words));
    this.#then = () => {
      if (stage && this.#keep(stage, stage.baseline, { fineTuning: 'not-reached' })) this.afterLinearStage(stage.start);
      else this.#abandon([]);
    };
  }

  *#chooseRound(): Fit<void> {
    const linear = expectDefined(this.linear, 'state of the sums');
    const { round, rounds } = this.state;
    const trained = { round, rounds, tuned: copyOf(this.values), published: this.adapter };
    const { model, keptScore } = yield* chooseRound(trained, linear.members, linear.keptScore);
    this.#then = () => {
      this.state = recordSums(this.state, 'selection', linear.members, this.completedSums);
      this.replaceAdapter(model);
      this.storeLinear({ ...linear, stage: 'fitted', keptScore });
      this.afterChoice();
    };
  }

  *#choose(): Fit<void> {
    if (this.state.hasValidationSums) return yield* this.#chooseRound();
    const task = this.#task;
    const { initial } = expectDefined(this.linearPlan, 'linear plan');
    const published = unpackModel(this.adapter, task.labels.length);
    const before = { model: published, facts: expectDefined(this.linear?.facts, 'facts') };
    const [{ linear }, facts] = [published, this.linear?.stageFacts];
    const stage = linear && facts && { model: { ...linear, adapter: new Map([...initial, ...linear.adapter]) }, facts };
    const chosen = yield* whileFinite(
      this.linear?.members.length === 0
        ? chooseUnvalidated(task, stage ?? before, this.values)
        : stage && this.tuningPlan.keepsBest
          ? chooseAgain(task, stage, before, this.values)
          : chooseModel(task, stage ?? before, this.values),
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
    const stage = this.linear?.stage === 'fitting' ? 'linear' : 'selection';
    this.state = recordSums(this.state, stage, linear.members, this.completedSums);
    this.replaceAdapter(packed);
    this.storeLinear(linear);
    return true;
  }

  /**
   * Restarts the deadline for the current request. Fitting the linear models reads all training rows and fails if any hospital drops out,
   * so its requests get the same time limit as the first training step.
   */
  protected restartSumClock(): void {
    const waitMs = this.linear?.stage === 'fitting' ? this.sumRules.waitMs : null;
    // Model selection reads the whole validation set, so the time of a step says nothing about it.
    this.adaptLimit(this.sumRules.waitMs ?? 0);
    this.state = openedAt(this.state, this.clock.now(), waitMs);
  }
}
