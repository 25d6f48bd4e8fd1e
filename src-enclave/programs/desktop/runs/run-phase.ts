// Derives from a run's events what it is doing right now: the phase, which hospital is working, and its progress. The phase is computed
// from what is already complete, so it is also correct for a resumed run. Times are those at which the events were received.

import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { HospitalNow, RunNow } from '../../../common/schemas/results/run-record.ts';
import type { EventOf, RunHistory } from '../../../reports/run-history.ts';
import { TimeLeft } from '../../../workflows/runs/plan/time-left.ts';
import { modeOf } from '../../../common/schemas/results/run-plan.ts';
import { roundsOf } from '../../../common/schemas/recipe.ts';

/** True for the round of the linear stage. Hospitals report their contribution to it with the first of many sums. */
function isLinearRound({ plan }: RunHistory, round: number): boolean {
  const federation = plan?.recipe.federation;
  return round === 1 && federation?.mode === 'steps' && federation.linear !== undefined;
}

const hasSent = (told: RunHistory, round: number, hospital: string): boolean =>
  !isLinearRound(told, round) && told.contributions.get(round)?.has(hospital) === true;

const hasTrainedLocalOnly = (told: RunHistory, hospital: string): boolean =>
  told.isMeasured({ setting: 'localOnly', hospital, round: null, split: 'test' });

function phaseOf(told: RunHistory, isLocal: boolean): Pick<RunNow, 'phase' | 'round'> {
  const { plan, result, roundsDone: round } = told;
  if (plan === null) return { phase: 'preparing', round };
  if (result !== null) return { phase: 'saving', round };
  if (plan.federation === null) return { phase: told.test === null ? 'training' : 'saving', round };
  const [{ hospitals, compare }, rounds] = [plan.federation, roundsOf(plan.recipe)];
  const shared = { setting: 'federated', hospital: null, round } as const;
  const isTested = told.isMeasured({ ...shared, split: 'test' });
  if (!isTested && !told.isMeasured({ ...shared, split: 'validation' }))
    return { phase: round === 0 ? 'baseline' : 'combining', round };
  if (round < rounds) {
    const isComplete = hospitals.every(({ id }) => hasSent(told, round + 1, id));
    return { phase: isComplete ? 'combining' : 'round', round: round + 1 };
  }
  if (!isTested) return { phase: 'testing', round };
  if (isLocal && !hospitals.every(({ id }) => hasTrainedLocalOnly(told, id))) return { phase: 'alone', round };
  const isCentralised = told.isMeasured({ setting: 'centralised', hospital: null, round: null, split: 'test' });
  return { phase: compare && !isCentralised ? 'centralised' : 'saving', round };
}

const atRest: Omit<HospitalNow, 'id'> = {
  state: 'waiting',
  step: 0,
  steps: 0,
  loss: null,
  startedAtMs: null,
  sentAtMs: null,
};

export class RunPlace {
  readonly #history: RunHistory;
  readonly #isLocal: boolean;
  readonly #timeLeft: TimeLeft;
  #now: RunNow;

  /** @param isLocal True if each hospital also trains a local-only model. */
  constructor(told: RunHistory, isLocal: boolean, nowMs: number) {
    this.#history = told;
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

  /** Records that the run is alive, because an event or a heartbeat has arrived. */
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

  /** @param event The latest event, which has already been applied to the history. */
  apply(event: RunEvent, nowMs: number): void {
    this.sign(nowMs);
    this.#timeLeft.apply(event, nowMs);
    if (event.kind !== 'warning') this.#now = { ...this.#now, fold: event.kind === 'status' ? event.fold : undefined };
    if (event.kind === 'step') this.#step(event, nowMs);
    if (event.kind === 'states') this.#sends(event, nowMs);
    if (event.kind === 'evaluation' && event.hospital !== null) {
      if (event.setting === 'localOnly') this.#change(event.hospital, { state: 'sent', sentAtMs: nowMs });
      this.#clearActiveHospital();
    }
    if (event.kind === 'contribution' && !isLinearRound(this.#history, event.round)) {
      this.#change(event.hospital, { state: 'sent', sentAtMs: nowMs });
      this.#clearActiveHospital();
    }
    this.#settle(nowMs);
  }

  #settle(nowMs: number): void {
    const { phase, round } = phaseOf(this.#history, this.#isLocal);
    const before = this.#now;
    if (before.phase === phase && before.round === round) return;
    this.#now = { ...before, phase, round, phaseStartedAtMs: nowMs, hospital: null, step: 0, steps: 0 };
    // Only these two phases reset the hospitals' states. A completed round keeps showing who sent what and when until the next one begins.
    if (phase !== 'round' && phase !== 'alone') return;
    const isOver = (id: string): boolean =>
      phase === 'round' ? hasSent(this.#history, round, id) : hasTrainedLocalOnly(this.#history, id);
    const hospitals = (this.#history.plan?.federation?.hospitals ?? []).map(({ id }): HospitalNow => ({
      ...atRest,
      id,
      state: isOver(id) ? 'sent' : 'waiting',
    }));
    this.#now = { ...this.#now, hospitals, ...(phase === 'round' ? { roundStartedAtMs: nowMs } : {}) };
    if (isLinearRound(this.#history, round)) this.#now = { ...this.#now, isTogether: true };
  }

  #step(event: EventOf<'step'>, nowMs: number): void {
    const { setting, hospital, round, step, steps, loss, seconds } = event;
    this.#now = { ...this.#now, stepSeconds: seconds, hospital, step, steps, states: null };
    if (setting === 'localOnly' && hospital !== null)
      return this.#trains(hospital, { step, steps }, { loss, seconds }, nowMs);
    if (setting !== 'federated' || round === null) return;
    // The event counts steps across all rounds, but the user is shown those of the current round.
    const { plan } = this.#history;
    const aRound = Math.round(steps / (plan?.recipe.federation?.rounds ?? 1));
    const { before = (round - 1) * aRound, ahead = steps - before - aRound } = event;
    const own = { step: step - before, steps: steps - before - ahead };
    if (hospital === null) return this.#serverTrains(own, nowMs);
    // In synchronous training all hospitals take every step, so no single one is shown as working.
    const isTogether = plan !== null && modeOf(plan) === 'steps';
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
    });
  }

  /** Tracks the sending of hidden states. Hospitals send one after another, so the previous sender has finished. */
  #sends({ hospital, doneBytes, totalBytes }: EventOf<'states'>, nowMs: number): void {
    const hospitals = this.#now.hospitals.map((one): HospitalNow =>
      one.state === 'sending' && one.id !== hospital ? { ...one, state: 'sent', sentAtMs: nowMs } : one,
    );
    this.#now = { ...this.#now, states: doneBytes < totalBytes ? { doneBytes, totalBytes } : null, hospitals };
    if (hospital !== null) this.#change(hospital, { state: 'sending' });
  }

  /** Tracks the server's steps in split training, which begin once every hospital has sent its hidden states. */
  #serverTrains(own: { readonly step: number; readonly steps: number }, nowMs: number): void {
    const hospitals = this.#now.hospitals.map((one): HospitalNow =>
      one.state === 'sent' ? one : { ...one, state: 'sent', sentAtMs: nowMs },
    );
    this.#now = { ...this.#now, ...own, hospitals };
  }

  #clearActiveHospital(): void {
    this.#now = { ...this.#now, hospital: null, step: 0, steps: 0 };
  }

  #change(id: string, change: Partial<HospitalNow>): void {
    const hospitals = this.#now.hospitals.map((one) => (one.id === id ? { ...one, ...change } : one));
    this.#now = { ...this.#now, hospitals };
  }
}
