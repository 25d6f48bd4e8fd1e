// The base class of the coordinators of synchronous training (FedSGD), with or without secure aggregation. It handles the optimiser,
// head-only steps, restarts after a collapse and the length of rounds. A hospital's response depends only on the request, so a step that is
// lost in a crash can be repeated with a bit-identical result.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import { withLoss } from '../../ml/training/divergence.ts';
import { adapterIn } from '../../ml/training/linear/published-model.ts';
import type { MessageOf } from './common-coordinator.ts';
import { LinearCoordinator } from './linear-coordinator.ts';
import type { FedSgdCoordinatorOptions, SteppingPlan } from './coordinator-options.ts';
import {
  damagedSnapshot,
  remainingOf,
  type CompletedRound,
  type CoordinatorSnapshot,
  type CoordinatorState,
  type LinearState,
  type SavedCoordinator,
  type Stepping,
} from './coordinator-snapshot.ts';
import { describeLinearSums, describeSteps, isoTime, type StatusTerms } from './coordinator-status.ts';
import { isHeadStep, labelWeightsOf, rateOfHeadStep, withPenalty } from './head-steps.ts';
import { initialState } from './initial-state.ts';
import { awaitedIn, deadlineOf, isOverdue, openedAt } from './office-orders.ts';
import {
  restartedStepping,
  labelsOf,
  hasCollapsed,
  membersOf,
  initialStepping,
  rateOfStep,
  rowsOf,
  stepsAround,
  stepsOfNext,
  tuningRounds,
  withStep,
} from './adaptive-schedule.ts';
import { StepOptimiser } from './step-optimiser.ts';
import { copyOf } from '../shared/tensor-checks.ts';
import type { TuningSettings } from '../../ml/training/linear/tuning-plan.ts';

export type RoundTotals = Pick<CompletedRound, 'hospitals' | 'examples' | 'loss'>;

export abstract class FedSgdBase extends LinearCoordinator<CoordinatorState & { readonly stepping: Stepping }> {
  protected readonly linearPlan;
  protected readonly sumRules;
  protected readonly plan: SteppingPlan;
  protected readonly tuningSettings: TuningSettings;
  readonly #optimiser: StepOptimiser;

  constructor(options: FedSgdCoordinatorOptions) {
    super(options, { ...initialState(options), stepping: initialStepping });
    this.plan = options.stepping;
    this.linearPlan = this.plan.linear;
    this.sumRules = { waitMs: this.plan.startMs ?? null };
    const { linear, restarts, divergence, isLengthOpen } = this.plan;
    this.tuningSettings = {
      ...linear,
      mode: 'synchronous',
      restarts,
      divergence,
      hasFixedEpochs: !isLengthOpen,
    };
    this.#optimiser = new StepOptimiser(adapterIn(options.initialAdapter), options.stepping.rateOf);
  }

  /** Resumes from a snapshot. Participants must join again. @throws Failure run-invalid if the snapshot is damaged. */
  static restore<Coordinator extends FedSgdBase>(
    this: new (options: FedSgdCoordinatorOptions) => Coordinator,
    { state, adapter, memory }: SavedCoordinator,
    options: Pick<FedSgdCoordinatorOptions, 'clock' | 'stepping' | 'aggregation'>,
  ): Coordinator {
    const { stepping } = state;
    if (stepping === undefined || memory === undefined || adapterHash(adapter) !== state.adapterHash)
      throw damagedSnapshot();
    const coordinator = new this({ ...state, ...options, initialAdapter: adapter });
    // Restart the clock, so that every hospital has the full time to reconnect.
    coordinator.resumeFrom({ ...state, stepping, waitingSinceMs: options.clock.now() });
    if (coordinator.isSumming) coordinator.restartSumClock();
    coordinator.#optimiser.remember(memory, stepping.taken);
    return coordinator;
  }

