// The federated part of a simulation on real processes: a server and one enclave process for each hospital, over local
// sockets, with simulated evidence. What they tell comes out in one fixed order, whoever was faster: round by round, hospital
// by hospital; so that a run that was interrupted tells the same as one that was not.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expectDefined } from '../base/expect.ts';
import { throwIfCancelled } from '../base/failure.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import type { EngineLender } from '../engine/remote/engine-lender.ts';
import { HospitalKilled, startHospital, type DataKeeper, type HospitalProcess } from '../host/hospital-host.ts';
import { openRelay, type Relay } from '../host/relay.ts';
import type { HospitalEvent } from '../protocol/study/hospital-events.ts';
import type { Exchanged, RunEvent } from '../protocol/results/run-events.ts';
import { decodeTensorFrame } from '../protocol/wire/tensor-frame.ts';
import { formatBytes } from '../report/format.ts';
import { measured } from './measured.ts';
import type { OrderedTurns } from './ordered-turns.ts';
import { localSocket } from '../host/local-socket.ts';
import { simulatedServer, startServerChild, type ServerChild } from './server-child.ts';
import type { SimulatedStudy } from './simulated-study.ts';

type Of<Kind extends HospitalEvent['kind']> = Extract<HospitalEvent, { kind: Kind }>;

/** What a hospital has of a round's result, and what each exchanged since its contribution was told. */
type CompletedRound = {
  readonly kind: 'round-completed';
  readonly event: Of<'published'>;
  readonly adapter: NamedTensors;
  readonly exchange: readonly Exchanged[];
};
type Told = RunEvent | CompletedRound;

/** A process that dies so often in a row before it did anything will not get further. */
const mostVainStarts = 5;

type ToldRound = {
  steps: Of<'step'>[];
  own: Of<'evaluation'> | null;
  contributed: Of<'contributed'> | null;
  published: Of<'published'> | null;
};

/** How many steps and whatever else of a round was told in an earlier process of the simulation. */
export type ToldBefore = {
  readonly steps: ReadonlyMap<string, number>;
  readonly evaluations: ReadonlySet<string>;
  readonly contributions: ReadonlySet<string>;
  readonly rounds: number;
};
export const placeOf = (round: number, hospital: string): string => `${round} ${hospital}`;

export type FaultHooks = {
  readonly onEvent: (federation: ProcessFederation, hospital: string, event: HospitalEvent) => void;
};

type ProcessFederationOptions = {
  readonly study: SimulatedStudy;
  readonly signal: AbortSignal;
  readonly turns: OrderedTurns;
  readonly hooks: FaultHooks | null;
  /** Gives the hospitals their rows where these are a registered dataset's. */
  readonly data: DataKeeper | null;
  /** Computes for the hospitals whose jobs say so. */
  readonly engine: EngineLender;
};

export class ProcessFederation {
  readonly study: SimulatedStudy;
  readonly #signal: AbortSignal;
  readonly #turns: OrderedTurns;
  readonly #hooks: FaultHooks | null;
  readonly #data: DataKeeper | null;
  readonly #engine: EngineLender;
  readonly #told = new Map<string, ToldRound>();
  /** The newest round whose result each hospital has. A server that trains by itself does not wait for who was away. */
  readonly #newest = new Map<string, number>();
  /** Since it was last told. */
  readonly #bytes = new Map<string, Exchanged>();
  readonly #running = new Map<string, HospitalProcess>();
  readonly #notes: string[] = [];
  readonly #begunAgain = new Set<string>();
  readonly #finished = new Set<string>();
  readonly #delays = new Map<string, { milliseconds: number; messages: number }>();
  readonly #socket = localSocket();
  #server: ServerChild | null = null;
  #restarting: Promise<void> = Promise.resolve();
  #fault: unknown = null;
  #wake: (() => void) | null = null;
  #isOver = false;

  constructor({ study, signal, turns, hooks, data, engine }: ProcessFederationOptions) {
    this.study = study;
    this.#signal = signal;
    this.#turns = turns;
    this.#hooks = hooks;
    this.#data = data;
    this.#engine = engine;
  }

