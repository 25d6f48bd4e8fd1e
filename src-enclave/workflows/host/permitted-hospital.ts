// Runs a hospital's process for as long as the use of its registered dataset is permitted, for both the command line and the app. The
// permit is checked before every round or step, and also once a second, because a server that trains on hidden states needs nothing further
// from the hospital. After a withdrawal, the process restarts without those people's rows. When permission ends, it is stopped and the
// server is told to delete its hidden states.

import { setTimeout as pause } from 'node:timers/promises';
import { Failure } from '../../common/base/failure.ts';
import { RemoteFailure } from '../../common/ipc/contract.ts';
import type { PrivacySpend } from '../../common/schemas/dp/dp-plan.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { startHospital, type HospitalProcess, type HospitalProcessOptions } from './hospital-host.ts';
import type { RecordSum } from '../../common/schemas/study/exact-sums.ts';

const watchMs = 1000;

export type PermitQuestion = {
  /**
   * The DP-SGD settings and steps of the training that is about to happen. Null if it has no differential privacy; omitted if no training
   * is about to happen.
   */
  readonly learning?: PrivacySpend | null | undefined;
  /** True if the study's folder has recorded new events since the last check. */
  readonly hasNews: boolean;
};
/** `read-again` means that the permitted rows differ from those that the process has loaded. */
export type PermitAnswer = 'go-on' | 'read-again';

/** A permit to use a dataset (implemented in runs/study-permit.ts). A refusal is thrown as an error whose message gives the reason. */
export type Permit = {
  readonly begin: () => Promise<void>;
  readonly grantTo: (publicKey: string) => Promise<string>;
  readonly ask: (question: PermitQuestion) => Promise<PermitAnswer>;
  readonly recordSum: RecordSum;
  readonly hasStatesAtServer: () => Promise<boolean>;
  readonly end: (how: 'done' | 'cancelled' | 'failed') => Promise<void>;
};

export type PermittedOptions = {
  readonly permit: Permit;
  /**
   * Called for each process that is started.
   * @param isTakingBack True if the process only asks the server to delete hidden states.
   */
  readonly optionsFor: (isTakingBack: boolean) => HospitalProcessOptions;
  /** Replaces the function that starts a process. Defaults to `startHospital`. */
  readonly start?: typeof startHospital;
};

const refusals: ReadonlySet<string> = new Set(['not-permitted', 'people-withdrawn', 'dataset-missing']);
const isRefusal = (error: unknown): error is Error =>
  (error instanceof Failure || error instanceof RemoteFailure) && refusals.has(error.code);

/** The events after which rounds have to be recorded, or that report a deletion at the server. */
const news: ReadonlySet<HospitalEvent['kind']> = new Set(['announced', 'published', 'states']);

/** Presents a sequence of restarted hospital processes as a single one. */
export class PermittedHospital implements HospitalProcess {
  readonly ended: Promise<void>;
  readonly #options: PermittedOptions;
  #process: HospitalProcess | null = null;
  #isStopped = false;
  #isShut = false;
  #isDone = false;
  #hasNews = false;

  constructor(options: PermittedOptions) {
    this.#options = options;
    this.ended = this.#run();
    this.ended.catch(() => {});
  }

  get processId(): number | null {
    return this.#process?.processId ?? null;
  }

  get wasStopped(): boolean {
    return this.#isStopped;
  }

  readonly stop = (): void => {
    this.#isStopped = true;
    this.#process?.stop();
  };

  readonly shut = (): void => {
    this.#isShut = true;
    this.#process?.shut();
  };

  readonly kill = (): void => this.#process?.kill();
  readonly cut = (): void => this.#process?.cut();
  readonly checkServer = (): void => this.#process?.checkServer();
  readonly order: HospitalProcess['order'] = (order) => this.#process?.order(order);

  async #run(): Promise<void> {
    const { permit } = this.#options;
    try {
      await permit.begin();
      while (!this.#isStopped && (await this.#runOnce()) === 'read-again') await permit.begin();
    } catch (error) {
      if (isRefusal(error) && !this.#isStopped && (await permit.hasStatesAtServer()))
        await this.#requestStateDeletion(error);
      throw error;
    } finally {
      await permit.end(this.#isDone ? 'done' : this.#isStopped ? 'cancelled' : 'failed');
    }
  }

  #start(options: HospitalProcessOptions): HospitalProcess {
    this.#process = (this.#options.start ?? startHospital)(options);
    if (this.#isShut) this.#process.shut();
    return this.#process;
  }

  /** Runs one process until it exits. */
  async #runOnce(): Promise<PermitAnswer> {
    const { permit, optionsFor } = this.#options;
    const options = optionsFor(false);
    const over = new AbortController();
    /** Why this class stopped the process, if it did. */
    const why: { refusal?: Error; isStale?: true } = {};
    const ask = async (learning?: PrivacySpend | null): Promise<PermitAnswer> => {
      const hasNews = this.#hasNews;
      this.#hasNews = false;
      return await permit.ask({ learning, hasNews });
    };
    const readAgain = (): void => {
      why.isStale = true;
      running.stop();
    };
    const watch = async (): Promise<void> => {
      while (await pause(watchMs, true, { signal: over.signal }).catch(() => false))
        try {
          // A hospital that trains locally checks the permit before it sends anything, so a round in progress is not interrupted. Only
          // hidden states held by the server require an immediate restart.
          if ((await ask()) === 'read-again' && (await permit.hasStatesAtServer())) return readAgain();
        } catch (error) {
          if (!isRefusal(error)) continue;
          why.refusal = error;
          return running.stop();
        }
    };
    let watching: Promise<void> | null = null;
    const running = this.#start({
      ...options,
      onEvent: (event, atMs, isReplayed) => {
        this.#isDone ||= event.kind === 'finished' || event.kind === 'compared';
        this.#hasNews ||= news.has(event.kind);
        options.onEvent?.(event, atMs, isReplayed);
      },
      data: {
        grantTo: async (publicKey) => {
          const sealed = await permit.grantTo(publicKey);
          watching ??= watch();
          return sealed;
        },
        recordSum: async (sum) => await permit.recordSum(sum),
        expectPermitted: async (learning) => {
          if ((await ask(learning)) === 'go-on') return;
          readAgain();
          // This never resolves, because the process that asked is being stopped.
          await new Promise(() => undefined);
        },
      },
    });
    try {
      await running.ended;
    } catch (error) {
      if (why.refusal === undefined && why.isStale === undefined) throw error;
    } finally {
      over.abort();
      await Promise.resolve(watching);
    }
    if (this.#isDone) return 'go-on';
    if (why.refusal !== undefined) throw why.refusal;
    if (why.isStale === undefined) return 'go-on';
    options.onEvent?.(
      { kind: 'status', message: 'Patients were withdrawn from the dataset. Training resumes without their rows.' },
      Date.now(),
    );
    return 'read-again';
  }

  /** Tells the server to delete this hospital's hidden states. It retries until the server confirms or the user stops it. */
  async #requestStateDeletion({ message: reason }: Error): Promise<void> {
    const options = this.#options.optionsFor(true);
    const message = `${reason} Cloister is asking the server to delete this hospital’s hidden states (the model’s intermediate outputs for its texts). Until the server has deleted them, it can still train on them.`;
    options.onEvent?.({ kind: 'status', message }, Date.now());
    await this.#start(options).ended;
  }
}