  /** The snapshot omits responses to the current step. They are requested again after a restore. */
  override snapshot(): CoordinatorSnapshot {
    return { ...super.snapshot(), memory: copyOf(this.memory) };
  }

  get memory(): NamedTensors {
    return this.#optimiser.memory;
  }

  /** The latest parameter values. They share memory with the optimiser. */
  protected get values(): NamedTensors {
    return this.#optimiser.values;
  }

  status(terms: StatusTerms = {}): string {
    const nowMs = this.clock.now();
    if (this.isSumming) return describeLinearSums(this.state, this.completedSums, this.awaited(), nowMs, terms);
    return describeSteps(this.state, (id) => this.hasAnswered(id), nowMs, terms);
  }

  protected storeLinear(linear: LinearState): void {
    this.change({ linear });
  }

  /** Starts training. It is called once enough hospitals have joined for the first step. */
  protected abstract begin(): void;
  /** Completes the current step if it is not waiting for any hospital. */
  protected abstract endStep(): void;
  protected abstract openStep(step: number): void;
  /** Reports each hospital's participation in the round, resets the counters and returns the round's totals. */
  protected abstract closeRound(): RoundTotals;
  /** Reports that these hospitals took part in a round that only fitted the linear models and had no gradient steps. */
  protected abstract countSums(members: readonly string[], loss: number): void;
  /** Returns true if the participant has responded to the current step. */
  protected abstract hasAnswered(participant: string): boolean;

  protected advance(): void {
    const { round, rounds, isStarted, quorum, steering } = this.state;
    if (!isStarted || steering.isPaused || round > rounds || remainingOf(this.state).length < quorum) return;
    if (this.isSumming) return this.advanceSums();
    if (!this.#isGathering) return this.endStep();
    if (this.present().size < quorum || (this.missing().length > 0 && !this.isOverdue)) return;
    if (this.plan.linear && !this.linear) this.beginFit([...this.present()]);
    else this.begin();
  }

  protected afterLinearStage(start: NamedTensors | null): void {
    const { members, facts } = expectDefined(this.linear, 'linear stage');
    if (start === null || facts === null) {
      // No training steps can replace the linear extractor, so such a study ends without a model.
      if (this.plan.linear?.task.form === undefined) return this.begin();
      return void this.endRound(this.adapter, { hospitals: members.length, examples: 0, loss: 0, receipts: [] }, {});
    }
    this.#optimiser.reset(start);
    if (this.state.rounds > 1 || this.plan.linear?.isFinal) {
      this.countSums(members, facts.loss);
      const outcome = { hospitals: members.length, examples: facts.counts.rows, loss: facts.loss, receipts: [] };
      if (!this.endRound(this.adapter, outcome, {})) return;
      this.openRound();
    }
    this.begin();
  }

  protected afterChoice(): void {
    this.#endSteps(this.adapter);
  }

  protected override publishFirstModel(): void {
    const { fittedWith, facts } = this.linear ?? {};
    if (!facts) return this.#endSteps(this.#optimiser.copy());
    this.countSums(expectDefined(fittedWith, 'hospitals'), facts.loss);
    super.publishFirstModel();
  }

  /**
   * Starts a step's deadline, and returns the hospitals that can be asked. No measured time applies to the first step of fine-tuning, or to
   * that of a later round, before which the hospitals evaluate the previous round's model.
   */
  protected startStepClock(step: number): readonly string[] {
    const { round, stepping } = this.state;
    const isFirst = round === 1 && step === stepping.headSteps + 1;
    if (isFirst) this.forgetTimes();
    this.adaptLimit(isFirst || step === 1 ? this.plan.startMs : 0);
    this.state = openedAt(this.state, this.clock.now());
    return this.punctual([...this.present()]);
  }

  get #isGathering(): boolean {
    const { steps, asked } = this.state.stepping;
    return steps === 0 && asked.length === 0;
  }

  protected get isOverdue(): boolean {
    return isOverdue(this.state, this.clock.now());
  }

