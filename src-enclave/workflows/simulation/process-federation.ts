// Runs a simulated federation with the server and the hospitals of a real study, wherever they are placed, using simulated evidence. Their
// events are emitted in a fixed order, by round and then by hospital, regardless of timing. An interrupted run therefore reports the same
// events as an uninterrupted one.

import { join } from 'node:path';
import { expectDefined } from '../../common/base/expect.ts';
import { throwIfCancelled } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { Evaluation } from '../../ml/training/evaluation/evaluation.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { Exchanged, RunEvent } from '../../common/schemas/results/run-events.ts';
import { decodeTensorFrame } from '../../common/wire/tensor-frame.ts';
import { sumBy } from '../../common/base/sums.ts';
import type { Outlier } from '../../federation/coordinators/coordinator-snapshot.ts';
import { describeOutlier } from '../../federation/coordinators/outliers.ts';
import { formatBytes } from '../../reports/format.ts';
import { evaluationEvent } from './measured.ts';
import { ObservedProtections } from './observed-protections.ts';
import { RunningParties, type PartyOptions } from './running-parties.ts';
import type { SimulatedStudy } from './simulated-study.ts';
import { DeltaFiles } from '../../federation/shared/sparse-deltas.ts';
import { readStored } from '../../common/base/read-if-exists.ts';
import type { WarningCode } from '../../common/schemas/results/warning-code.ts';

type Of<Kind extends HospitalEvent['kind']> = Extract<HospitalEvent, { kind: Kind }>;

/** A round's result as a hospital received it, with the bytes that each hospital exchanged after its contribution was reported. */
export type CompletedRound = {
  readonly kind: 'round-completed';
  readonly event: Of<'published'>;
  readonly adapter: NamedTensors;
  readonly exchange: readonly Exchanged[];
  readonly evaluation: Evaluation | null;
};
type SimulationEvent = RunEvent | CompletedRound;

/** `restart` is the warning that precedes the first step after a restart with lower learning rates. */
type Step = Of<'step'> & { readonly restart?: string | undefined };

type RoundEvents = {
  steps: Step[];
  own: Of<'evaluation'> | null;
  shared: Evaluation | null;
  contributed: Of<'contributed'> | null;
  published: Of<'published'> | null;
};

/** What was already reported before the simulation was resumed. */
export type AlreadyReported = {
  /** The last step of each hospital in each round, numbered across all rounds. */
  readonly steps: ReadonlyMap<string, number>;
  readonly evaluations: ReadonlySet<string>;
  readonly contributions: ReadonlySet<string>;
  readonly restarts: ReadonlySet<string>;
  readonly rounds: number;
};
export const placeOf = (round: number, hospital: string): string => `${round} ${hospital}`;

export type FaultHooks = {
  readonly onEvent: (federation: ProcessFederation, hospital: string, event: HospitalEvent) => void;
};

type ProcessFederationOptions = PartyOptions & {
  readonly signal: AbortSignal;
  readonly hooks: FaultHooks | null;
  /** True to report a round only with the server's evaluation, unless a restart of the server has lost that. */
  readonly awaitsEvaluation?: boolean;
};

export class ProcessFederation {
  readonly study: SimulatedStudy;
  readonly protections = new ObservedProtections();
  readonly #parties: RunningParties;
  readonly #signal: AbortSignal;
  readonly #hooks: FaultHooks | null;
  readonly #awaitsEvaluation: boolean;
  readonly #roundEvents = new Map<string, RoundEvents>();
  /** The latest round whose result each hospital has. In split training, the server does not wait for a hospital that was away. */
  readonly #newest = new Map<string, number>();
  /** The bytes that each hospital has exchanged since they were last reported. */
  readonly #bytes = new Map<string, Exchanged>();
  readonly #notes: RunEvent[] = [];
  /** The warning that belongs to each hospital's next step. */
  readonly #restartOf = new Map<string, string>();
  readonly #reportedRestarts = new Set<string>();
  readonly #computedStates = new Map<string, Of<'states'>>();
  readonly #haveSentStates = new Set<string>();
  /** The hospitals that have replayed their journals, which each does at its start. */
  readonly #haveReplayed = new Set<string>();
  #fault: unknown = null;
  #wake: (() => void) | null = null;

