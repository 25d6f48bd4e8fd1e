// Supervises the enclave process: it starts it, restarts it after an unexpected exit, gives up after repeated crashes, and holds calls
// until it is ready. The enclave itself resumes an interrupted run from its journal.

import { systemClock, type Clock } from '../../src-enclave/common/base/clock.ts';
import { EnclaveHost, launchFailed, stopped, type EnclaveExit } from '../../src-enclave/workflows/host/enclave-host.ts';
import type { FileBroker } from '../../src-enclave/workflows/host/file-broker.ts';
import { driverSettings, scrubbedEnvironment } from '../../src-enclave/workflows/host/scrubbed-environment.ts';
import { createClient, RemoteFailure, type Bridge, type Client } from '../../src-enclave/common/ipc/contract.ts';
import { enclaveContract, type EnclaveContract } from '../../src-enclave/common/ipc/enclave-contract.ts';
import type { EnclaveStatus } from '../contract/app-contract.ts';
import { residentBytes } from './resident-memory.ts';
import type { Shell } from './shell.ts';

/** The supervisor stops restarting the enclave after more than `maxCrashes` exits within this time. */
const crashWindowMs = 60_000;
const maxCrashes = 5;
const firstRetryMs = 200;
/** How long a call waits for an enclave that is starting. */
const startingLimitMs = 45_000;

export type Later = (work: () => void, delayMs: number) => () => void;

type SupervisorOptions = {
  readonly shell: Pick<Shell, 'fork' | 'enclaveModule'>;
  readonly dataRoot: string;
  /** Gives a confined enclave access to files outside its own folders. Without it, the enclave can reach only its own files. */
  readonly door?: FileBroker | null;
  readonly onOutput: (line: string) => void;
  readonly onStatus: (status: EnclaveStatus) => void;
  readonly onEnded: (exit: EnclaveExit) => void;
  readonly onRefused: () => void;
  readonly clock?: Clock;
  readonly later?: Later;
};

type Waiting = { readonly go: () => void; readonly refuse: (reason: RemoteFailure) => void };

const crashing = (): RemoteFailure =>
  new RemoteFailure(
    'enclave-crashing',
    'The isolated process crashed repeatedly and is no longer restarted automatically.',
  );