  protected missing(): readonly string[] {
    if (this.isSumming) return this.missingSums();
    const present = this.present();
    if (this.#isGathering) return awaitedIn(this.state).filter((id) => !present.has(id));
    return this.state.stepping.asked.filter((id) => present.has(id) && !this.hasAnswered(id));
  }

  /** Returns the hospitals that are available for a step, sorted by id. */
  protected present(): ReadonlySet<string> {
    const awaited = awaitedIn(this.state);
    return new Set(
      membersOf(this.state.stepping).flatMap(({ participant, isAway }) =>
        isAway || !awaited.includes(participant) ? [] : [participant],
      ),
    );
  }

  /** True if enough hospitals are present without the late ones. A hospital that has been silent since a sum cannot replace them. */
  protected hasQuorumWithout(late: readonly string[]): boolean {
    const { timings = [], quorum } = this.state;
    const silent =
      late.length === 0 ? [] : timings.flatMap(({ participant, isSilent }) => (isSilent ? participant : []));
    const gone = new Set([...late, ...silent]);
    return [...this.present()].filter((id) => !gone.has(id)).length >= quorum;
  }

  /** Plans the batch size and the number of steps. Call it once the row counts are known. */
  protected planLength(): void {
    const { stepping } = this.state;
    const { rounds } = tuningRounds(stepping, this.state);
    const afterLinear = this.linear?.facts ? { ...this.tuningPlan, rounds } : undefined;
    const length = this.plan.lengthFor(rowsOf(stepping), afterLinear);
    const head = afterLinear ? undefined : this.plan.head;
    const headSteps = head && (head.isUnweighed || labelsOf(stepping).length > 0) ? head.steps : 0;
    this.change({
      ...length,
      planned: length.steps,
      steps: headSteps + length.steps,
      headSteps,
      begunAfter: headSteps,
    });
  }

  /** Takes one optimiser step with the mean gradient of the current step. */
  protected learn(mean: NamedTensors, loss: number): void {
    const { round, rounds, stepping } = this.state;
    const { step, steps } = stepping;
    const isOfHead = isHeadStep(stepping, round);
    const gradientNorm = isOfHead
      ? this.#learnHead(mean)
      : this.#optimiser.take(mean, this.#rate(), this.plan, (name) => this.#rateOf(name));
    this.outbox.tell({ kind: 'step-completed', round, rounds, step, steps, loss, gradientNorm });
    if (isOfHead) return;
    this.change(withStep(stepping, loss, gradientNorm));
    this.#restartIfCollapsed();
    this.#returnIfDiverged(loss);
  }

  /**
   * Takes a head-only step and returns the gradient's norm. After the last such step, the optimiser is reset and starts from the fitted
   * head.
   */
  #learnHead(mean: NamedTensors): number {
    const { stepping } = this.state;
    const { step, headSteps } = stepping;
    const head = expectDefined(this.plan.head, 'plan for the head-only steps');
    const gradient = withPenalty(mean, this.values, head, rowsOf(stepping));
    const rateOf = (name: string): number => (head.tensors.includes(name) ? head.rate : 0);
    const gradientNorm = this.#optimiser.take(gradient, this.#rate(), {}, rateOf);
    if (step === headSteps) this.#optimiser.reset(this.#optimiser.copy());
    this.change({ taken: step === headSteps ? 0 : step });
    return gradientNorm;
  }

