// Starts a hospital's enclave process and is its relay: sealed messages to and from the socket, turns, events. It sees no
// record, key or adapter.

import { fileURLToPath } from 'node:url';
import { expectDefined } from '../base/expect.ts';
import { asError, Failure, failureCodes } from '../base/failure.ts';
import { ownModule } from '../base/source-program.ts';
import type { CountedBytes } from '../ledger/egress.ts';
import { RemoteFailure } from '../protocol/contracts/contract.ts';
import {
  fromEnclaveSchema,
  noBytes,
  type FromEnclave,
  type HospitalEvent,
  type SealedBytes,
  type ServerAnswer,
  type SealedClass,
  type ToEnclave,
} from '../protocol/study/hospital-events.ts';
import type { AskingJob, HospitalJob, LeavingJob, OfficeJob, StudyStart } from '../protocol/study/hospital-job.ts';
import type { OfficeNews, OfficeOrder } from '../protocol/study/office.ts';
import { throughThisProcess, type Accelerators } from './accelerator-host.ts';
import type { Fork, ProcessExit } from './enclave-process.ts';
import { nodeFork } from './node-fork.ts';
import { openRelay, proxyOfEnvironment, type Relay } from './relay.ts';
import { openTunnel } from './tunnel.ts';
import { smallYoungHeap } from '../base/source-program.ts';
import { driverSettings, scrubbedEnvironment } from './scrubbed-environment.ts';
import type { Learning } from '../protocol/dp/dp-plan.ts';

const endMs = 10_000;
const ownProgram = fileURLToPath(ownModule(import.meta.url, '../client/hospital/hospital-process.ts', 'hospital'));

/**
 * For glibc, which else keeps what a training step has freed: large blocks go back to the system at once. Several hospitals
 * on one computer then need half of the memory (docs/decisions/0009). Huge pages make asking for them anew cheap.
 */
export const allocatorSettings = {
  MALLOC_MMAP_THRESHOLD_: '1048576',
  MALLOC_TRIM_THRESHOLD_: '4194304',
  GLIBC_TUNABLES: 'glibc.malloc.hugetlb=1',
} as const;

export type Turns = { readonly take: () => Promise<() => void> };

/** Answers for a registered dataset; registry/dataset-access has one. What it gives is sealed for the process alone. */
export type DataKeeper = {
  readonly grantTo: (publicKey: string) => Promise<string>;
  /** Before a round. @param learning What it takes of people; null: no noise hides them. @throws Failure not-permitted. */
  readonly expectPermitted: (learning: Learning | null) => void | Promise<void>;
};

export type HospitalProcessOptions = {
  /** What to do; or a study that was agreed to in the app, which the process reads itself. */
  readonly job: HospitalJob | LeavingJob | AskingJob | OfficeJob | StudyStart;
  readonly onEvent?: (event: HospitalEvent, atMs: number) => void;
  /** Of a study office. */
  readonly onOffice?: (news: OfficeNews) => void;
  readonly onAnswer?: (answer: ServerAnswer) => void;
  /** Opens accelerators for the frozen layers; they end with the process. @throws Failure accelerator-failed. */
  readonly openAccelerators?: () => Promise<Accelerators>;
  readonly turns?: Turns;
  readonly data?: DataKeeper;
  /** Computes for the process what it asks for; engine/remote/engine-lender.ts does. */
  readonly compute?: (request: unknown) => Promise<unknown>;
  /** Evidence of this machine, where the terms ask for it. */
  readonly makeEvidence?: (reportData: Uint8Array) => Promise<Uint8Array>;
  readonly onConnect?: () => void;
  /** Bytes of sealed messages, to and from the server; `use` is the enclave's word for those that leave. */
  readonly onBytes?: (up: number, down: number, use: SealedClass | null) => void;
  /**
   * Takes the enclave's and this relay's counts of what has left since the process started: with each contribution, after each round and
   * at the end. If they come with disclosures, those are not sent unless it resolves.
   */
  readonly onCounted?: (counted: CountedBytes) => Promise<void>;
  readonly onOutput?: (line: string) => void;
  readonly openRelay?: typeof openRelay;
  /** Address of the proxy to the server; empty for none. Left out: what the environment names. */
  readonly proxyOf?: (server: string) => Promise<string>;
  /** Left out: a Node child. */
  readonly fork?: Fork;
  readonly modulePath?: string;
};

