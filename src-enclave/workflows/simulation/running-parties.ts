// Keeps the server and the hospitals of a simulated study running. A hospital is started again whenever it is killed or needs a new pad
// book.

import { hasCode } from '../../common/base/failure.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { Outlier } from '../../federation/coordinators/coordinator-snapshot.ts';
import type { EngineLender } from '../../ml/engine/remote/engine-lender.ts';
import { grantJson } from '../../security/storage/key-grant.ts';
import type { DataKeeper } from '../host/hospital-host.ts';
import type { OrderedTurns } from './ordered-turns.ts';
import { simulatedServer, type Placement, type RunningHospital, type VirtualHospital } from './placement.ts';
import type { SimulatedStudy } from './simulated-study.ts';

/** The maximum number of consecutive restarts of a process that dies without making progress. */
const maxFailedStarts = 5;
/** A hospital repeats its other events, such as its status and warnings, after every start. */
const progressEvents: ReadonlySet<HospitalEvent['kind']> = new Set(['step', 'server-step', 'contributed', 'published']);

export type PartyOptions = {
  readonly study: SimulatedStudy;
  readonly placement: Placement;
  readonly turns: OrderedTurns;
  /** Grants the hospitals access to their rows if the data is a registered dataset. Null otherwise. */
  readonly data: DataKeeper | null;
  /** Runs the model on behalf of hospitals whose job has `isEngineLent` set. */
  readonly engine: EngineLender;
};

type PartyListener = Pick<VirtualHospital, 'onDisclosed'> & {
  readonly onEvent: (hospital: string, event: HospitalEvent, isReplayed: boolean) => void;
  readonly onBytes: (hospital: string, up: number, down: number) => void;
  readonly onOutlier: (outlier: Outlier) => void;
  /** Receives a failure that a restart cannot mend. */
  readonly onFault: (error: unknown) => void;
};

export class RunningParties {
  readonly finished = new Set<string>();
  readonly #options: PartyOptions;
  readonly #listener: PartyListener;
  readonly #running = new Map<string, RunningHospital>();
  #restarting: Promise<void> = Promise.resolve();
  #keepers: readonly Promise<void>[] = [];
  #isOver = false;

  constructor(options: PartyOptions, listener: PartyListener) {
    this.#options = options;
    this.#listener = listener;
  }

  async start(): Promise<void> {
    await this.#startServer();
    const { hospitals } = this.#options.study.terms;
    this.#keepers = hospitals.map((name) => this.#keepRunning(name).catch(this.#listener.onFault));
  }

  restartServer(): void {
    this.#restarting = this.#restarting.then(async () => await this.#startServer()).catch(this.#listener.onFault);
  }

  async end(): Promise<void> {
    this.#isOver = true;
    for (const hospital of this.#running.values()) hospital.stop();
    await Promise.all(this.#keepers);
    await this.#restarting;
    await this.#options.placement.close();
  }

  async #startServer(): Promise<void> {
    const { placement, study } = this.#options;
    if (!this.#isOver) await placement.startServer(study, this.#listener.onOutlier);
  }

  async #keepRunning(hospital: string): Promise<void> {
    const { study, placement, turns, data } = this.#options;
    const { onEvent, onBytes, onDisclosed } = this.#listener;
    const job = study.job(hospital, simulatedServer);
    let failedStarts = 0;
    await study.pads?.issue(hospital);
    while (!this.finished.has(hospital) && !this.#isOver) {
      const engine = this.#options.engine.lend();
      const started = placement.startHospital(hospital, {
        job,
        turns: turns.of(hospital),
        ...(data === null ? {} : { data }),
        grantKey: async (publicKey) => grantJson(publicKey, study.folderKey),
        compute: engine.answer,
        onDisclosed,
        onEvent: (event, _atMs, isReplayed) => {
          if (event.kind === 'finished') this.finished.add(hospital);
          if (progressEvents.has(event.kind) && !isReplayed) failedStarts = 0;
          onEvent(hospital, event, isReplayed === true);
        },
        onBytes: (up, down) => onBytes(hospital, up, down),
      });
      this.#running.set(hospital, started);
      try {
        await started.ended;
      } catch (error) {
        if (this.#isOver) break;
        if (hasCode(error, 'pad-unusable') && (await study.pads?.isSpent(hospital))) await study.pads?.issue(hospital);
        else if (placement.wasKilled?.(error) !== true || ++failedStarts > maxFailedStarts) throw error;
      }
      if (!this.#isOver) await engine.end();
    }
  }
}
