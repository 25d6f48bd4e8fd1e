// The rounds of a study on disk: each transition of the coordinator is durable before anybody is told of it, and what cannot be made
// durable did not happen. The deadline of the open round is kept here too.

import type { Clock } from '../base/clock.ts';
import { Failure } from '../base/failure.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { termsHash } from '../channel/invitation.ts';
import { toldRows, type CoordinatorState } from '../federation/coordinator-snapshot.ts';
import type { CoordinatorEvent, CoordinatorStep } from '../federation/coordinator-step.ts';
import type { AnyCoordinator } from '../federation/open-coordinator.ts';
import { deadlineOf } from '../federation/steering.ts';
import type { StudyTerms } from '../protocol/study/study.ts';
import type { ContributionFiles } from './contribution-files.ts';
import { openStudyCoordinator } from './open-coordinator.ts';
import type { Saving } from './saving.ts';
import type { StudyDatabase } from './study-database.ts';
import type { NewRound } from './study-history.ts';

/** What a server that is killed may lose of the steps that all hospitals take together: they are taken again. */
const saveStepsEveryMs = 2000;
/** Timers hold at most 31 bits; a longer wait looks again. */
const longestTimerMs = 2 ** 31 - 1;

type DurableRoundsOptions = {
  readonly terms: StudyTerms;
  readonly initialAdapter: NamedTensors;
  readonly policyVersion: () => number;
  readonly clock: Clock;
  readonly folder: string;
  readonly database: StudyDatabase;
  readonly saving: Saving;
  /** Who contributed to a round that is complete, where that is not what the coordinator knows: in a split study. */
  readonly contributionsOf: () => NewRound['contributions'] | null;
  /** Of a transition that is on disk. */
  readonly onStep: (step: CoordinatorStep) => void;
  /** The state has gone back to what is on disk: everybody joins again. */
  readonly onForgotten: () => void;
};

export class DurableRounds {
  readonly #options: DurableRoundsOptions;
  #coordinator: AnyCoordinator;
  #contributions: ContributionFiles;
  #savedAtMs = 0;
  #deadline: NodeJS.Timeout | null = null;
  #isClosed = false;

  /** @throws Failure plan-mismatch, policy-refused, run-invalid, disk-full, no-permission. */
  constructor(options: DurableRoundsOptions) {
    this.#options = options;
    [this.#coordinator, this.#contributions] = this.#open();
    this.#save([]);
    this.#contributions.sweep();
  }

  get coordinator(): AnyCoordinator {
    return this.#coordinator;
  }

  get state(): CoordinatorState {
    return this.#coordinator.state;
  }

  get isFinished(): boolean {
    return this.state.round > this.state.rounds;
  }

  /** One transition. @throws what it throws, and Failure disk-full, no-permission: then it did not happen. */
  take(transition: (coordinator: AnyCoordinator) => CoordinatorStep): void {
    const before = this.state;
    let step: CoordinatorStep;
    try {
      step = transition(this.#coordinator);
      if (this.#mustSave(before)) this.#save(step.events);
    } catch (error) {
      if (!isRefusal(error)) this.#forgetUnsaved(error);
      throw error;
    }
    const { round, left, receipts } = this.state;
    if (round !== before.round || left !== before.left || receipts.length < before.receipts.length)
      this.#contributions.sweep();
    this.#options.onStep(step);
    this.armDeadline();
  }

  receive(from: string, frame: Uint8Array): void {
    this.take((coordinator) => coordinator.receive(from, frame));
    this.take((coordinator) => coordinator.tick());
  }

  armDeadline(): void {
    if (this.#deadline !== null) clearTimeout(this.#deadline);
    this.#deadline = null;
    const { isStarted, receipts, quorum, steering } = this.state;
    const deadlineMs = deadlineOf(this.state);
    if (this.#isClosed || this.isFinished || deadlineMs === null || !isStarted || steering.isPaused) return;
    const left = deadlineMs - this.#options.clock.now();
    if (left < 0 && receipts.length < quorum) return;
    this.#deadline = setTimeout(() => this.#onDeadline(), Math.min(Math.max(left, 0) + 1, longestTimerMs)).unref();
  }

  close(): void {
    this.#isClosed = true;
    if (this.#deadline !== null) clearTimeout(this.#deadline);
  }

  #open(): ReturnType<typeof openStudyCoordinator> {
    const { database, policyVersion, ...options } = this.#options;
    return openStudyCoordinator({ ...options, policyVersion: policyVersion() }, database);
  }

  /** Goes back to what is on disk. */
  #forgetUnsaved(error: unknown): void {
    this.#options.saving.failed(error);
    this.#options.onForgotten();
    [this.#coordinator, this.#contributions] = this.#open();
  }

  /** Steps that are lost are asked for again and end with the same bits: they are saved now and then. */
  #mustSave(before: CoordinatorState): boolean {
    const { state } = this;
    const isStep =
      state.stepping !== undefined &&
      state.round === before.round &&
      state.rounds === before.rounds &&
      state.left === before.left &&
      // Under noise hospitals answer no earlier step again.
      (this.#options.terms.recipe.privacy === undefined || state.stepping.step === before.stepping?.step) &&
      state.steering === before.steering;
    if (!isStep) return state !== before;
    return this.#options.clock.now() - this.#savedAtMs >= saveStepsEveryMs;
  }

  #save(events: readonly CoordinatorEvent[]): void {
    const { terms, policyVersion, database, clock } = this.#options;
    const { state, adapter, memory } = this.#coordinator;
    const saved = { termsHash: termsHash(terms), policyVersion: policyVersion(), state, adapter, memory };
    database.save(saved, this.#completed(events));
    this.#savedAtMs = clock.now();
  }

  /** The last round where it has just ended, or where an earlier version has ended it. */
  #completed(events: readonly CoordinatorEvent[]): NewRound | null {
    const { terms, clock, database, contributionsOf } = this.#options;
    const { previous } = this.state;
    const isNew = events.some(({ kind }) => kind === 'round-completed');
    if (previous === null || !(isNew || (this.#savedAtMs === 0 && !database.history.has(previous.round)))) return null;
    const rows = toldRows(this.state);
    const counted = events.flatMap((event) => {
      if (event.kind !== 'contribution-accepted' || event.round !== previous.round) return [];
      const { participant: hospital, examples, loss } = event;
      // In steps a row takes part once in each pass: it is one example all the same.
      return [{ hospital, examples: Math.min(examples, rows.get(hospital) ?? examples), loss }];
    });
    const received = previous.receipts.map(({ participant, examples, loss }) => ({
      hospital: participant,
      examples,
      loss,
    }));
    const sent = contributionsOf();
    const contributions = sent ?? (received.length > 0 ? received : counted);
    return {
      ...previous,
      hospitals: sent?.length ?? previous.hospitals,
      examples: contributions.reduce((sum, { examples }) => sum + examples, 0) || previous.examples,
      completedAt: new Date(clock.now()).toISOString(),
      adapter: terms.recipe.split?.keepsModel === true ? null : this.#coordinator.adapter,
      contributions,
    };
  }

  #onDeadline(): void {
    try {
      this.take((coordinator) => coordinator.tick());
    } catch {
      // Said in the log; the next connection or start tries again.
    }
  }
}

/** An order that cannot be carried out has changed nothing. */
const isRefusal = (error: unknown): boolean => error instanceof Failure && error.code === 'option-invalid';
