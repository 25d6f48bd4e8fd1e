// The coordinator of hospitals that train together step by step, as a state machine like the one of rounds (coordinator.ts): frames
// and time go in, frames and events come out. Each step asks some hospitals for a gradient at the newest values, and one optimiser
// takes their mean. What a hospital answers follows from the question alone, so a step that was lost with a process is asked again
// and ends with the same bits: only what is told of a whole round must be durable before.

import { assertNever, expectDefined } from '../base/expect.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { mostHeadRows } from '../protocol/study/study.ts';
import { adapterHash } from './adapter-hash.ts';
import { combineStep, standoutsOf, type Gradient } from './combine-step.ts';
import type { StepCoordinatorOptions, SteppingPlan } from './coordinator-options.ts';
import { CommonCoordinator, type MessageOf } from './common-coordinator.ts';
import {
  damagedSnapshot,
  remainingOf,
  type CoordinatorSnapshot,
  type CoordinatorState,
  type Stepping,
} from './coordinator-snapshot.ts';
import { describeSteps, isoTime } from './coordinator-status.ts';
import { combineHeadStep, isHeadStep, labelWeightsOf, rateOfHeadStep, withPenalty } from './head-steps.ts';
import { initialState } from './initial-state.ts';
import { readSent } from './read-sent.ts';
import { beginShares, nextTurn, withRows } from './shares.ts';
import { describeStandouts } from './outliers.ts';
import { awaitedIn, deadlineOf, heardFrom, isOverdue, openedAt } from './steering.ts';
import { StepOptimiser } from './step-optimiser.ts';
import {
  begunAgain,
  labelsOf,
  learnsNothing,
  notBegun,
  rateOfStep,
  stepsAround,
  stepsOfNext,
  withStep,
} from './step-course.ts';
import { copyOf, hasOnlyFiniteValues, hasShapes, inOrderOf, shapesOf, type ExpectedShapes } from './tensor-checks.ts';

type State = CoordinatorState & { readonly stepping: Stepping };

export class StepCoordinator extends CommonCoordinator<State> {
  readonly #plan: SteppingPlan;
  readonly #shapes: ExpectedShapes;
  readonly #optimiser: StepOptimiser;
  readonly #gradients = new Map<string, Gradient>();

  constructor(options: StepCoordinatorOptions) {
    super(options, { ...initialState(options), stepping: notBegun });
    this.#plan = options.stepping;
    this.#shapes = shapesOf(options.initialAdapter);
    this.#optimiser = new StepOptimiser(options.initialAdapter, options.stepping.rateOf);
  }

  /** Goes on from a snapshot; participants join again. @throws Failure run-invalid for a damaged one. */
  static restore(
    { state, adapter, memory }: Pick<CoordinatorSnapshot, 'state' | 'adapter' | 'memory'>,
    options: Pick<StepCoordinatorOptions, 'clock' | 'stepping' | 'combining'>,
  ): StepCoordinator {
    const { stepping } = state;
    if (stepping === undefined || memory === undefined || adapterHash(adapter) !== state.adapterHash)
      throw damagedSnapshot();
    const coordinator = new StepCoordinator({ ...state, ...options, initialAdapter: adapter });
    // Everybody has the whole time to come back.
    coordinator.goOnFrom({ ...state, stepping, waitingSinceMs: options.clock.now() });
    coordinator.#optimiser.remember(memory, stepping.taken);
    return coordinator;
  }

  protected goOn(): void {
    const { round, rounds, isStarted, stepping, quorum, steering } = this.state;
    if (isStarted && !steering.isPaused && round <= rounds && remainingOf(this.state).length >= quorum) {
      if (stepping.steps === 0) this.#begin();
      else this.#endStep();
    }
  }