  /** Runs to the end of the last round. Leaves out what was told already. @throws Failure; the signal's reason. */
  async *run(already: ToldBefore): AsyncGenerator<Told, void, void> {
    const { hospitals, rounds } = this.study.terms;
    const onAbort = (): void => this.#wake?.();
    this.#signal.addEventListener('abort', onAbort, { once: true });
    try {
      this.#server = await startServerChild(this.study, this.#socket.path);
      for (const hospital of hospitals) void this.#keepRunning(hospital);
      for (let round = already.rounds + 1; round <= rounds; round++) {
        if (this.study.terms.steps !== undefined) yield* this.#ofSteps(round, already);
        for (const hospital of hospitals) yield* this.#ofHospital(round, hospital, already);
        yield* this.#ofRound(round);
      }
      while (this.#finished.size < hospitals.length) await this.#news();
      yield* this.#takeNotes();
    } finally {
      this.#signal.removeEventListener('abort', onAbort);
      await this.#end();
    }
  }

  process(hospital: string): HospitalProcess | undefined {
    return this.#running.get(hospital);
  }

  note(message: string): void {
    this.#notes.push(message);
    this.#wake?.();
  }

  delay(hospital: string, milliseconds: number, messages: number): void {
    this.#delays.set(hospital, { milliseconds, messages });
  }

  /** Kills the server and starts it again at the same place. */
  restartServer(): void {
    this.#restarting = this.#restarting
      .then(async () => {
        await this.#server?.kill();
        if (!this.#isOver) this.#server = await startServerChild(this.study, this.#socket.path);
      })
      .catch((error: unknown) => this.#fail(error));
  }

  async *#ofHospital(round: number, hospital: string, already: ToldBefore): AsyncGenerator<Told, void, void> {
    const place = placeOf(round, hospital);
    // Steps that all took together were told by step.
    let steps = this.study.terms.steps === undefined ? (already.steps.get(place) ?? 0) : Infinity;
    for (;;) {
      const told = this.#toldOf(round, hospital);
      yield* this.#takeNotes();
      for (; steps < told.steps.length; steps++) yield this.#stepOf(hospital, expectDefined(told.steps[steps], 'step'));
      if (told.contributed !== null) {
        const { own, contributed } = told;
        if (own !== null && !already.evaluations.has(place)) {
          const { metrics, confusion } = own;
          yield measured('federated', hospital, round, 'validation', { metrics, confusion });
        }
        if (!already.contributions.has(place)) {
          yield { ...contributed, kind: 'contribution', ...this.#takeBytes(hospital) };
        }
        return;
      }
      if (this.#hasPassed(round, hospital)) return;
      await this.#news();
    }
  }

  /**
   * Of hospitals that train together: all that they tell of one step, then of the next. A step begins when everybody who was asked has
   * answered the one before, so whoever tells of a later one says that this one is complete: not everybody is asked in each.
   */
  async *#ofSteps(round: number, already: ToldBefore): AsyncGenerator<Told, void, void> {
    const { hospitals } = this.study.terms;
    const places = new Map(hospitals.map((name) => [name, already.steps.get(placeOf(round, name)) ?? 0]));
    for (;;) {
      yield* this.#takeNotes();
      const heads = hospitals.map((hospital) => {
        const { steps, contributed } = this.#toldOf(round, hospital);
        const event = steps[places.get(hospital) ?? 0];
        const isOver = contributed !== null || this.#hasPassed(round, hospital);
        return { hospital, event, isOpen: event === undefined && !isOver, newest: steps.at(-1)?.step ?? 0 };
      });
      const next = heads.reduce((least, head) =>
        (head.event?.step ?? Infinity) < (least.event?.step ?? Infinity) ? head : least,
      );
      const isComplete = heads.some(({ newest }) => newest > (next.event?.step ?? Infinity));
      if (!isComplete && heads.some(({ isOpen }) => isOpen)) await this.#news();
      else if (next.event === undefined) break;
      else {
        places.set(next.hospital, (places.get(next.hospital) ?? 0) + 1);
        yield this.#stepOf(next.hospital, next.event);
      }
    }
  }

  async *#ofRound(round: number): AsyncGenerator<Told, void, void> {
    const { hospitals, rounds } = this.study.terms;
    const hospital = expectDefined(hospitals[0], 'hospital');
    for (;;) {
      yield* this.#takeNotes();
      const { published } = this.#toldOf(round, hospital);
      if (published !== null) {
        const bytes = await readFile(join(this.study.folder, hospital, 'rounds', `${round}.adapter`));
        const adapter = expectDefined(decodeTensorFrame(bytes).tensors, 'adapter');
        // Everybody has taken the last adapter before anybody is stopped, and before what it cost is told.
        if (round === rounds) while (this.#finished.size < hospitals.length) await this.#news();
        const exchange = hospitals.map((name) => this.#takeBytes(name));
        yield { kind: 'round-completed', event: published, adapter, exchange };
        this.#forget(round);
        return;
      }
      if (this.#hasPassed(round, hospital)) return this.#forget(round);
      await this.#news();
    }
  }

  /** Counted over all rounds. Behind a cut it is nobody's in particular. */
  #stepOf(hospital: string, event: Of<'step'>): RunEvent {
    const { rounds, recipe } = this.study.terms;
    const { round, step, steps, before, ahead } = event;
    const [earlier, later] = [before ?? (round - 1) * steps, ahead ?? (rounds - round) * steps];
    const position = { step: earlier + step, steps: earlier + steps + later };
    return { ...event, ...position, setting: 'federated', hospital: recipe.split === undefined ? hospital : null };
  }

  /** Nothing more of this round will come from the hospital: it missed the result. */
  #hasPassed(round: number, hospital: string): boolean {
    return (this.#newest.get(hospital) ?? 0) > round;
  }

  *#takeNotes(): Generator<RunEvent, void, void> {
    for (const message of this.#notes.splice(0)) yield { kind: 'status', message };
  }

  async #news(): Promise<void> {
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

  #toldOf(round: number, hospital: string): ToldRound {
    const place = placeOf(round, hospital);
    const told = this.#told.get(place) ?? { steps: [], own: null, contributed: null, published: null };
    this.#told.set(place, told);
    return told;
  }

  #forget(round: number): void {
    for (const hospital of this.study.terms.hospitals) this.#told.delete(placeOf(round, hospital));
  }

  #takeBytes(hospital: string): Exchanged {
    const bytes = this.#bytes.get(hospital);
    this.#bytes.delete(hospital);
    return bytes ?? { hospital, bytesUp: 0, bytesDown: 0 };
  }

  /** Starts a hospital again when it was killed; whatever else ends it ends the run. */
  async #keepRunning(hospital: string): Promise<void> {
    const job = this.study.job(hospital, simulatedServer);
    let vainStarts = 0;
    while (!this.#finished.has(hospital) && !this.#isOver) {
      const engine = this.#engine.lend();
      const started = startHospital({
        job,
        openRelay: (server, listener) => this.#relay(hospital, server, listener),
        turns: this.#turns.of(hospital),
        ...(this.#data === null ? {} : { data: this.#data }),
        compute: engine.answer,
        onEvent: (event) => {
          if (event.kind === 'finished') this.#finished.add(hospital);
          if (event.kind !== 'connecting' && event.kind !== 'verified') vainStarts = 0;
          this.#heard(hospital, event);
        },
        onBytes: (up, down) => {
          const { bytesUp, bytesDown } = this.#takeBytes(hospital);
          this.#bytes.set(hospital, { hospital, bytesUp: bytesUp + up, bytesDown: bytesDown + down });
        },
      });
      this.#running.set(hospital, started);
      try {
        await started.ended;
      } catch (error) {
        const isHopeless = !(error instanceof HospitalKilled) || ++vainStarts > mostVainStarts;
        if (isHopeless && !this.#isOver) return this.#fail(error);
      }
      if (!this.#isOver) await engine.end();
    }
    this.#wake?.();
  }

  #relay(...[hospital, server, listener]: [string, ...Parameters<typeof openRelay>]): Relay {
    const relay = openRelay(server, listener, '', this.#socket.path);
    return {
      ...relay,
      send: async (bytes) => {
        const delay = this.#delays.get(hospital);
        if (delay !== undefined && delay.messages > 0) {
          delay.messages--;
          await pause(delay.milliseconds);
        }
        await relay.send(bytes);
      },
    };
  }

  #warned(hospital: string, { code, message }: Extract<HospitalEvent, { kind: 'warning' }>): void {
    if (code !== 'begun-again') return this.note(`${hospital}: ${message}`);
    // Every hospital hears of it, and again after its restart; it is told once.
    if (!this.#begunAgain.has(message)) this.note(message);
    this.#begunAgain.add(message);
  }

  #heard(hospital: string, event: HospitalEvent): void {
    switch (event.kind) {
      case 'step': {
        const { steps } = this.#toldOf(event.round, hospital);
        // A process that was killed tells its last step again.
        if (event.step > (steps.at(-1)?.step ?? 0)) steps.push(event);
        break;
      }
      case 'server-step':
        // Every hospital hears of it; it is told once.
        if (hospital === this.study.terms.hospitals[0])
          this.#toldOf(event.round, hospital).steps.push({ ...event, kind: 'step' });
        break;
      case 'states':
        if (event.doing === 'send' && event.done === event.parts && event.totalBytes > 0)
          this.note(`${hospital} has sent its hidden states, sealed: ${formatBytes(event.totalBytes)}.`);
        break;
      case 'evaluation':
        this.#toldOf(event.round, hospital).own ??= event;
        break;
      case 'contributed':
        this.#toldOf(event.round, hospital).contributed ??= event;
        break;
      case 'published':
        this.#toldOf(event.round, hospital).published ??= event;
        this.#newest.set(hospital, event.round);
        break;
      case 'warning':
        this.#warned(hospital, event);
        break;
      case 'connecting':
      case 'verified':
      case 'refused':
      case 'offline':
      case 'announced':
      case 'status':
      case 'left':
      case 'finished':
      case 'waiting':
      case 'count':
      case 'counts-sent':
      case 'alone-step':
      case 'compared':
    }
    this.#hooks?.onEvent(this, hospital, event);
    this.#wake?.();
  }

  async #end(): Promise<void> {
    this.#isOver = true;
    for (const hospital of this.#running.values()) hospital.stop();
    await Promise.all([...this.#running.values()].map(async ({ ended }) => await ended.catch(() => {})));
    await this.#restarting;
    await this.#server?.stop();
    this.#socket.remove();
  }
}
