// Runs one enclave process at a time, forwards calls to it and reports how it exited. It never restarts the process by itself; its owner
// decides that. It knows the message format but not what the calls mean, and stores nothing that passes through.

import { Failure, recordOfFailure, type PlainFailure } from '../../common/base/failure.ts';
import type { Clock } from '../../common/base/clock.ts';
import { createClient, RemoteFailure, type Bridge, type Client } from '../../common/ipc/contract.ts';
import { enclaveContract, type EnclaveContract } from '../../common/ipc/enclave-contract.ts';
import { enclaveMessageSchema } from '../../common/ipc/enclave-wire.ts';
import type { EnclaveProcess, Fork } from './enclave-process.ts';

export type EnclaveHostConfig = {
  readonly fork: Fork;
  /** The module that the process runs: a built file, or a source file under Node. */
  readonly modulePath: string;
  /** The folder that holds models and runs. It is the process's only argument. */
  readonly dataRoot: string;
  /** The complete environment of the process (see scrubbed-environment.ts). */
  readonly environment: Readonly<Record<string, string>>;
  /** How long a newly started process may take to respond to its first call. */
  readonly helloTimeoutMs: number;
  /**
   * A process that is silent for this long is pinged, and one that stays silent for as long again is considered hung and killed. The time
   * is counted in timer ticks, so that time spent in sleep mode does not count.
   */
  readonly silenceMs: number;
  /** How long the process may take to write its journal and exit on request, before it is killed. */
  readonly endTimeoutMs: number;
  readonly clock: Clock;
  /** Receives each line that the process prints, for the redacting log. */
  readonly onOutput: (line: string) => void;
  /** Called when a malformed message from the process is dropped. */
  readonly onRefused?: () => void;
};

/** Why a process exited. `asked` means through `end`, `killed` by an external signal, and `crashed` with an exit code of its own. */
type ExitReason = 'asked' | 'crashed' | 'killed' | 'out-of-memory' | 'launch-failed' | 'unresponsive';

export type EnclaveExit = { readonly reason: ExitReason; readonly code: number | null; readonly atMs: number };

type Pending = {
  readonly resolve: (reply: unknown) => void;
  readonly reject: (error: Error) => void;
};

type Running = {
  readonly process: EnclaveProcess;
  readonly pending: Map<number, Pending>;
  watch: NodeJS.Timeout | null;
  silentSteps: number;
  /** Set when the host ends the process, so that the exit is not mistaken for a crash. */
  reason: ExitReason | null;
  hasAnswered: boolean;
};

const silenceSteps = 2;

export const stopped = (): RemoteFailure => new RemoteFailure('enclave-stopped', 'The isolated process has stopped.');

export class EnclaveHost {
  readonly config: EnclaveHostConfig;
  /** The enclave's API. Calls reject with RemoteFailure `enclave-stopped` if the process exits before it responds. */
  readonly client: Client<EnclaveContract>;
  readonly bridge: Bridge;
  #running: Running | null = null;
  #nextId = 0;
  readonly #listeners = new Set<(name: string, payload: unknown) => void>();
  readonly #exitListeners = new Set<(exit: EnclaveExit) => void>();

  constructor(config: EnclaveHostConfig) {
    this.config = config;
    this.bridge = {
      call: (name, input) => this.#call(name, input),
      listen: (listener) => {
        this.#listeners.add(listener);
        return () => this.#listeners.delete(listener);
      },
    };
    this.client = createClient(enclaveContract, this.bridge);
  }

  get processId(): number | null {
    return this.#running?.process.pid ?? null;
  }

  get isRunning(): boolean {
    return this.#running !== null;
  }

  onExit(listener: (exit: EnclaveExit) => void): () => void {
    this.#exitListeners.add(listener);
    return () => this.#exitListeners.delete(listener);
  }

