// Places a simulation's server and hospitals in the run's own process, without a child process or a connection. The app's user may falsify
// the server's evidence. The hospitals are not told of that: their own verifier has to notice it.

import { EventEmitter, once } from 'node:events';
import { expectDefined } from '../../common/base/expect.ts';
import { cancellation, hasCode } from '../../common/base/failure.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import { noLinks, type RunLinks, type Tampering } from '../../common/schemas/results/run-links.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { Outlier } from '../../federation/coordinators/coordinator-snapshot.ts';
import { noiseKeyIn } from '../../security/privacy/noise-key.ts';
import type { RunContext } from '../../workflows/runs/run-context.ts';
import { falseEvidence } from '../../workflows/simulation/false-evidence.ts';
import { openMemoryServer, type MemoryServer } from '../../workflows/simulation/memory-server.ts';
import type { Placement, RunningHospital, VirtualHospital } from '../../workflows/simulation/placement.ts';
import type { SimulatedStudy } from '../../workflows/simulation/simulated-study.ts';
import type { FollowRound, RunRounds } from '../../workflows/simulation/simulation-parts.ts';
import { studyRounds } from '../../workflows/simulation/study-rounds.ts';
import { openGranted, type GrantedDataset } from '../hospital/data-questions.ts';
import { LinkWatch } from './link-watch.ts';
import { runInMemory, type MemoryHospital } from './memory-hospital.ts';

type MemoryOptions = {
  /** The last stored state of the connections, whose totals a resumed run continues. */
  readonly links?: RunLinks | undefined;
  /** True if the server of a split model opens an engine on the CPU, as a real one does. Otherwise it trains on the run's engine. */
  readonly hasServerEngine?: boolean;
};

/** Runs the rounds of a simulation in this process, on one engine. */
export const roundsInMemory: RunRounds = (context, options, followRound) =>
  new MemoryPlacement(context).rounds(options, followRound);

export class MemoryPlacement implements Placement {
  readonly #context: RunContext;
  readonly #watch: LinkWatch;
  readonly #changes = new EventEmitter().setMaxListeners(0);
  readonly #hasServerEngine: boolean;
  /** The run, the server and the hospitals take turns to compute, because an engine's next program overwrites its gradients. */
  readonly #inTurn = createSerialQueue();
  #server: MemoryServer | null = null;
  /** The registered dataset is decrypted once for all hospitals, each of which takes its own rows from it. */
  #dataset: Promise<GrantedDataset> | null = null;
  #tampering: Tampering | null = null;
  #restorations = 0;
  /** How often the server has presented false evidence. */
  #forgeries = 0;

  constructor(context: RunContext, { links = noLinks, hasServerEngine = false }: MemoryOptions = {}) {
    this.#context = context;
    this.#watch = new LinkWatch(links);
    this.#hasServerEngine = hasServerEngine;
  }

  get isServing(): boolean {
    return this.#server !== null;
  }

  async links(): Promise<RunLinks> {
    return { ...(await this.#watch.read()), isServing: this.isServing, tampering: this.#tampering };
  }

  /** Falsifies the server's evidence and drops its connections, so that each hospital shakes hands again. Null restores the evidence. */
  tamper(tampering: Tampering | null): void {
    this.#tampering = tampering;
    if (tampering === null) this.#restorations++;
    else this.#server?.disconnect();
    this.#changes.emit('change');
  }

  rounds(options: SimulateOptions, followRound: FollowRound): ReturnType<RunRounds> {
    return studyRounds({ placement: this, schedule: null }, this.#context, options, (adapter, round) =>
      this.#holding(followRound(adapter, round)),
    );
  }

  async startServer(study: SimulatedStudy, onOutlier: (outlier: Outlier) => void): Promise<void> {
    const { options, prepared, folder, onHeartbeat } = this.#context;
    const { storeRoot, threads, hasChosenThreads } = options;
    const { definition, executor } = prepared;
    const borrowed = { definition, executor, onHeartbeat, noiseKey: () => noiseKeyIn(folder.path) };
    this.#server = await openMemoryServer(study, {
      storeRoot,
      threads,
      hasChosenThreads,
      ...(!this.#hasServerEngine && { borrowed }),
      inTurn: this.#inTurn,
      onOutlier,
      makeEvidence: async (reportData) => {
        if (this.#tampering !== null) this.#forgeries++;
        return falseEvidence(this.#tampering ?? 'honest', reportData);
      },
    });
    this.#watch.begin(study);
  }

  startHospital(name: string, hospital: VirtualHospital): RunningHospital {
    const stop = new AbortController();
    const watched: MemoryHospital = {
      ...hospital,
      openData: async () =>
        await (this.#dataset ??= openGranted(expectDefined(hospital.data, 'registered dataset').grantTo)),
      compute: (request) => this.#inTurn(() => hospital.compute(request)),
      onBytes: (up, down) => {
        hospital.onBytes(up, down);
        this.#watch.count(name, up, down);
      },
      onDisclosed: (disclosures) => {
        hospital.onDisclosed(disclosures);
        this.#watch.disclosed(disclosures);
      },
    };
    return {
      ended: this.#takePart(name, watched, stop.signal),
      stop: () => stop.abort(cancellation()),
    };
  }

  async close(): Promise<void> {
    const server = this.#server;
    this.#server = null;
    this.#dataset = null;
    this.#tampering = null;
    await server?.close();
    // This is the last chance to read the pad books before they are deleted.
    await this.#watch.read();
  }

  /** Keeps the hospitals and the server from training during `work`, which may include a pause. */
  async *#holding<Event>(work: AsyncGenerator<Event, void, void>): AsyncGenerator<Event, void, void> {
    const endTurn = await new Promise<() => void>((begin) => void this.#inTurn(() => new Promise<void>(begin)));
    try {
      yield* work;
    } finally {
      endTurn();
    }
  }

  /** Runs a hospital. One that refuses falsified evidence ends, as in a real study, and is started again when the evidence is restored. */
  async #takePart(name: string, hospital: MemoryHospital, signal: AbortSignal): Promise<void> {
    let restorationsAtRefusal = 0;
    const onNews = (event: HospitalEvent): void => {
      if (event.kind === 'refused') restorationsAtRefusal = this.#restorations;
      this.#watch.hear(name, event);
      if (event.kind === 'working' || event.kind === 'states') this.#context.onHeartbeat?.();
    };
    for (;;) {
      const forgeries = this.#forgeries;
      try {
        return await runInMemory(hospital, expectDefined(this.#server, 'server'), onNews, signal);
      } catch (error) {
        if (!hasCode(error, 'attestation-refused') || forgeries === this.#forgeries) throw error;
      }
      // The evidence may have been restored and falsified again while the hospital was ending.
      while (this.#tampering !== null && this.#restorations === restorationsAtRefusal)
        await once(this.#changes, 'change', { signal });
    }
  }
}