  /**
   * Restarts with lower learning rates if training has collapsed. This happens only in the first round of fine-tuning, because a restart
   * after that would discard results that have already been published.
   */
  #restartIfCollapsed(): void {
    const { round, stepping } = this.state;
    const { maxRestarts } = this.tuningPlan;
    if (tuningRounds(stepping, this.state).round > 1 || stepping.restarts >= maxRestarts || !hasCollapsed(stepping))
      return;
    this.#optimiser.reset(this.adapter);
    this.change(restartedStepping(stepping));
    this.outbox.tell({ kind: 'begun-again', round, steps: stepping.step });
  }

  /**
   * Returns to an earlier model, and lowers the learning rates, if training has diverged. No step is repeated, so the hospitals
   * send no more than the terms say.
   */
  #returnIfDiverged(loss: number): void {
    const { round, stepping } = this.state;
    const { divergence, maxRestarts } = this.tuningPlan;
    if (!divergence || stepping.restarts >= maxRestarts) return;
    const trend = withLoss(stepping.trend, loss, divergence);
    if (typeof trend !== 'string') return this.change({ trend });
    const steps = stepping.before + stepping.step;
    this.#optimiser.reset(trend === 'plateau' ? expectDefined(this.plan.initial, 'initial adapter') : this.adapter);
    this.change({ trend: undefined, restarts: stepping.restarts + 1, taken: 0, begunAfter: steps });
    this.outbox.tell({ kind: 'begun-again', round, steps });
  }

  protected nextStep(): void {
    const { step, steps } = this.state.stepping;
    if (step < steps) return this.openStep(step + 1);
    if (!this.choosesModel) return this.#endSteps(this.#optimiser.copy());
    this.change({ asked: [] });
    this.beginChoice(this.punctual([...this.present()]));
  }

  #endSteps(result: NamedTensors): void {
    const outcome = { ...this.closeRound(), receipts: [] };
    const { round, rounds, stepping } = this.state;
    const next = { round: round + 1, rounds, isOpen: this.tuningPlan.adaptsLength };
    const begun = { step: 1, steps: stepsOfNext(stepping, next), before: stepping.before + stepping.steps, asked: [] };
    if (!this.endRound(result, outcome, { stepping: { ...stepping, ...begun } })) return;
    this.openRound();
    this.openStep(1);
  }

  protected override openRound(): void {
    const { round, rounds, stepping } = this.state;
    const waitMs = stepping.steps === 0 ? (this.plan.startMs ?? null) : null;
    this.state = openedAt(this.state, this.clock.now(), waitMs);
    // Deadlines apply to single steps, so the round has none.
    this.outbox.tell({ kind: 'round-started', round, rounds, deadline: null });
  }

  /** Returns the request for the current step, without the fields that select the rows. */
  protected question(): Omit<MessageOf<'step'>, 'part' | 'batch'> {
    const { round, rounds, planHash, quorum, stepping } = this.state;
    const { step, steps, begunAfter, restarts, headSteps } = stepping;
    const deadlineMs = deadlineOf(this.state);
    return {
      kind: 'step',
      round,
      rounds,
      step,
      steps: Math.max(1, steps),
      ...stepsAround(stepping, { round, rounds }),
      planHash,
      rate: steps === 0 ? 0 : this.#rate(),
      quorum,
      deadline: deadlineMs === null ? null : isoTime(deadlineMs),
      ...(restarts > 0 && { begunAfter }),
      ...(headSteps > 0 && { labelWeights: labelWeightsOf(labelsOf(stepping)) }),
      ...(isHeadStep(stepping, round) && { isHeadOnly: true as const }),
      ...(this.plan.isCompressed && { isQuantised: true as const }),
      ...this.tuningRules,
    };
  }

  #rateOf(tensor: string): number {
    const { linear, rateOf } = this.plan;
    return rateOf(tensor) / (linear?.task.headTensors.includes(tensor) ? 1 : this.tuningPlan.rateDivisor);
  }

  /** Returns the factor by which the learning rates are multiplied in the current step. */
  #rate(): number {
    const { round, stepping } = this.state;
    if (isHeadStep(stepping, round)) return rateOfHeadStep(stepping);
    return rateOfStep(stepping, { ...tuningRounds(stepping, this.state), warmupFraction: this.plan.warmupFraction });
  }

  protected change(change: Partial<Stepping>): void {
    this.state = { ...this.state, stepping: { ...this.state.stepping, ...change } };
  }
}
