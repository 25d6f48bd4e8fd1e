// The base class of all coordinators. A coordinator is a state machine that takes frames and the time, and returns frames and events; it
// has no access to sockets or to training. A message that is refused changes only the byte counts and, if it held non-finite values, the
// record of its sender.

import type { Clock } from '../../common/base/clock.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { AggregationRule } from '../../common/wire/aggregation-rule.ts';
import type { FederationMessage, RefusalCode } from '../../common/wire/federation-messages.ts';
import { adapterHash } from '../shared/adapter-hash.ts';
import type { CoordinatorOptions } from './coordinator-options.ts';
import {
  hasModel,
  isCancelled,
  linearStateOf,
  remainingOf,
  unsteered,
  type CompletedRound,
  type CoordinatorSnapshot,
  type CoordinatorState,
  type Outlier,
  type RoundOutcome,
} from './coordinator-snapshot.ts';
import type { CoordinatorStep } from './coordinator-step.ts';
import { announcementOf, Outbox, publicationOf } from './outbox.ts';
import { withOutlier } from './outliers.ts';
import { openedAt, shortageOf, steered, type EndOrder, type SteeringOrder } from './office-orders.ts';
import { copyOf } from '../shared/tensor-checks.ts';
import type { StatusTerms } from './coordinator-status.ts';
import type { EarlyEnd } from '../../common/schemas/study/standing.ts';

export type MessageOf<Kind extends FederationMessage['kind']> = Extract<FederationMessage, { kind: Kind }>;

export abstract class CommonCoordinator<State extends CoordinatorState = CoordinatorState> {
  protected readonly clock: Clock;
  protected readonly aggregation: AggregationRule | undefined;
  /** The participants that have joined since this process started. Connections do not survive a restart. */
  protected readonly joined = new Set<string>();
  protected outbox: Outbox;
  #state: State;
  #adapter: NamedTensors;

  constructor(
    { clock, aggregation, initialAdapter }: Pick<CoordinatorOptions, 'clock' | 'aggregation' | 'initialAdapter'>,
    state: State,
  ) {
    this.clock = clock;
    this.aggregation = aggregation;
    this.outbox = new Outbox(state.participants, []);
    this.#state = state;
    this.#adapter = copyOf(initialAdapter);
  }

  /** Resumes from the state in a snapshot. Participants must join again. */
  protected resumeFrom(state: State): void {
    this.#state = state;
    this.outbox = new Outbox(state.participants, state.exchange);
  }

  /**
   * Handles one frame. `participant` is the identity that the transport has authenticated, not the one that the message claims. A frame
   * that completes a round is only accepted here. The round ends at the next `tick`, so that the frame can be journalled first.
   */
  receive(participant: string, frame: Uint8Array): CoordinatorStep {
    this.handle(participant, frame);
    return this.outbox.take();
  }

  /** Applies an order from the study office. @throws Failure option-invalid, in which case nothing has changed. */
  steer(order: SteeringOrder | EndOrder): CoordinatorStep {
    if (order.kind === 'end') this.#endByOrder(order);
    else {
      this.state = steered(this.state, order, this.clock.now());
      this.outbox.announceOrder(order, this.state, this.everyone());
    }
    return this.outbox.take();
  }

  /** Advances the state machine if it is not waiting for anything. Call it after each `receive`, after `restore` and at each deadline. */
  tick(): CoordinatorStep {
    this.#endIfTooFewRemain();
    this.advance();
    return this.outbox.take();
  }

