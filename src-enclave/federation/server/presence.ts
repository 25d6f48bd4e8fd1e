// Tracks which hospitals are connected and when each was last heard from, and detects two computers that use the same key.

import type { Clock } from '../../common/base/clock.ts';
import { Failure } from '../../common/base/failure.ts';
import type { TransferTransport } from '../../security/channel/transfers.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { progressNoteSchema, type ProgressNote, type WaitNote } from '../../common/schemas/study/study.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import type { CoordinatorState } from '../coordinators/coordinator-snapshot.ts';
import { deadlineOf, shortageOf } from '../coordinators/office-orders.ts';
import { lateIn } from '../coordinators/response-times.ts';

/** The shortest wait that is reported to hospitals. Shorter waits occur in every step. */
const longWaitMs = 3000;
const maxNamed = 5;

type Heard = { readonly atMs: number; readonly progress: ProgressNote | null };

type HospitalStatus = {
  readonly hospital: string;
  readonly isConnected: boolean;
  readonly lastHeardMs: number | null;
  readonly progress: ProgressNote | null;
};

export class Presence {
  readonly #clock: Clock;
  readonly #connected = new Map<string, TransferTransport>();
  readonly #heard = new Map<string, Heard>();
  /** For each hospital, the id of the process that was admitted last, and the ids of the processes that it replaced. */
  readonly #processes = new Map<string, { readonly current: string; readonly replaced: ReadonlySet<string> }>();
  /** The wait notice that was last sent on each connection. */
  readonly #lastWaitNotice = new WeakMap<TransferTransport, string>();
  /** The departed hospitals that each connection has already been told about. */
  readonly #notifiedDepartures = new WeakMap<TransferTransport, readonly string[]>();
  /** What each connection was last told about its own lateness. */
  readonly #notifiedLateness = new WeakMap<TransferTransport, string>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get names(): readonly string[] {
    return [...this.#connected.keys()];
  }

  of(hospital: string): TransferTransport | undefined {
    return this.#connected.get(hospital);
  }

  heard(hospital: string): Heard | undefined {
    return this.#heard.get(hospital);
  }

  /**
   * Detects a copied key. If a replaced process reconnects while its replacement is still connected, they must be two computers.
   * @param process The random id of the hospital's process.
   * @throws Failure folder-copied.
   */
  expectAlone(hospital: string, process: string): void {
    const known = this.#processes.get(hospital);
    if (known?.replaced.has(process) === true && this.#connected.has(hospital))
      throw new Failure(
        'folder-copied',
        `Another computer is connected with the key of ${hospital}, from a copy of its study folder. Stop Cloister on one of the two computers.`,
      );
    if (known?.current === process) return;
    const replaced = known === undefined ? [] : [...known.replaced, known.current];
    this.#processes.set(hospital, { current: process, replaced: new Set(replaced.slice(-16)) });
  }

  /** Registers a hospital's connection and closes its previous one. */
  enter(hospital: string, connection: TransferTransport): void {
    this.close(hospital);
    this.#connected.set(hospital, connection);
    this.hear(hospital);
  }

  /** Records a progress note from a hospital. @throws ChannelError transfer-malformed. */
  note(hospital: string, bytes: Uint8Array): void {
    try {
      this.hear(hospital, progressNoteSchema.parse(JSON.parse(Buffer.from(bytes).toString('utf8'))));
    } catch (error) {
      throw new ChannelError('transfer-malformed', { cause: error });
    }
  }

  /**
   * Tells each hospital which hospitals it is waiting for, when that wait is over, which hospitals have left, and whether it is late
   * itself. Each notice is sent once.
   */
  announceWaiting(state: CoordinatorState, awaited: readonly string[]): void {
    const sinceMs = Math.floor(state.waitingSinceMs);
    const isLong = this.#clock.now() - sinceMs >= longWaitMs && !state.steering.isPaused;
    const hospitals = awaited.slice(0, maxNamed);
    const others = awaited.length - hospitals.length;
    const over: WaitNote = { hospitals: [], others: 0, sinceMs: 0, deadlineMs: null };
    const shortage = shortageOf(state);
    const outlook = shortage
      ? { deadlineMs: null, shortage: { ...shortage, left: shortage.left.slice(0, maxNamed), away: hospitals } }
      : { deadlineMs: deadlineOf(state) };
    const wait = isLong && awaited.length > 0 ? { hospitals, others, sinceMs, ...outlook } : over;
    const [waitText, overText] = [JSON.stringify(wait), JSON.stringify(over)];
    const atWork = new Set(awaited);
    const lateness = lateIn(state.timings);
    for (const [hospital, connection] of this.#connected) {
      const [note, text] = atWork.has(hospital) ? [over, overText] : [wait, waitText];
      const known = this.#notifiedDepartures.get(connection) ?? [];
      const left = state.left.filter((other) => other !== hospital && !known.includes(other)).slice(0, maxNamed);
      const own = lateness.get(hospital);
      const news = `${own?.missed} ${own?.state}`;
      const late = news === this.#notifiedLateness.get(connection) ? undefined : own;
      if (left.length === 0 && !late && text === (this.#lastWaitNotice.get(connection) ?? overText)) continue;
      this.#lastWaitNotice.set(connection, text);
      this.#notifiedDepartures.set(connection, [...known, ...left]);
      if (late) this.#notifiedLateness.set(connection, news);
      // A failed send is ignored, because a hospital that lost its connection gets the notice again when it rejoins.
      connection.note(Buffer.from(JSON.stringify({ ...note, late, ...(left.length > 0 && { left }) }))).catch(() => {});
    }
  }

  /** Returns the status of each hospital, for `cloister status`. */
  statusOf(hospitals: readonly string[]): readonly HospitalStatus[] {
    return hospitals.map((hospital) => ({
      hospital,
      isConnected: this.#connected.has(hospital),
      lastHeardMs: this.#heard.get(hospital)?.atMs ?? null,
      progress: this.#heard.get(hospital)?.progress ?? null,
    }));
  }

  hear(hospital: string, progress: ProgressNote | null = null): void {
    const known = this.#heard.get(hospital)?.progress ?? null;
    this.#heard.set(hospital, { atMs: this.#clock.now(), progress: progress ?? known });
  }

  close(hospital: string): void {
    const before = this.#connected.get(hospital);
    this.#connected.delete(hospital);
    before?.close();
  }

  /** Marks the hospital as disconnected, unless a newer connection has replaced this one. */
  ended(hospital: string, transport: Transport): void {
    if (this.#connected.get(hospital) === transport) this.#connected.delete(hospital);
  }
}
