// Persists the rounds of a study and runs the timer for the open round's deadline. A transition of the coordinator is saved before any
// message about it is sent, and is rolled back if saving fails. The exception is progress within a round of synchronous training, which is
// saved periodically.

import type { Clock } from '../../common/base/clock.ts';
import { Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import { reportedRows, type CoordinatorState } from '../coordinators/coordinator-snapshot.ts';
import type { CoordinatorEvent, CoordinatorStep } from '../coordinators/coordinator-step.ts';
import type { AnyCoordinator } from '../coordinators/open-coordinator.ts';
import { deadlineOf } from '../coordinators/office-orders.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import type { ContributionFiles } from './contribution-files.ts';
import { openStudyCoordinator } from './open-coordinator.ts';
import type { Saving } from './saving.ts';
import type { StudyDatabase } from './study-database.ts';
import type { NewRound } from './study-history.ts';

/** How often steps of synchronous training are saved. If the server is killed, the steps since the last save are repeated. */
const saveStepsEveryMs = 2000;
/** Timer delays are limited to 31 bits. For a longer wait, the timer is armed again when it fires. */
const maxTimerMs = 2 ** 31 - 1;

type DurableRoundsOptions = {
  readonly terms: StudyTerms;
  readonly initialAdapter: NamedTensors;
  readonly policyVersion: () => number;
  readonly clock: Clock;
  readonly folder: string;
  readonly database: StudyDatabase;
  readonly saving: Saving;
  /** Returns the contributors to a completed round of a split study, where the coordinator does not know them. Null in other studies. */
  readonly contributionsOf: () => NewRound['contributions'] | null;
  /** Called with the frames and events of a transition, after any necessary save. */
  readonly onStep: (step: CoordinatorStep) => void;
  /** Called when the state is rolled back to what is on disk. All hospitals must then join again. */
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

  /**
   * Applies one transition. If it throws, the transition has no effect.
   * @throws Failure disk-full, no-permission, and whatever `transition` throws.
   */
  take(transition: (coordinator: AnyCoordinator) => CoordinatorStep): void {
    const before = this.state;
    let step: CoordinatorStep;
    try {
      step = transition(this.#coordinator);
      if (this.#mustSave(before)) this.#save(step.events);
    } catch (error) {
      if (!isRefusal(error)) this.#rollBack(error);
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
    this.#deadline = setTimeout(() => this.#onDeadline(), Math.min(Math.max(left, 0) + 1, maxTimerMs)).unref();
  }

  close(): void {
    this.#isClosed = true;
    if (this.#deadline !== null) clearTimeout(this.#deadline);
  }

  #open(): ReturnType<typeof openStudyCoordinator> {
    const { database, policyVersion, ...options } = this.#options;
    return openStudyCoordinator({ ...options, policyVersion: policyVersion() }, database);
  }

  /** Rolls the state back to what is on disk. */
  #rollBack(error: unknown): void {
    this.#options.saving.failed(error);
    this.#options.onForgotten();
    [this.#coordinator, this.#contributions] = this.#open();
  }

  /**
   * Returns true if the state must be saved now. Lost steps can be repeated with bit-identical results, so they are saved only
   * periodically.
   */
  #mustSave(before: CoordinatorState): boolean {
    const { state } = this;
    const isStep =
      state.stepping !== undefined &&
      state.round === before.round &&
      state.rounds === before.rounds &&
      state.left === before.left &&
      // Hospitals refuse to go back to the linear stage, or to change its outcome.
      state.stepping.linear?.stage === before.stepping?.linear?.stage &&
      // With differential privacy, hospitals never answer an earlier step again, so every step must be saved.
      (decodeTerms(this.#options.terms).privacy === undefined || state.stepping.step === before.stepping?.step) &&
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

  /** Returns the history entry of the last round if it has just completed, or if an earlier release completed it without recording it. */
  #completed(events: readonly CoordinatorEvent[]): NewRound | null {
    const { terms, clock, database, contributionsOf } = this.#options;
    const { previous } = this.state;
    const isNew = events.some(({ kind }) => kind === 'round-completed');
    if (previous === null || !(isNew || (this.#savedAtMs === 0 && !database.history.has(previous.round)))) return null;
    const rows = reportedRows(this.state);
    const counted = events.flatMap((event) => {
      if (event.kind !== 'contribution-accepted' || event.round !== previous.round) return [];
      const { participant: hospital, examples, loss } = event;
      // In synchronous training a row is used once per epoch, but it still counts as one example.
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
      adapter: decodeTerms(terms).keepsModel ? null : this.#coordinator.adapter,
      contributions,
    };
  }

  #onDeadline(): void {
    try {
      this.take((coordinator) => coordinator.tick());
    } catch {
      // The failure has been logged. The next connection or restart tries again.
    }
  }
}

/** Returns true for the error of an order that cannot be carried out. Such an order has changed nothing, so no rollback is needed. */
const isRefusal = (error: unknown): boolean => error instanceof Failure && error.code === 'option-invalid';