  status(): string {
    const sentence = describeSteps(this.state, new Set(this.#gradients.keys()), this.clock.now());
    return `${sentence}${describeStandouts(this.state)}`;
  }

  protected missing(): readonly string[] {
    const { stepping } = this.state;
    const joined = new Set(stepping.shares.map(({ participant }) => participant));
    if (stepping.steps === 0) return awaitedIn(this.state).filter((id) => !joined.has(id));
    const present = this.#present();
    return stepping.asked.filter((id) => present.has(id) && !this.#gradients.has(id));
  }

  /** Gradients of the open step are asked for again. */
  override snapshot(): CoordinatorSnapshot {
    return { ...super.snapshot(), memory: copyOf(this.memory) };
  }

  get memory(): NamedTensors {
    return this.#optimiser.memory;
  }

  protected handle(participant: string, frame: Uint8Array): void {
    const sent = readSent(participant, frame, ['join', 'gradient', 'leave'], this.state, this.outbox);
    if (sent === null) return;
    const { message, tensors } = sent;
    switch (message.kind) {
      case 'leave':
        return this.#leave(participant);
      case 'join':
        return this.#join(message);
      case 'gradient':
        return this.#take(message, expectDefined(tensors, 'tensors'));
      default:
        return assertNever(message);
    }
  }

  #join({ participant, rows, labels }: MessageOf<'join'>): void {
    if (rows === undefined) return this.refuse(participant, 'malformed');
    this.joined.add(participant);
    this.#setAway([participant], false);
    if (!this.welcome(participant)) return;
    const { stepping } = this.state;
    this.#change({
      shares: withRows(
        stepping.shares,
        { participant, rows: Math.min(rows, this.combining?.mostRows ?? rows), labels },
        { ...this.#plan, ...stepping },
      ),
    });
    if (stepping.asked.includes(participant) && !this.#gradients.has(participant)) this.#ask(participant);
  }

  #leave(participant: string): void {
    const { left, stepping } = this.state;
    if (!left.includes(participant)) {
      this.#gradients.delete(participant);
      this.#change({ asked: stepping.asked.filter((id) => id !== participant) });
    }
    this.state = this.outbox.takeOut(participant, this.state, this.joined);
  }

  #take({ participant, round, step, examples, loss }: MessageOf<'gradient'>, tensors: NamedTensors): void {
    const { stepping, round: openRound } = this.state;
    const ahead = round === openRound ? step - stepping.step : round - openRound;
    // It took longer than the others waited, but it is there.
    this.#setAway([participant], false);
    if (ahead > 0) return this.refuse(participant, 'wrong-round', round);
    // The open step may have been begun again with others.
    if (ahead < 0 || !stepping.asked.includes(participant)) return this.refuse(participant, 'late', round);
    if (!hasShapes(tensors, this.#shapes)) return this.refuse(participant, 'malformed');
    if (!hasOnlyFiniteValues(tensors)) {
      // Nobody waits for it until it is heard of again.
      this.#setAway([participant], true);
      this.standOut({ participant, round, what: 'not-finite', times: 0 });
      return this.refuse(participant, 'not-finite');
    }
    // Asked again after a lost connection, it answers with the same bits.
    if (!this.#gradients.has(participant))
      this.#gradients.set(participant, { examples, loss, tensors: inOrderOf(this.#shapes, tensors) });
  }

  /** The first step, once it is known how many rows there are. */
  #begin(): void {
    const { stepping, quorum } = this.state;
    const missing = awaitedIn(this.state).filter((id) => !stepping.shares.some((share) => share.participant === id));
    if (stepping.shares.length < quorum || (missing.length > 0 && !isOverdue(this.state, this.clock.now()))) return;
    const rows = stepping.shares.reduce((sum, share) => sum + share.rows, 0);
    const length = this.#plan.lengthFor(rows);
    const headSteps = labelsOf(stepping.shares).length === 0 ? 0 : (this.#plan.head?.steps ?? 0);
    this.#change({
      ...length,
      planned: length.steps,
      steps: headSteps + length.steps,
      headSteps,
      begunAfter: headSteps,
      shares: beginShares(stepping.shares, { ...this.#plan, ...length }),
    });
    this.#openStep(1);
  }

  #endStep(): void {
    const { stepping, quorum } = this.state;
    const present = this.#present();
    const missing = stepping.asked.filter((id) => present.has(id) && !this.#gradients.has(id));
    const isLate = missing.length > 0 && isOverdue(this.state, this.clock.now());
    if (present.size - (isLate ? missing.length : 0) < quorum || (missing.length > 0 && !isLate)) return;
    this.#setAway(missing, true);
    if (this.#gradients.size === 0) return this.#openStep(stepping.step);
    if (isHeadStep(stepping, this.state.round)) this.#combineHead();
    else this.#combine();
    if (stepping.step < this.state.stepping.steps) return this.#openStep(stepping.step + 1);
    this.#completeRound();
  }

  /** One optimiser step on the mean of the gradients, by the rows that they stand for. */
  #combine(): void {
    const { round, rounds, stepping } = this.state;
    const { step, steps } = stepping;
    const { mean, loss, shares } = combineStep(stepping.shares, this.#gradients, this.combining?.clip);
    const gradientNorm = this.#optimiser.take(mean, this.#rate());
    this.#change({ shares, ...withStep(stepping, loss, gradientNorm) });
    this.#gradients.clear();
    this.outbox.tell({ kind: 'step-completed', round, rounds, step, steps, loss, gradientNorm });
    this.#beginAgainIfVain();
  }

  /** After the last of these steps, the optimiser begins anew from the fitted head. */
  #combineHead(): void {
    const { round, rounds, stepping } = this.state;
    const { step, steps, headSteps } = stepping;
    const head = expectDefined(this.#plan.head, 'steps of the head');
    const { mean, loss, shares } = combineHeadStep(stepping.shares, this.#gradients, this.combining?.clip);
    const rows = shares.reduce((sum, share) => sum + share.rows, 0);
    const gradient = withPenalty(mean, this.#optimiser.values, head, rows);
    const rateOf = (name: string): number => (head.tensors.includes(name) ? head.rate : 0);
    const gradientNorm = this.#optimiser.take(gradient, this.#rate(), rateOf);
    if (step === headSteps) this.#optimiser.reset(this.#optimiser.copy());
    this.#change({ shares, taken: step === headSteps ? 0 : step });
    this.#gradients.clear();
    this.outbox.tell({ kind: 'step-completed', round, rounds, step, steps, loss, gradientNorm });
  }

  /** In the first round only: later, others rely on what was published. */
  #beginAgainIfVain(): void {
    const { round, stepping } = this.state;
    const { restarts: most = 0 } = this.#plan;
    if (round > 1 || stepping.restarts >= most || !learnsNothing(stepping)) return;
    this.#optimiser.reset(this.adapter);
    this.#change(begunAgain(stepping));
    this.outbox.tell({ kind: 'begun-again', round, steps: stepping.step });
  }

  #completeRound(): void {
    const { round, rounds, stepping } = this.state;
    const counted = stepping.shares.filter(({ examples }) => examples > 0);
    const examples = counted.reduce((sum, share) => sum + share.examples, 0);
    const loss = counted.reduce((sum, share) => sum + share.lossSum, 0) / examples;
    for (const share of counted) {
      const { participant } = share;
      const own = { round, examples: share.examples, loss: share.lossSum / share.examples };
      if (this.joined.has(participant)) this.outbox.send([participant], { kind: 'counted', ...own }, null);
      const { bytesUp, bytesDown } = this.outbox.exchangeOf(participant);
      this.outbox.tell({ kind: 'contribution-accepted', participant, ...own, bytesUp, bytesDown });
    }
    for (const found of standoutsOf(stepping.shares, round, this.combining?.clip)) this.standOut(found);
    const next = { round: round + 1, rounds, isOpen: this.#plan.isLengthOpen === true };
    const begun = {
      ...stepping,
      step: 1,
      steps: stepsOfNext(stepping, next),
      before: stepping.before + stepping.steps,
      asked: [],
      shares: stepping.shares.map((share) => ({ ...share, examples: 0, lossSum: 0 })),
    };
    const outcome = { hospitals: counted.length, examples, loss, receipts: [] };
    if (!this.endRound(this.#optimiser.copy(), outcome, { stepping: begun })) return;
    this.openRound();
    this.#openStep(1);
  }

  protected override openRound(): void {
    const { round, rounds, stepping } = this.state;
    const waitMs = stepping.steps === 0 ? (this.#plan.startMs ?? null) : null;
    this.state = openedAt(this.state, this.clock.now(), waitMs);
    // The deadline is a step's.
    this.outbox.tell({ kind: 'round-started', round, rounds, deadline: null });
  }

  #openStep(step: number): void {
    const { stepping } = this.state;
    this.state = openedAt(this.state, this.clock.now());
    const present = this.#present();
    const isOfAll = isHeadStep({ ...stepping, step }, this.state.round);
    const turn = isOfAll ? { asked: [...present] } : nextTurn(stepping.shares, present, stepping.batch);
    this.#change({ step, ...turn });
    for (const participant of this.state.stepping.asked) if (this.joined.has(participant)) this.#ask(participant);
  }

  #ask(participant: string): void {
    const { round, rounds, planHash, quorum, stepping } = this.state;
    const { step, steps, shares, begunAfter, restarts, headSteps } = stepping;
    const {
      parts: part,
      batch,
      rows,
    } = expectDefined(
      shares.find((share) => share.participant === participant),
      'share',
    );
    const deadlineMs = deadlineOf(this.state);
    const deadline = deadlineMs === null ? null : isoTime(deadlineMs);
    const place = { round, rounds, step, steps, ...stepsAround(stepping, { round, rounds }) };
    const question = { ...place, planHash, part, batch, rate: this.#rate(), quorum, deadline };
    const more = {
      ...(restarts > 0 && { begunAfter }),
      ...(headSteps > 0 && { labelWeights: labelWeightsOf(labelsOf(shares)) }),
      ...(isHeadStep(stepping, round) && {
        isHeadOnly: true as const,
        part: step - 1,
        batch: Math.min(rows, mostHeadRows),
      }),
    };
    this.outbox.send([participant], { kind: 'step', ...question, ...more }, this.#optimiser.values);
  }

  /** What the learning rates are multiplied by in the open step. */
  #rate(): number {
    const { round, rounds, stepping } = this.state;
    if (isHeadStep(stepping, round)) return rateOfHeadStep(stepping);
    const { warmupFraction } = this.#plan;
    return rateOfStep(stepping, { round, rounds, warmupFraction });
  }

  #present(): ReadonlySet<string> {
    const awaited = awaitedIn(this.state);
    return new Set(
      this.state.stepping.shares.flatMap(({ participant, isAway }) =>
        isAway || !awaited.includes(participant) ? [] : [participant],
      ),
    );
  }

  #setAway(participants: readonly string[], isAway: boolean): void {
    if (!isAway) for (const id of participants) this.state = heardFrom(this.state, id);
    const shares = this.state.stepping.shares.map((share) =>
      share.isAway !== isAway && participants.includes(share.participant) ? { ...share, isAway } : share,
    );
    this.#change({ shares });
  }

  #change(change: Partial<Stepping>): void {
    this.state = { ...this.state, stepping: { ...this.state.stepping, ...change } };
  }
}
