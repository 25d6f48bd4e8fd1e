// What a run is doing this moment, from its events: the phase, who is at work, and how far. The phase follows from what is
// done already, so that a run that was gone on with comes to the right one. Times are the listener's.

import type { RunEvent } from '../../protocol/results/run-events.ts';
import type { HospitalNow, RunNow } from '../../protocol/results/run-record.ts';
import type { EventOf, RunHistory } from '../../report/run-history.ts';
import { TimeLeft } from './time-left.ts';

const hasSent = (told: RunHistory, round: number, hospital: string): boolean =>
  told.contributions.get(round)?.has(hospital) === true;

const hasTrainedAlone = (told: RunHistory, hospital: string): boolean =>
  told.isMeasured({ setting: 'localOnly', hospital, round: null, split: 'test' });

function phaseOf(told: RunHistory, isLocal: boolean): Pick<RunNow, 'phase' | 'round'> {
  const { plan, result, roundsDone: round } = told;
  if (plan === null) return { phase: 'preparing', round };
  if (result !== null) return { phase: 'saving', round };
  if (plan.federation === null) return { phase: told.test === null ? 'training' : 'saving', round };
  const { hospitals, rounds, compare } = plan.federation;
  const shared = { setting: 'federated', hospital: null, round } as const;
  const isTested = told.isMeasured({ ...shared, split: 'test' });
  if (!isTested && !told.isMeasured({ ...shared, split: 'validation' }))
    return { phase: round === 0 ? 'baseline' : 'combining', round };
  if (round < rounds) {
    const isComplete = hospitals.every(({ id }) => hasSent(told, round + 1, id));
    return { phase: isComplete ? 'combining' : 'round', round: round + 1 };
  }
  if (!isTested) return { phase: 'testing', round };
  if (isLocal && !hospitals.every(({ id }) => hasTrainedAlone(told, id))) return { phase: 'alone', round };
  const isCentralised = told.isMeasured({ setting: 'centralised', hospital: null, round: null, split: 'test' });
  return { phase: compare && !isCentralised ? 'centralised' : 'saving', round };
}

const atRest: Omit<HospitalNow, 'id'> = {
  state: 'waiting',
  step: 0,
  steps: 0,
  loss: null,
  startedAtMs: null,
  trainedAtMs: null,
  sentAtMs: null,
};

export class RunPlace {
  readonly #told: RunHistory;
  readonly #isLocal: boolean;
  readonly #timeLeft: TimeLeft;
  #now: RunNow;