export class EnclaveSupervisor {
  /** The client for the enclave's API. Calls wait while the enclave starts, and reject with the reason if it cannot start. */
  readonly client: Client<EnclaveContract>;
  readonly #host: EnclaveHost;
  readonly #options: SupervisorOptions;
  readonly #clock: Clock;
  readonly #later: Later;
  readonly #waiting = new Set<Waiting>();
  #status: EnclaveStatus;
  /** The error with which calls are rejected while the state is `failed` or `stopped`. */
  #refusal: RemoteFailure = stopped();
  #exitTimesMs: number[] = [];
  #cancelRetry: (() => void) | null = null;
  /** True while the enclave is being stopped on purpose, so that its exit does not count as a crash. */
  #isEnding = false;
  #isOver = false;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#later = options.later ?? laterByTimer;
    this.#host = new EnclaveHost({
      fork: options.door?.forking(options.shell.fork) ?? options.shell.fork,
      modulePath: options.shell.enclaveModule,
      dataRoot: options.dataRoot,
      environment: { ...scrubbedEnvironment(process.env), ...driverSettings(process.env) },
      helloTimeoutMs: 30_000,
      silenceMs: 60_000,
      endTimeoutMs: 8000,
      clock: this.#clock,
      onOutput: options.onOutput,
      onRefused: options.onRefused,
    });
    this.#status = {
      state: 'starting',
      processId: null,
      restarts: 0,
      sinceMs: this.#clock.now(),
      memoryBytes: null,
      lastExit: null,
    };
    this.client = createClient(enclaveContract, { call: (name, input) => this.#call(name, input) });
    this.#host.onExit((exit) => this.#onExit(exit));
  }

  get bridge(): Bridge {
    return this.#host.bridge;
  }

  get status(): EnclaveStatus {
    return { ...this.#status, memoryBytes: residentBytes(this.#host.processId) };
  }

  /** Starts the enclave. It never throws; failures appear in the status and in rejected calls. */
  async start(): Promise<void> {
    try {
      await this.#host.start();
    } catch (error) {
      // An exit before the first response is handled by `#onExit`, which retries.
      if (error instanceof RemoteFailure && error.code === 'enclave-launch-failed') return;
      // An error that the enclave itself reports, such as the data folder being in use, is not retried.
      await this.#endHost();
      if (!this.#isOver) this.#refuse('failed', error instanceof RemoteFailure ? error : launchFailed());
      return;
    }
    if (!this.#host.isRunning || this.#isOver) return;
    this.#set('ready');
    this.#settle(({ go }) => go());
  }

  async restart(): Promise<void> {
    if (this.#isOver || this.#isEnding) return;
    this.#clearRetry();
    this.#exitTimesMs = [];
    this.#status = { ...this.#status, restarts: this.#status.restarts + 1 };
    this.#set('restarting');
    await this.#endHost();
    if (!this.#isOver) await this.start();
  }

  /** Stops the enclave permanently, within a time limit. */
  async end(): Promise<void> {
    this.#isOver = true;
    this.#clearRetry();
    this.#settle(({ refuse }) => refuse(stopped()));
    await this.#endHost();
    this.#refuse('stopped', stopped());
  }

  async #endHost(): Promise<void> {
    this.#isEnding = true;
    await this.#host.end();
    this.#isEnding = false;
  }

  async #call(name: string, input: unknown): Promise<unknown> {
    await this.#waitUntilReady();
    const call = async (given: unknown): Promise<unknown> => await this.#host.bridge.call(name, given);
    return await (this.#options.door?.carry(input, call) ?? call(input));
  }

  async #waitUntilReady(): Promise<void> {
    const { state } = this.#status;
    if (this.#isOver || state === 'stopped' || state === 'failed') throw this.#refusal;
    if (state === 'ready') return;
    await new Promise<void>((resolve, reject) => {
      const takeBack = this.#later(() => {
        this.#waiting.delete(waiting);
        reject(launchFailed());
      }, startingLimitMs);
      const waiting: Waiting = {
        go: () => {
          takeBack();
          resolve();
        },
        refuse: (reason) => {
          takeBack();
          reject(reason);
        },
      };
      this.#waiting.add(waiting);
    });
  }

  #onExit(exit: EnclaveExit): void {
    const { reason, atMs } = exit;
    this.#status = { ...this.#status, processId: null, lastExit: { reason, atMs } };
    this.#options.onEnded(exit);
    if (this.#isEnding || this.#isOver) return;
    const elapsed = this.#clock.elapsed();
    // Launch failures always count, because each failed launch may take longer than the crash window.
    const isCounted = (moment: number): boolean => reason === 'launch-failed' || elapsed - moment < crashWindowMs;
    this.#exitTimesMs = [...this.#exitTimesMs.filter(isCounted), elapsed];
    if (this.#exitTimesMs.length > maxCrashes) {
      this.#refuse('failed', crashing());
      return;
    }
    this.#status = { ...this.#status, restarts: this.#status.restarts + 1 };
    this.#set('restarting');
    this.#cancelRetry = this.#later(() => void this.start(), firstRetryMs * 2 ** (this.#exitTimesMs.length - 1));
  }

  #clearRetry(): void {
    this.#cancelRetry?.();
    this.#cancelRetry = null;
  }

  #refuse(state: 'failed' | 'stopped', reason: RemoteFailure): void {
    this.#refusal = reason;
    this.#set(state);
    this.#settle(({ refuse }) => refuse(reason));
  }

  #settle(how: (waiting: Waiting) => void): void {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const one of waiting) how(one);
  }

  #set(state: EnclaveStatus['state']): void {
    const processId = state === 'ready' ? this.#host.processId : null;
    this.#status = { ...this.#status, state, processId, sinceMs: this.#clock.now() };
    this.#options.onStatus(this.status);
  }
}

const laterByTimer: Later = (work, delayMs) => {
  const timer = setTimeout(work, delayMs);
  return () => clearTimeout(timer);
};