  /**
   * Starts a process and waits until it responds.
   * @throws RemoteFailure enclave-launch-failed if it exits or stays silent first. If the enclave itself refuses to start, the
   * RemoteFailure has the enclave's code (data-folder-in-use).
   */
  async start(): Promise<void> {
    if (this.#running !== null) throw new TypeError('an enclave process is already running');
    const process = this.#fork();
    const running: Running = {
      process,
      pending: new Map(),
      watch: null,
      silentSteps: 0,
      reason: null,
      hasAnswered: false,
    };
    this.#running = running;
    process.onMessage((message) => this.#onMessage(running, message));
    process.onExit(({ code, isOutOfMemory }) => this.#onExit(running, code, isOutOfMemory));
    let timer: NodeJS.Timeout | null = null;
    const tooLate = new Promise<never>((_, reject) => {
      timer = setTimeout(() => {
        running.reason = 'launch-failed';
        process.kill();
        reject(launchFailed());
      }, this.config.helloTimeoutMs);
    });
    try {
      await Promise.race([this.client.process.hello(), tooLate]);
      running.hasAnswered = true;
      if (this.#running === running) this.#watch(running);
    } catch (error) {
      if (error instanceof RemoteFailure && error.code === 'enclave-stopped') throw launchFailed();
      throw error;
    } finally {
      if (timer !== null) clearTimeout(timer);
    }
  }

  /** Lets the process write its journal for up to `endTimeoutMs`, then kills it and waits until it has exited. */
  async end(): Promise<void> {
    const running = this.#running;
    if (running === null) return;
    running.reason = 'asked';
    const { endTimeoutMs } = this.config;
    const gone = new Promise<void>((resolve) => running.process.onExit(() => resolve()));
    const prepared = this.client.process.prepareToEnd().catch(() => {});
    await waitAtMost(endTimeoutMs, Promise.race([prepared, gone]));
    running.process.kill();
    // Do not wait for ever for a process that even the operating system cannot kill.
    await waitAtMost(endTimeoutMs, gone);
  }

  #fork(): EnclaveProcess {
    const { fork, modulePath, dataRoot, environment, onOutput } = this.config;
    try {
      return fork({ modulePath, args: ['--data-root', dataRoot], environment, name: 'Cloister enclave', onOutput });
    } catch {
      this.#emitExit({ reason: 'launch-failed', code: null, atMs: this.config.clock.now() });
      throw launchFailed();
    }
  }

  #call(name: string, input: unknown): Promise<unknown> {
    const running = this.#running;
    if (running === null) return Promise.reject(stopped());
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      running.pending.set(id, { resolve, reject });
      running.process.send(input === undefined ? { id, name } : { id, name, input });
    });
  }

  /** Watches for a hung process. An idle process sends nothing, so it is pinged before it is killed. */
  #watch(running: Running): void {
    running.watch = setInterval(() => {
      running.silentSteps++;
      if (running.silentSteps >= 2 * silenceSteps) {
        running.reason ??= 'unresponsive';
        running.process.kill();
      } else if (running.silentSteps >= silenceSteps) {
        // The reply is not awaited, because any incoming message resets the counter.
        running.process.send({ id: this.#nextId++, name: 'process.hello' });
      }
    }, this.config.silenceMs / silenceSteps);
    running.watch.unref();
  }

  #onMessage(running: Running, arrived: unknown): void {
    running.silentSteps = 0;
    const parsed = enclaveMessageSchema.safeParse(arrived);
    if (!parsed.success) {
      this.config.onRefused?.();
      return;
    }
    const message = parsed.data;
    if (message.kind === 'notify') {
      for (const listener of this.#listeners) listener(message.name, message.payload);
      return;
    }
    const pending = running.pending.get(message.id);
    running.pending.delete(message.id);
    pending?.resolve(message.reply);
  }

  #onExit(running: Running, code: number | null, isOutOfMemory: boolean): void {
    if (running.watch !== null) clearInterval(running.watch);
    if (this.#running === running) this.#running = null;
    for (const { reject } of running.pending.values()) reject(stopped());
    running.pending.clear();
    const found = isOutOfMemory ? 'out-of-memory' : exitReason(running.hasAnswered, code);
    const reason = running.reason ?? found;
    this.#emitExit({ reason, code, atMs: this.config.clock.now() });
  }

  #emitExit(exit: EnclaveExit): void {
    for (const listener of this.#exitListeners) listener(exit);
  }
}

/** Classifies an exit. For a signal, Electron reports its number or 128 plus its number as the code, whereas Node reports null. */
function exitReason(hasAnswered: boolean, code: number | null): ExitReason {
  if (!hasAnswered) return 'launch-failed';
  return code === null || [9, 15, 137, 143].includes(code) ? 'killed' : 'crashed';
}

export function launchFailed(): RemoteFailure {
  return new RemoteFailure('enclave-launch-failed', 'The isolated process could not be started.');
}

/** Resolves when the work finishes or the timeout expires, whichever comes first. */
async function waitAtMost(timeoutMs: number, work: Promise<void>): Promise<void> {
  let timer: NodeJS.Timeout | null = null;
  const late = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, timeoutMs);
  });
  try {
    await Promise.race([work, late]);
  } finally {
    if (timer !== null) clearTimeout(timer);
  }
}

/** Describes a failed call. Known failures keep their code and message; anything else is reported as an internal error. */
export function describeCallError(error: unknown): PlainFailure {
  if (error instanceof RemoteFailure || error instanceof Failure) return recordOfFailure(error);
  return { code: 'internal', detail: 'An internal error occurred. This is a bug in Cloister.' };
}