  constructor({ signal, hooks, awaitsEvaluation = false, ...options }: ProcessFederationOptions) {
    this.study = options.study;
    this.#signal = signal;
    this.#hooks = hooks;
    this.#awaitsEvaluation = awaitsEvaluation;
    this.#parties = new RunningParties(options, {
      onEvent: (hospital, event, isReplayed) => {
        if (!isReplayed) this.#haveReplayed.add(hospital);
        this.#onHospitalEvent(hospital, event);
      },
      onBytes: (hospital, up, down) => {
        const { bytesUp, bytesDown } = this.#takeBytes(hospital);
        this.#bytes.set(hospital, { hospital, bytesUp: bytesUp + up, bytesDown: bytesDown + down });
      },
      onDisclosed: (disclosures) => this.protections.disclosed(disclosures),
      onOutlier: (outlier) => this.#onOutlier(outlier),
      onFault: (error) => this.#fail(error),
    });
  }

  /** True once every hospital has sent its hidden states. */
  get hasAllStates(): boolean {
    return this.#haveSentStates.size === this.study.terms.hospitals.length;
  }

  /** Runs to the end of the last round, skipping events that were already reported. @throws Failure, or the signal's reason. */
  async *run(already: AlreadyReported): AsyncGenerator<SimulationEvent, void, void> {
    const { hospitals } = this.study.terms;
    const { mode, rounds } = this.study.terms.recipe.federation;
    const onAbort = (): void => this.#wake?.();
    this.#signal.addEventListener('abort', onAbort, { once: true });
    try {
      await this.#parties.start();
      for (let round = already.rounds + 1; round <= rounds; round++) {
        if (mode === 'steps') yield* this.#ofSteps(round, already);
        for (const hospital of hospitals) yield* this.#ofHospital(round, hospital, already);
        yield* this.#ofRound(round);
      }
      while (this.#parties.finished.size < hospitals.length) await this.#waitForEvent();
      yield* this.#takeNotes();
    } finally {
      this.#signal.removeEventListener('abort', onAbort);
      await this.#parties.end();
    }
  }

  note(message: string, code?: WarningCode): void {
    this.#notes.push(code === undefined ? { kind: 'status', message } : { kind: 'warning', code, message });
    this.#wake?.();
  }

  /** Kills the server and restarts it on the same socket. */
  restartServer(): void {
    this.#parties.restartServer();
  }

  async *#ofHospital(
    round: number,
    hospital: string,
    already: AlreadyReported,
  ): AsyncGenerator<SimulationEvent, void, void> {
    const place = placeOf(round, hospital);
    if (already.contributions.has(place)) return;
    // In synchronous training, the steps have already been reported in step order.
    let steps = this.study.terms.recipe.federation.mode !== 'steps' ? 0 : Infinity;
    for (;;) {
      const told = this.#eventsOf(round, hospital);
      yield* this.#takeNotes();
      for (; steps < told.steps.length; steps++)
        yield* this.#ofStep(hospital, expectDefined(told.steps[steps], 'step'), already);
      if (told.contributed !== null) {
        const { own, contributed } = told;
        if (own !== null && !already.evaluations.has(place)) {
          const { metrics, confusion } = own;
          yield evaluationEvent('federated', hospital, round, 'validation', { metrics, confusion });
        }
        yield { ...contributed, kind: 'contribution', ...this.#takeBytes(hospital) };
        return;
      }
      if (this.#hasResult(round, hospital)) return;
      await this.#waitForEvent();
    }
  }

  /**
   * Emits the events of synchronous training step by step. Not every hospital is asked in every step, but a step begins only when all that
   * were asked have answered the previous one. An event of a later step therefore shows that this step is complete, except
   * for a hospital that has yet to replay it after a resume.
   */
  async *#ofSteps(round: number, already: AlreadyReported): AsyncGenerator<SimulationEvent, void, void> {
    const { hospitals } = this.study.terms;
    const places = new Map<string, number>();
    for (;;) {
      yield* this.#takeNotes();
      const heads = hospitals.map((hospital) => {
        const { steps, contributed } = this.#eventsOf(round, hospital);
        const event = steps[places.get(hospital) ?? 0];
        const isOver = contributed !== null || this.#hasResult(round, hospital);
        return { hospital, event, isOpen: event === undefined && !isOver, newest: steps.at(-1)?.step ?? 0 };
      });
      const next = heads.reduce((least, head) =>
        (head.event?.step ?? Infinity) < (least.event?.step ?? Infinity) ? head : least,
      );
      const isComplete = heads.some(({ newest }) => newest > (next.event?.step ?? Infinity));
      const isAwaited = heads.some(
        ({ hospital, isOpen }) => isOpen && !(isComplete && this.#haveReplayed.has(hospital)),
      );
      if (isAwaited) await this.#waitForEvent();
      else if (next.event === undefined) break;
      else {
        places.set(next.hospital, (places.get(next.hospital) ?? 0) + 1);
        yield* this.#ofStep(next.hospital, next.event, already);
      }
    }
  }

  async *#ofRound(round: number): AsyncGenerator<SimulationEvent, void, void> {
    const { hospitals } = this.study.terms;
    const { rounds } = this.study.terms.recipe.federation;
    const hospital = expectDefined(hospitals[0], 'hospital');
    for (;;) {
      yield* this.#takeNotes();
      const { published, shared: evaluation } = this.#eventsOf(round, hospital);
      const isOver = this.#parties.finished.has(hospital) || this.#eventsOf(round + 1, hospital).steps.length > 0;
      const isEvaluated = !this.#awaitsEvaluation || evaluation !== null || isOver || this.#hasPassed(round, hospital);
      if (published !== null && isEvaluated) {
        const bytes = await readStored(join(this.study.folder, hospital, 'rounds', `${round}.adapter`));
        const sent = expectDefined(decodeTensorFrame(bytes).tensors, 'adapter');
        const adapter = new DeltaFiles(this.study.serverState).attach(sent);
        // Wait until every hospital has the final adapter before any is stopped and before the traffic is reported.
        if (round === rounds) while (this.#parties.finished.size < hospitals.length) await this.#waitForEvent();
        const exchange = hospitals.map((name) => this.#takeBytes(name));
        yield { kind: 'round-completed', event: published, adapter, exchange, evaluation };
        this.#forget(round);
        return;
      }
      if (this.#hasPassed(round, hospital)) return this.#forget(round);
      await this.#waitForEvent();
    }
  }

  /** Reports a new step, numbered across all rounds. In split training, a step belongs to no particular hospital. */
  *#ofStep(hospital: string, { restart, ...event }: Step, already: AlreadyReported): Generator<RunEvent, void, void> {
    const { mode, rounds } = this.study.terms.recipe.federation;
    const { round, step, steps, before, ahead } = event;
    const [earlier, later] = [before ?? (round - 1) * steps, ahead ?? (rounds - round) * steps];
    const position = { step: earlier + step, steps: earlier + steps + later };
    if (position.step <= (already.steps.get(placeOf(round, hospital)) ?? 0)) return;
    if (restart !== undefined) {
      // In synchronous training, every hospital receives the warning, and receives it again when it reconnects.
      const isRepeated = mode === 'steps' && (already.restarts.has(restart) || this.#reportedRestarts.has(restart));
      this.#reportedRestarts.add(restart);
      if (!isRepeated) yield { kind: 'warning', code: 'begun-again', message: restart };
    }
    yield { ...event, ...position, setting: 'federated', hospital: mode === 'split' ? null : hospital };
  }

  /** Returns true if the hospital has this round's result or a later one, after which it trains and contributes nothing for the round. */
  #hasResult(round: number, hospital: string): boolean {
    return (this.#newest.get(hospital) ?? 0) >= round;
  }

  /** Returns true if the hospital already has a later round's result, so that no more events of this round will come from it. */
  #hasPassed(round: number, hospital: string): boolean {
    return (this.#newest.get(hospital) ?? 0) > round;
  }

  *#takeNotes(): Generator<RunEvent, void, void> {
    yield* this.#notes.splice(0);
  }

  async #waitForEvent(): Promise<void> {
    if (this.#fault === null && !this.#signal.aborted)
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    this.#wake = null;
    throwIfCancelled(this.#signal);
    if (this.#fault !== null) throw this.#fault;
  }

  #fail(error: unknown): void {
    this.#fault ??= error;
    this.#wake?.();
  }

  #eventsOf(round: number, hospital: string): RoundEvents {
    const place = placeOf(round, hospital);
    const told = this.#roundEvents.get(place) ?? {
      steps: [],
      own: null,
      shared: null,
      contributed: null,
      published: null,
    };
    this.#roundEvents.set(place, told);
    return told;
  }

  #forget(round: number): void {
    for (const hospital of this.study.terms.hospitals) this.#roundEvents.delete(placeOf(round, hospital));
  }

  #takeBytes(hospital: string): Exchanged {
    const bytes = this.#bytes.get(hospital);
    this.#bytes.delete(hospital);
    return bytes ?? { hospital, bytesUp: 0, bytesDown: 0 };
  }

  #warned(hospital: string, { code, message }: Extract<HospitalEvent, { kind: 'warning' }>): void {
    // The run's stages are derived from this warning.
    if (code === 'linear-stage-abandoned') return this.note(message, code);
    if (code === 'begun-again') this.#restartOf.set(hospital, message);
    else this.note(`${hospital}: ${message}`);
  }

  #onOutlier(outlier: Outlier): void {
    const code = 'contribution-stands-out';
    const note = { code, args: { round: outlier.round, hospital: outlier.participant } };
    this.#notes.push({ kind: 'warning', code, message: describeOutlier(outlier), note });
  }

  #addStep(hospital: string, step: Of<'step'>, isRepeated: boolean): void {
    const restart = this.#restartOf.get(hospital);
    this.#restartOf.delete(hospital);
    if (!isRepeated) this.#eventsOf(step.round, hospital).steps.push({ ...step, restart });
  }

  /** Reports the hidden states of all hospitals together. Those that have not begun are assumed to have the mean size. */
  #onStatesComputed(hospital: string, event: Of<'states'>): void {
    const begun = [...this.#computedStates.set(hospital, event).values()];
    const meanBytes = sumBy(begun, ({ totalBytes }) => totalBytes) / begun.length;
    const totalBytes = Math.round(meanBytes * this.study.terms.hospitals.length);
    this.#notes.push({ kind: 'states', hospital, doneBytes: sumBy(begun, ({ doneBytes }) => doneBytes), totalBytes });
  }

  #onHospitalEvent(hospital: string, event: HospitalEvent): void {
    switch (event.kind) {
      case 'step':
        // A process that was killed reports its last step again.
        this.#addStep(hospital, event, event.step <= (this.#eventsOf(event.round, hospital).steps.at(-1)?.step ?? 0));
        break;
      case 'server-step': {
        // Every hospital receives the server's steps, so only the first hospital's copy is reported.
        if (hospital !== this.study.terms.hospitals[0]) break;
        // A resumed server repeats the steps since its checkpoint. A restart repeats their numbers, with other rates after the first.
        const isSame = ({ step, learningRate }: Step) => step === event.step && learningRate === event.learningRate;
        const isRepeated = !this.#restartOf.has(hospital) && this.#eventsOf(event.round, hospital).steps.some(isSame);
        this.#addStep(hospital, { ...event, kind: 'step' }, isRepeated);
        break;
      }
      case 'states':
        if (event.doing === 'compute') this.#onStatesComputed(hospital, event);
        if (event.doing !== 'send' || event.done !== event.parts) break;
        this.#haveSentStates.add(hospital);
        if (event.totalBytes > 0)
          this.note(`${hospital} has sent ${formatBytes(event.totalBytes)} of encrypted hidden states.`);
        break;
      case 'evaluation':
        if (!event.isShared) this.#eventsOf(event.round, hospital).own ??= event;
        else this.#eventsOf(event.round, hospital).shared ??= { metrics: event.metrics, confusion: event.confusion };
        break;
      case 'contributed':
        this.#eventsOf(event.round, hospital).contributed ??= event;
        break;
      case 'published':
        this.#eventsOf(event.round, hospital).published ??= event;
        this.#newest.set(hospital, event.round);
        break;
      case 'warning':
        this.#warned(hospital, event);
        break;
      case 'verified':
        this.protections.verifiers.add(hospital);
        break;
      case 'connecting':
      case 'refused':
      case 'offline':
      case 'announced':
      case 'status':
      case 'standing':
      case 'left':
      case 'finished':
      case 'waiting':
      case 'count':
      case 'counts-sent':
      case 'members':
      case 'alone-step':
      case 'working':
      case 'compared':
    }
    this.#hooks?.onEvent(this, hospital, event);
    this.#wake?.();
  }
}
