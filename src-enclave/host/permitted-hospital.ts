// A hospital's process for as long as its registered dataset permits, for the command and the app alike. It is asked before every round
// or step, and once a second besides: a server that trains on hidden states needs nothing more from here. When people were withdrawn the
// process starts anew without their rows; when permission has ended it is stopped, and the server is told to delete what it has.

import { setTimeout as pause } from 'node:timers/promises';
import { Failure } from '../base/failure.ts';
import { RemoteFailure } from '../protocol/contracts/contract.ts';
import type { Learning } from '../protocol/dp/dp-plan.ts';
import type { HospitalEvent } from '../protocol/study/hospital-events.ts';
import { startHospital, type HospitalProcess, type HospitalProcessOptions } from './hospital-host.ts';

const watchMs = 1000;

export type PermitQuestion = {
  /** What is about to be learned; null: without noise. Left out: nothing is. */
  readonly learning?: Learning | null | undefined;
  /** The study's folder tells of more than when it was last asked. */
  readonly hasNews: boolean;
};
/** `read-again`: the rows are not those that the process has. */
export type PermitAnswer = 'go-on' | 'read-again';

/** runs/study-permit.ts is one. A no is thrown, with its reason in words. */
export type Permit = {
  readonly begin: () => Promise<void>;
  readonly grantTo: (publicKey: string) => Promise<string>;
  readonly ask: (question: PermitQuestion) => Promise<PermitAnswer>;
  readonly hasStatesAtServer: () => Promise<boolean>;
  readonly end: (how: 'done' | 'cancelled' | 'failed') => Promise<void>;
};

export type PermittedOptions = {
  readonly permit: Permit;
  /** Called for each process that is started. @param isTakingBack It only has the server delete hidden states. */
  readonly optionsFor: (isTakingBack: boolean) => HospitalProcessOptions;
  /** Left out: a real process. */
  readonly start?: typeof startHospital;
};

const refusals: ReadonlySet<string> = new Set(['not-permitted', 'people-withdrawn', 'dataset-missing']);
const isRefusal = (error: unknown): error is Error =>
  (error instanceof Failure || error instanceof RemoteFailure) && refusals.has(error.code);

/** Events after which rounds are to be written down, or the server has deleted something. */
const news: ReadonlySet<HospitalEvent['kind']> = new Set(['announced', 'published', 'states']);

/** One process after the other, as if they were one. */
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
      while (!this.#isStopped && (await this.#takePart()) === 'read-again') await permit.begin();
    } catch (error) {
      if (isRefusal(error) && !this.#isStopped && (await permit.hasStatesAtServer())) await this.#takeBack(error);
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

  /** One process, to its end. */
  async #takePart(): Promise<PermitAnswer> {
    const { permit, optionsFor } = this.#options;
    const options = optionsFor(false);
    const over = new AbortController();
    /** Why it is ended from here. */
    const why: { refusal?: Error; isStale?: true } = {};
    const ask = async (learning?: Learning | null): Promise<PermitAnswer> => {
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
          // Who trains here asks before anything leaves: a round that is under way at the server is not broken off for it.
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
      onEvent: (event, atMs) => {
        this.#isDone ||= event.kind === 'finished' || event.kind === 'compared';
        this.#hasNews ||= news.has(event.kind);
        options.onEvent?.(event, atMs);
      },
      data: {
        grantTo: async (publicKey) => {
          const sealed = await permit.grantTo(publicKey);
          watching ??= watch();
          return sealed;
        },
        expectPermitted: async (learning) => {
          if ((await ask(learning)) === 'go-on') return;
          readAgain();
          // Never answered: the process that asks is ending.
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
    options.onEvent?.({ kind: 'status', message: 'People were withdrawn. It goes on without their rows.' }, Date.now());
    return 'read-again';
  }

  /** It goes on trying until the server has said so, or a person stops it. */
  async #takeBack({ message: reason }: Error): Promise<void> {
    const options = this.#options.optionsFor(true);
    const message = `${reason} The server is told to delete the hidden states of this hospital; until it has, it can learn from them.`;
    options.onEvent?.({ kind: 'status', message }, Date.now());
    await this.#start(options).ended;
  }
}