  /** @param isLocal Each hospital is to train alone, too. */
  constructor(told: RunHistory, isLocal: boolean, nowMs: number) {
    this.#told = told;
    this.#isLocal = isLocal;
    this.#timeLeft = new TimeLeft(isLocal);
    this.#now = {
      phase: 'preparing',
      round: told.roundsDone,
      phaseStartedAtMs: nowMs,
      roundStartedAtMs: null,
      lastReportAtMs: nowMs,
      stepSeconds: null,
      hospital: null,
      step: 0,
      steps: 0,
      states: null,
      hospitals: [],
    };
  }

  get now(): RunNow {
    const { ends } = this.#timeLeft;
    return ends === null ? this.#now : { ...this.#now, ends };
  }

  /** A report, or only a sign of life. */
  sign(nowMs: number): void {
    const silence = (nowMs - this.#now.lastReportAtMs) / 1000;
    const isMeasured = this.#now.phase !== 'preparing' && silence > (this.#now.longestSilenceSeconds ?? 0);
    this.#now = {
      ...this.#now,
      lastReportAtMs: nowMs,
      ...(isMeasured ? { longestSilenceSeconds: silence } : {}),
    };
  }

  wake(nowMs: number): void {
    this.#timeLeft.wake(nowMs);
    this.#now = { ...this.#now, lastReportAtMs: nowMs };
  }

  /** @param event The last that was told. */
  apply(event: RunEvent, nowMs: number): void {
    this.sign(nowMs);
    this.#timeLeft.apply(event, nowMs);
    if (event.kind !== 'warning') this.#now = { ...this.#now, fold: event.kind === 'status' ? event.fold : undefined };
    if (event.kind === 'step') this.#step(event, nowMs);
    if (event.kind === 'states') this.#sends(event, nowMs);
    if (event.kind === 'evaluation' && event.hospital !== null) {
      if (event.setting === 'localOnly') this.#change(event.hospital, { state: 'sent', sentAtMs: nowMs });
      this.#nobody();
    }
    if (event.kind === 'contribution') {
      this.#change(event.hospital, { state: 'sent', sentAtMs: nowMs });
      this.#nobody();
    }
    this.#settle(nowMs);
  }

  #settle(nowMs: number): void {
    const { phase, round } = phaseOf(this.#told, this.#isLocal);
    const before = this.#now;
    if (before.phase === phase && before.round === round) return;
    this.#now = { ...before, phase, round, phaseStartedAtMs: nowMs, hospital: null, step: 0, steps: 0 };
    // A round that is combined keeps who sent what and when, until the next begins.
    if (phase !== 'round' && phase !== 'alone') return;
    const isOver = (id: string): boolean =>
      phase === 'round' ? hasSent(this.#told, round, id) : hasTrainedAlone(this.#told, id);
    const hospitals = (this.#told.plan?.federation?.hospitals ?? []).map(({ id }): HospitalNow => ({
      ...atRest,
      id,
      state: isOver(id) ? 'sent' : 'waiting',
    }));
    this.#now = { ...this.#now, hospitals, ...(phase === 'round' ? { roundStartedAtMs: nowMs } : {}) };
  }

  #step(event: EventOf<'step'>, nowMs: number): void {
    const { setting, hospital, round, step, steps, loss, seconds } = event;
    this.#now = { ...this.#now, stepSeconds: seconds, hospital, step, steps, states: null };
    if (setting === 'localOnly' && hospital !== null)
      return this.#trains(hospital, { step, steps }, { loss, seconds }, nowMs);
    if (setting !== 'federated' || round === null) return;
    // The event counts over all rounds, people look at this one.
    const federation = this.#told.plan?.federation;
    const aRound = Math.round(steps / (federation?.rounds ?? 1));
    const { before = (round - 1) * aRound, ahead = steps - before - aRound } = event;
    const own = { step: step - before, steps: steps - before - ahead };
    if (hospital === null) return this.#serverTrains(own, nowMs);
    // Nobody in particular is at work where all take every step together.
    const isTogether = federation?.together === 'steps';
    this.#now = { ...this.#now, ...own, ...(isTogether ? { hospital: null, isTogether } : {}) };
    this.#trains(hospital, own, { loss, seconds }, nowMs);
  }

  #trains(
    hospital: string,
    own: { readonly step: number; readonly steps: number },
    { loss, seconds }: Pick<EventOf<'step'>, 'loss' | 'seconds'>,
    nowMs: number,
  ): void {
    const startedAtMs = this.#now.hospitals.find(({ id }) => id === hospital)?.startedAtMs ?? null;
    const isLast = own.step === own.steps;
    this.#change(hospital, {
      ...own,
      loss,
      state: isLast ? 'checking' : 'training',
      startedAtMs: startedAtMs ?? Math.round(nowMs - seconds * 1000),
      trainedAtMs: isLast ? nowMs : null,
    });
  }

  /** One hospital after the other; those before it have sent. */
  #sends({ hospital, doneBytes, totalBytes }: EventOf<'states'>, nowMs: number): void {
    const hospitals = this.#now.hospitals.map((one): HospitalNow =>
      one.state === 'sending' && one.id !== hospital ? { ...one, state: 'sent', sentAtMs: nowMs } : one,
    );
    this.#now = { ...this.#now, states: doneBytes < totalBytes ? { doneBytes, totalBytes } : null, hospitals };
    if (hospital !== null) this.#change(hospital, { state: 'sending' });
  }

  /** Behind a cut, which it does once every hospital has sent. */
  #serverTrains(own: { readonly step: number; readonly steps: number }, nowMs: number): void {
    const hospitals = this.#now.hospitals.map((one): HospitalNow =>
      one.state === 'sent' ? one : { ...one, state: 'sent', sentAtMs: nowMs },
    );
    this.#now = { ...this.#now, ...own, hospitals };
  }

  #nobody(): void {
    this.#now = { ...this.#now, hospital: null, step: 0, steps: 0 };
  }

  #change(id: string, change: Partial<HospitalNow>): void {
    const hospitals = this.#now.hospitals.map((one) => (one.id === id ? { ...one, ...change } : one));
    this.#now = { ...this.#now, hospitals };
  }
}
