// The part of a coordinator that times the hospitals' responses. It adapts the time limit if the terms say so, and stops waiting for a
// hospital that is repeatedly too slow. Nothing is measured in a study without deadlines.

import { CommonCoordinator } from './common-coordinator.ts';
import type { CoordinatorState } from './coordinator-snapshot.ts';
import { heardFrom, isOverdue } from './office-orders.ts';
import {
  afterMiss,
  afterResponse,
  pauseAfter,
  slowestMs,
  Stopwatch,
  withTiming,
  type Timing,
} from './response-times.ts';

export abstract class TimedCoordinator<State extends CoordinatorState> extends CommonCoordinator<State> {
  readonly #stopwatch = new Stopwatch();

  /** Registers a new connection. A slow hospital gets another chance at once, because it may have returned with more threads. */
  protected connect(participant: string): void {
    this.joined.add(participant);
    this.#stopwatch.forget(participant);
    this.state = heardFrom(this.state, participant);
    this.#change(participant, () => ({ skippedUntilMs: 0 }));
    // After a pause that stopped the study, the step starts again. Otherwise the last hospital to respond would be left out every morning.
    const [{ deadlineFactor, stepping }, nowMs] = [this.state, this.clock.now()];
    if (deadlineFactor !== undefined && stepping && isOverdue(this.state, nowMs))
      this.state = { ...this.state, waitingSinceMs: nowMs };
  }

  protected noteRequest(hospitals: readonly string[], request: string): void {
    this.#stopwatch.start(hospitals, request, this.clock.now());
  }

  protected noteResponse(participant: string, request: string, isInTime: boolean): void {
    const nowMs = this.clock.now();
    const tookMs = this.#stopwatch.stop(participant, request, nowMs);
    if (tookMs === null) return;
    this.#change(participant, (known) => ({ ...afterResponse(known, tookMs, isInTime), isSilent: false }));
    if (isInTime) return;
    this.#change(participant, (known) => ({
      skippedUntilMs: known.state === 'slow' ? nowMs + pauseAfter(known, this.#measuredLimitMs) : 0,
    }));
  }

  /** Records that the study continues without these hospitals. Call it before the time limit is adapted again. */
  protected noteMissed(hospitals: readonly string[]): void {
    const { limitMs, deadlineMs } = this.state;
    for (const hospital of hospitals) this.#change(hospital, (known) => afterMiss(known, limitMs ?? deadlineMs ?? 0));
  }

  /** Sets the time limit from the measured times, unless the terms fix it. */
  protected adaptLimit(minMs = 0): void {
    if (this.state.deadlineFactor !== undefined)
      this.state = { ...this.state, limitMs: Math.max(minMs, this.#measuredLimitMs) };
  }

  protected forgetTimes(): void {
    const { timings } = this.state;
    if (timings) this.state = { ...this.state, timings: timings.map((one) => ({ ...one, recentMs: [] })) };
  }

  /** Returns the hospitals that are worth waiting for, or more of them if those are too few to continue. */
  protected punctual(hospitals: readonly string[]): readonly string[] {
    const { timings = [], quorum, stepping } = this.state;
    const nowMs = this.clock.now();
    const without = (isSkipped: (timing: Timing) => boolean): readonly string[] => {
      const skipped = new Set(timings.filter(isSkipped).map(({ participant }) => participant));
      return hospitals.filter((id) => !skipped.has(id));
    };
    // In rounds, hospitals need not be online together, so one that has missed a round is awaited in the next.
    const isAbsent = ({ isSilent }: Timing): boolean => isSilent && stepping !== undefined;
    const choices = [without((one) => isAbsent(one) || one.skippedUntilMs > nowMs), without(isAbsent)];
    return choices.find(({ length }) => length >= quorum) ?? hospitals;
  }

  get #measuredLimitMs(): number {
    const { deadlineMs, deadlineFactor = 0, timings = [], left } = this.state;
    const remaining = timings.filter(({ participant }) => !left.includes(participant));
    return Math.max(deadlineMs ?? 0, deadlineFactor * slowestMs(remaining));
  }

  #change(participant: string, change: (known: Timing) => Partial<Timing>): void {
    const { deadlineMs, timings = [] } = this.state;
    if (deadlineMs !== null) this.state = { ...this.state, timings: withTiming(timings, participant, change) };
  }
}