  /** A paused study does not end, which lets the study office replace a hospital. */
  #endIfTooFewRemain(): void {
    const { round, rounds, quorum, steering, left } = this.state;
    if (round <= rounds && !steering.isPaused && remainingOf(this.state).length < quorum && hasModel(this.state))
      this.#endWithModel({ cause: 'departure', left });
  }

  #endByOrder(order: EndOrder): void {
    const { round, rounds, steering, left } = this.state;
    if (round > rounds || isCancelled(this.state)) return;
    const reason = order.isRetired && { isRetired: order.isRetired };
    if (hasModel(this.state)) {
      this.state = { ...this.state, steering: unsteered };
      this.outbox.send(this.everyone(), { kind: 'notice', what: 'ended', until: null }, null);
      return this.#endWithModel({
        cause: order.left ? 'departure' : 'office',
        left: [...(order.left ?? left)],
        ...reason,
      });
    }
    this.discardRound();
    const earlyEnd = { cause: 'cancelled', left, ...reason } as const;
    this.state = { ...this.state, earlyEnd, receipts: [], steering: { ...steering, isPaused: true } };
    this.outbox.reportIfTooFew(this.everyone(), this.state);
  }

  /** Ends training with the best model so far, so that the remaining hospitals evaluate it. It asks for no further sum. */
  #endWithModel(why: EarlyEnd): void {
    const { round, previous, record, stepping } = this.state;
    const steps = record
      ? (record.entries.find((entry) => entry.stage === 'steps' && entry.round === round)?.sums ?? 0)
      : (stepping?.step ?? 1) - 1;
    const keeps = linearStateOf(this.state)?.facts ? ('linear' as const) : ('steps' as const);
    const earlyEnd = { ...why, stoppedIn: { round, steps }, ...(previous === null && { keeps }) };
    this.discardRound();
    this.state = { ...this.state, rounds: previous?.round ?? round, receipts: [], earlyEnd };
    if (previous === null) this.publishFirstModel();
    else this.outbox.send(this.everyone(), { kind: 'finished', rounds: previous.round }, null);
  }

  /** Ends the first round before its time, with the model that exists so far. */
  protected abstract publishFirstModel(): void;

  /** Erases the updates that are stored for the current round, which will not be completed. */
  protected discardRound(): void {}

  /** Returns a sentence that says whom the coordinator is waiting for, since when, and what happens at the deadline. */
  abstract status(terms?: StatusTerms): string;

  awaited(): readonly string[] {
    const { round, rounds, steering, left } = this.state;
    if (round > rounds || steering.isPaused) return [];
    return shortageOf(this.state)?.away ?? this.missing().filter((participant) => !left.includes(participant));
  }

  /** Returns everything that `restore` needs. The snapshot is consistent between any two calls to the coordinator. */
  snapshot(): CoordinatorSnapshot {
    const state = { ...this.state, exchange: this.outbox.exchange };
    return { state, adapter: this.adapter, memory: this.memory, contributions: new Map() };
  }

  /** The state without the contributions, for callers that store those separately. */
  get state(): State {
    return this.#state;
  }

  protected set state(state: State) {
    this.#state = state;
  }

  /** The adapter that the current round starts from. It shares memory with the coordinator. */
  get adapter(): NamedTensors {
    return this.#adapter;
  }

  protected replaceAdapter(adapter: NamedTensors): void {
    this.#adapter = adapter;
    this.state = { ...this.state, adapterHash: adapterHash(adapter) };
  }

  /** The same tensors as a snapshot's `memory`, but always shared with the coordinator instead of copied. */
  abstract get memory(): NamedTensors | undefined;

  protected abstract handle(participant: string, frame: Uint8Array): void;
  protected abstract advance(): void;
  /** Returns the participants that the current round is waiting for. */
  protected abstract missing(): readonly string[];

  protected everyone(): readonly string[] {
    return this.state.participants.filter((participant) => this.joined.has(participant));
  }

  protected refuse(
    participant: string,
    code: RefusalCode,
    round = Math.min(this.state.round, this.state.rounds),
  ): void {
    this.outbox.refuse(participant, code, round);
  }

  protected noteOutlier(found: Outlier): void {
    this.state = { ...this.state, standouts: withOutlier(this.state.standouts, found) };
    this.outbox.tell({ kind: 'contribution-stands-out', ...found });
  }

  /**
   * Sends the latest result to a participant that has just joined, and starts the first round if necessary. Returns false if the
   * participant cannot take part, because the study has finished or too few hospitals remain.
   */
  protected welcome(participant: string): boolean {
    const { round, rounds, previous, isStarted } = this.state;
    if (previous !== null) this.outbox.send([participant], publicationOf(previous), this.adapter);
    if (round > rounds) {
      this.outbox.send([participant], { kind: 'finished', rounds }, null);
      return false;
    }
    if (!isStarted) this.openRound();
    return !this.outbox.reportIfTooFew([participant], this.state);
  }

  protected openRound(): void {
    this.state = openedAt(this.state, this.clock.now());
    const { round, rounds } = this.state;
    const { deadline } = announcementOf(this.state);
    this.outbox.tell({ kind: 'round-started', round, rounds, deadline });
  }

  /** Publishes the round's result to all connected participants and moves to the next round. Returns false if this was the last round. */
  protected endRound(adapter: NamedTensors, outcome: RoundOutcome, change: Partial<State>): boolean {
    const { round, rounds } = this.state;
    const previous: CompletedRound = { round, adapterHash: adapterHash(adapter), ...outcome };
    this.#adapter = adapter;
    this.state = { ...this.state, ...change, round: round + 1, adapterHash: previous.adapterHash, previous };
    this.outbox.endRound(previous, rounds, adapter, this.everyone());
    return round < rounds;
  }
}