export type HospitalProcess = {
  readonly processId: number | null;
  /** Resolves when the process ended in order. @throws Failure: what it said; HospitalKilled: it ended by itself. */
  readonly ended: Promise<void>;
  /** Asks it to stop at the next step; killed when it does not. */
  readonly stop: () => void;
  readonly wasStopped: boolean;
  readonly kill: () => void;
  /** Cuts the connection as a network would. */
  readonly cut: () => void;
  /** Cuts it for good: the relay opens no other for this process. */
  readonly shut: () => void;
  /** Has the server prove itself again now, where there is a connection. */
  readonly checkServer: () => void;
  readonly order: (order: OfficeOrder) => void;
};

/** The process ended without a word of its own. */
export class HospitalKilled extends Failure {
  constructor({ code, isOutOfMemory }: ProcessExit) {
    const how = isOutOfMemory ? 'out of memory' : code === null ? 'killed' : `code ${code}`;
    super(
      'engine-failed',
      `The hospital’s enclave process ended (${how}). Run the same command again: it goes on from the last step.`,
    );
  }
}

/** Where a person has put native TensorFlow: only for a process that is to load it. */
function librarySettings(job: HospitalProcessOptions['job']): Readonly<Record<string, string>> {
  const folder = process.env['CLOISTER_TFJS_NODE'];
  return 'engine' in job && job.engine === 'tfjs' && folder !== undefined ? { CLOISTER_TFJS_NODE: folder } : {};
}

