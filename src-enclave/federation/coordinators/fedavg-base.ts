// The base class of the coordinators of training in rounds (FedAvg), with or without secure aggregation. If the terms have a linear stage, it
// runs before round 1 is announced. Each round's average is then combined with it and published, and the next round trains on from the
// average itself.

import { withServerRate } from '../../ml/aggregation/server-rate.ts';
import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { underPrefix, withPrefix } from '../../ml/training/linear/sums.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import type { MessageOf } from './common-coordinator.ts';
import type { LinearPlan, RoundCoordinatorOptions } from './coordinator-options.ts';
import { remainingOf, type CoordinatorState, type LinearState, type RoundOutcome } from './coordinator-snapshot.ts';
import { describeLinearSums, type StatusTerms } from './coordinator-status.ts';
import { LinearCoordinator } from './linear-coordinator.ts';
import { awaitedIn, isOverdue } from './office-orders.ts';
import { announcementOf } from './outbox.ts';
import { recordSums } from './record-stages.ts';
import type { TuningSettings } from '../../ml/training/linear/tuning-plan.ts';
import { keptRoundIn } from '../../ml/training/linear/published-model.ts';

export const averagePrefix = 'average';

export abstract class FedAvgBase<State extends CoordinatorState> extends LinearCoordinator<State> {
  protected readonly linearPlan: LinearPlan | undefined;
  protected readonly sumRules = { waitMs: null, allowsTurns: true } as const;
  protected readonly tuningSettings: TuningSettings;
  /** The server optimiser's state between rounds. */
  protected optimiser: NamedTensors = new Map();
  /** The adapter that the hospitals train on from. It is empty if that is the published one. */
  #average: NamedTensors = new Map();

  constructor(options: RoundCoordinatorOptions, state: State) {
    super(options, state);
    this.linearPlan = options.linear;
    this.tuningSettings = { ...options.linear, mode: 'rounds' };
  }

  /** Advances the round that the hospitals are training. */
  protected abstract advanceRound(): void;
  protected abstract missingUpdates(): readonly string[];
  protected abstract describeRound(terms: StatusTerms): string;

  protected override resumeFrom(state: State, memory: NamedTensors = new Map()): void {
    super.resumeFrom(state);
    this.#average = underPrefix(averagePrefix, memory);
    this.optimiser = new Map([...memory].filter(([name]) => !name.startsWith(`${averagePrefix}/`)));
    if (!this.isTraining && state.isStarted) this.restartSumClock();
  }

  get memory(): NamedTensors | undefined {
    const memory = new Map([...this.optimiser, ...withPrefix(averagePrefix, this.#average)]);
    return memory.size === 0 ? undefined : memory;
  }

  protected get values(): NamedTensors {
    return this.#average.size > 0 ? this.#average : this.adapter;
  }

  /** False until the linear stage has ended, and while a round's model is being chosen. */
  protected get isTraining(): boolean {
    return !this.isSumming && (this.linearPlan === undefined || this.linear !== undefined);
  }

  status(terms: StatusTerms = {}): string {
    if (this.isTraining || !this.state.isStarted) return this.describeRound(terms);
    return describeLinearSums(this.state, this.completedSums, this.awaited(), this.clock.now(), terms);
  }

  protected missing(): readonly string[] {
    if (this.isTraining) return this.missingUpdates();
    return this.isSumming ? this.missingSums() : awaitedIn(this.state).filter((id) => !this.joined.has(id));
  }

  protected get canAdvance(): boolean {
    const { round, rounds, isStarted, quorum, steering } = this.state;
    return isStarted && !steering.isPaused && round <= rounds && remainingOf(this.state).length >= quorum;
  }

  protected advance(): void {
    if (!this.canAdvance) return;
    if (this.isTraining) return this.advanceRound();
    if (this.isSumming) return this.advanceSums();
    const present = awaitedIn(this.state).filter((id) => this.joined.has(id));
    const isWaiting = this.missing().length > 0 && !isOverdue(this.state, this.clock.now());
    if (present.length >= this.state.quorum && !isWaiting) this.beginFit(present);
  }

  /** Records that a hospital has trained a round. Its time can extend the deadline of the current round. */
  protected noteTrained(participant: string, round: number, isInTime: boolean): void {
    this.noteResponse(participant, `${round}`, isInTime);
    this.adaptLimit(this.state.limitMs);
  }

  protected override openRound(): void {
    this.adaptLimit();
    super.openRound();
  }

  protected storeLinear(linear: LinearState): void {
    this.state = { ...this.state, linearStage: linear };
  }

  protected afterLinearStage(start: NamedTensors | null): void {
    this.#average = start ?? new Map();
    this.openRound();
    this.announce(this.everyone());
  }

  /** Ends the round with the hospitals' average, once that has been combined with the linear stage, if there is one. */
  protected concludeRound(average: NamedTensors, outcome: RoundOutcome, contributors: readonly string[]): void {
    this.state = recordSums(this.state, 'rounds', contributors);
    if (!this.choosesModel) return this.#publish(average, outcome);
    const task = this.linearPlan?.task;
    const rate = Math.min(this.tuningPlan.maxServerRate, Math.sqrt(contributors.length));
    // The head is already fitted, and its updates mostly follow each hospital's label frequencies.
    this.#average = task ? withServerRate(this.values, average, rate, task.headTensors) : average;
    this.state = { ...this.state, aggregated: outcome };
    this.beginChoice(contributors);
  }

  protected afterChoice(): void {
    const outcome = expectDefined(this.state.aggregated, 'aggregated round');
    this.state = { ...this.state, aggregated: undefined };
    if (!this.linearPlan && keptRoundIn(this.adapter) === undefined) this.#average = new Map();
    this.#publish(this.adapter, outcome);
  }

  #publish(model: NamedTensors, outcome: RoundOutcome): void {
    if (!this.endRound(model, outcome, {})) return;
    this.openRound();
    this.announce(this.everyone());
  }

  /** Announces the current round. Its adapter is not attached if it is the previous round's result, which the hospitals have been sent. */
  protected announce(hospitals: readonly string[]): void {
    if (!this.isTraining) return;
    const { values } = this;
    const facts = this.linear?.facts;
    const isPublished = values === this.adapter;
    const message: MessageOf<'announce'> = {
      ...announcementOf(this.state),
      ...(!isPublished && { adapterHash: adapterHash(values) }),
      ...(facts && {
        afterLinear: { ...this.tuningRules, hasRandomHead: facts.hasRandomHead === true },
      }),
    };
    this.noteRequest(hospitals, `${message.round}`);
    this.outbox.send(hospitals, message, !isPublished || this.state.previous === null ? values : null);
  }
}
