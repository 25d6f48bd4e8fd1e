// What coordinators of a federated run have in common, however its hospitals train together. Each is a state machine: frames and time go
// in, frames and events come out. It knows neither sockets nor training. A message that is refused changes nothing but the counts of bytes.

import type { Clock } from '../base/clock.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import type { AggregationRule } from '../protocol/wire/aggregation-rule.ts';
import type { FederationMessage, RefusalCode } from '../protocol/wire/federation-messages.ts';
import { adapterHash } from './adapter-hash.ts';
import type { CoordinatorOptions } from './coordinator-options.ts';
import type { CompletedRound, CoordinatorSnapshot, CoordinatorState, Outlier } from './coordinator-snapshot.ts';
import type { CoordinatorStep } from './coordinator-step.ts';
import { announcementOf, Outbox, publicationOf } from './outbox.ts';
import { withOutlier } from './outliers.ts';
import { openedAt, shortageOf, steered, type SteeringOrder } from './steering.ts';
import { copyOf } from './tensor-checks.ts';

export type MessageOf<Kind extends FederationMessage['kind']> = Extract<FederationMessage, { kind: Kind }>;

export abstract class CommonCoordinator<State extends CoordinatorState = CoordinatorState> {
  protected readonly clock: Clock;
  protected readonly aggregation: AggregationRule | undefined;
  /** Who joined since this process started: connections do not survive it. */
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

  /** From a snapshot: participants join again. */
  protected goOnFrom(state: State): void {
    this.#state = state;
    this.outbox = new Outbox(state.participants, state.exchange);
  }

  /**
   * `participant` is who the connection belongs to, as the transport has proved; the message does not decide it.
   * What it completes is only accepted here: the round ends with the next `tick`, so that it can be journalled before.
   */
  receive(participant: string, frame: Uint8Array): CoordinatorStep {
    this.handle(participant, frame);
    return this.outbox.take();
  }

  /** What the study office changes. @throws Failure option-invalid, and nothing has changed. */
  steer(order: SteeringOrder): CoordinatorStep {
    this.state = steered(this.state, order, this.clock.now());
    this.outbox.tellOrder(order, this.state, this.everyone());
    return this.outbox.take();
  }

  /** Goes on where nothing is waited for. To be called after each `receive`, after `restore` and at each deadline. */
  tick(): CoordinatorStep {
    this.goOn();
    return this.outbox.take();
  }

  /** One truthful sentence: whom we wait for, since when, and what happens at the deadline. */
  abstract status(): string;

  awaited(): readonly string[] {
    const { round, rounds, steering, left } = this.state;
    if (round > rounds || steering.isPaused) return [];
    return shortageOf(this.state)?.away ?? this.missing().filter((participant) => !left.includes(participant));
  }

  /** Consistent between any two calls, and everything `restore` needs. */
  snapshot(): CoordinatorSnapshot {
    const state = { ...this.state, exchange: this.outbox.exchange };
    return { state, adapter: this.adapter, memory: this.memory, contributions: new Map() };
  }

  /** Without the contributions: for who keeps them elsewhere. */
  get state(): State {
    return this.#state;
  }

  protected set state(state: State) {
    this.#state = state;
  }

  /** What the open round starts from; shared with the coordinator. */
  get adapter(): NamedTensors {
    return this.#adapter;
  }

  protected replaceAdapter(adapter: NamedTensors): void {
    this.#adapter = adapter;
    this.state = { ...this.state, adapterHash: adapterHash(adapter) };
  }

  /** As in a snapshot, but shared. */
  abstract get memory(): NamedTensors | undefined;

  protected abstract handle(participant: string, frame: Uint8Array): void;
  protected abstract goOn(): void;
  /** Whom the open round waits for. */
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

  /** Tells who has joined how far all are, and opens the first round. False: it cannot take part just now. */
  protected welcome(participant: string): boolean {
    const { round, rounds, previous, isStarted } = this.state;
    if (previous !== null) this.outbox.send([participant], publicationOf(previous), this.adapter);
    if (round > rounds) {
      this.outbox.send([participant], { kind: 'finished', rounds }, null);
      return false;
    }
    if (!isStarted) this.openRound();
    return !this.outbox.tellIfTooFew([participant], this.state);
  }

  protected openRound(): void {
    this.state = openedAt(this.state, this.clock.now());
    const { round, rounds } = this.state;
    const { deadline } = announcementOf(this.state);
    this.outbox.tell({ kind: 'round-started', round, rounds, deadline });
  }

  /** What the open round came to goes to everyone. False: it was the last. */
  protected endRound(
    adapter: NamedTensors,
    outcome: Omit<CompletedRound, 'round' | 'adapterHash'>,
    change: Partial<State>,
  ): boolean {
    const { round, rounds } = this.state;
    const previous: CompletedRound = { round, adapterHash: adapterHash(adapter), ...outcome };
    this.#adapter = adapter;
    this.state = { ...this.state, ...change, round: round + 1, adapterHash: previous.adapterHash, previous };
    this.outbox.endRound(previous, rounds, adapter, this.everyone());
    return round < rounds;
  }

  /** The next round begins with the adapter that everyone who is connected has just been sent. */
  protected announceNext(): void {
    this.openRound();
    this.outbox.send(this.everyone(), announcementOf(this.state), null);
  }
}