export function startHospital(options: HospitalProcessOptions): HospitalProcess {
  const { job, onEvent = () => {}, onBytes = () => {}, onOutput = () => {}, proxyOf } = options;
  const child = (options.fork ?? nodeFork)({
    modulePath: options.modulePath ?? ownProgram,
    args: [],
    environment: {
      ...scrubbedEnvironment(process.env),
      ...driverSettings(process.env),
      ...allocatorSettings,
      ...librarySettings(job),
    },
    name: 'Cloister study',
    onOutput,
    nodeOptions: [smallYoungHeap],
  });
  let isGone = false;
  const post = (message: ToEnclave): void => {
    if (!isGone) child.send(message);
  };
  const relays = new Map<number, Relay>();
  let failure: Failure | null = null;
  let endTurn: (() => void) | null = null;
  let isStopping = false;
  let isShut = false;
  let relayed = noBytes;
  let received = 0;

  const cut = (): void => {
    for (const relay of relays.values()) relay.close();
  };
  const connect = async (link: number, server: string): Promise<void> => {
    const proxy = isShut ? '' : ((await proxyOf?.(server).catch(() => '')) ?? proxyOfEnvironment(server));
    if (isGone) return;
    if (isShut) return post({ kind: 'closed', link, code: 'transport-closed', message: 'The gate is closed.' });
    options.onConnect?.();
    const listener = {
      onOpen: (clockSkewMs: number | null) => post({ kind: 'opened', link, clockSkewMs }),
      onMessage: (bytes: Uint8Array) => {
        received += bytes.length;
        onBytes(0, bytes.length, null);
        post({ kind: 'arrived', link, bytes });
      },
      onClose: (code: string, message: string) => {
        relays.delete(link);
        post({ kind: 'closed', link, code, message });
      },
    };
    const open = /^https?:/.test(server) ? openTunnel : (options.openRelay ?? openRelay);
    relays.set(link, open(server, listener, proxy));
  };

  const data = (): DataKeeper => expectDefined(options.data, 'registered dataset');
  const counted = (enclave: SealedBytes): CountedBytes => ({ enclave, relay: relayed, received });

  /** Says no in the words of the failure. */
  const answered = async (answer: () => Promise<ToEnclave>): Promise<void> => {
    try {
      post(await answer());
    } catch (error) {
      const isKnown = error instanceof Failure || error instanceof RemoteFailure;
      const message = isKnown ? error.message : 'The data of this hospital cannot be opened. Start again.';
      post({ kind: 'data-refused', code: isKnown ? error.code : 'engine-failed', message });
    }
  };

  const computed = async (call: number, request: unknown): Promise<void> => {
    try {
      if (options.compute === undefined) throw new TypeError('no engine is lent here');
      post({ kind: 'engine-answered', call, answer: await options.compute(request) });
    } catch (error) {
      post({ kind: 'engine-failed', call, message: asError(error).message });
    }
  };

  const take = async (message: FromEnclave): Promise<void> => {
    switch (message.kind) {
      case 'connect':
        return await connect(message.link, message.server);
      case 'send': {
        const { link, sequence, bytes, use } = message;
        onBytes(bytes.length, 0, use);
        relayed = { ...relayed, [use]: relayed[use] + bytes.length };
        await relays.get(link)?.send(bytes);
        return post({ kind: 'sent', link, sequence });
      }
      case 'close':
        relays.get(message.link)?.close();
        return;
      case 'evidence-wanted': {
        const { link, reportData } = message;
        const bytes = await options
          .makeEvidence?.(reportData)
          .catch((error: unknown) => onOutput(asError(error).message));
        if (bytes !== undefined) return post({ kind: 'evidence', link, bytes });
        post({ kind: 'closed', link, code: 'no-evidence', message: '' });
        return relays.get(link)?.close();
      }
      case 'turn-wanted':
        endTurn = (await options.turns?.take()) ?? (() => {});
        if (isGone) return endTurn();
        return post({ kind: 'turn' });
      case 'turn-over':
        endTurn?.();
        endTurn = null;
        return;
      case 'data-wanted':
        return await answered(async () => ({
          kind: 'data-granted',
          sealed: await data().grantTo(message.publicKey),
        }));
      case 'round-wanted':
        return await answered(async () => {
          await data().expectPermitted(message.learning);
          return { kind: 'round-permitted' };
        });
      case 'engine-asked':
        return await computed(message.call, message.request);
      case 'disclosing':
        return await answered(async () => {
          await options.onCounted?.({ ...counted(message.sent), disclosures: message.disclosures });
          return { kind: 'round-permitted' };
        });
      case 'counted':
        // Whoever takes the counts stops the process if they cannot be logged.
        return await options.onCounted?.(counted(message.sent)).catch(() => {});
      case 'event':
        return onEvent(message.event, message.atMs);
      case 'answered':
        return options.onAnswer?.(message.answer);
      case 'office':
        return options.onOffice?.(message.news);
      case 'failed':
        failure = new Failure(failureCodes.find((code) => code === message.code) ?? 'engine-failed', message.message);
    }
  };
  child.onMessage((arrived) => {
    const parsed = fromEnclaveSchema.safeParse(arrived);
    if (parsed.success) void take(parsed.data);
  });
  const ended = new Promise<void>((resolve, reject) => {
    child.onExit((exit) => {
      isGone = true;
      for (const relay of relays.values()) relay.close();
      endTurn?.();
      if (failure !== null) return reject(failure);
      if (exit.code === 0) return resolve();
      if (isStopping) return reject(new Failure('cancelled', 'Stopped. It goes on from the last step.'));
      reject(new HospitalKilled(exit));
    });
  });
  ended.catch(() => {});
  const begin = async (): Promise<void> => {
    if (options.openAccelerators === undefined) return post({ kind: 'begin', job });
    const { addresses, stop } = await throughThisProcess(await options.openAccelerators());
    void ended.catch(() => {}).finally(() => void stop());
    post({ kind: 'begin', job: { ...job, accelerators: [...addresses] } });
  };
  begin().catch((error: unknown) => {
    const words = 'The accelerator did not start. Try again, or train without one.';
    failure = error instanceof Failure ? error : new Failure('accelerator-failed', words, { cause: error });
    child.kill();
  });
  return {
    get processId() {
      return child.pid;
    },
    ended,
    get wasStopped() {
      return isStopping;
    },
    stop: () => {
      isStopping = true;
      post({ kind: 'stop' });
      const kill = setTimeout(() => child.kill(), endMs);
      child.onExit(() => clearTimeout(kill));
    },
    kill: () => child.kill(),
    cut,
    shut: () => {
      isShut = true;
      cut();
    },
    checkServer: () => post({ kind: 'check-server' }),
    order: (order) => post({ kind: 'order', order }),
  };
}
