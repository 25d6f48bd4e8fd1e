// Starts a hospital's enclave process and acts as its relay. It forwards encrypted messages to and from the network, and handles
// turn-taking and events. It sees no patient records, keys or adapters. A study office's job runs in its own program behind the same relay.

import { fileURLToPath } from 'node:url';
import { expectDefined } from '../../common/base/expect.ts';
import { asError, Failure, failureFromRecord, recordOfFailure } from '../../common/base/failure.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import { ownModule, smallHeap } from '../../common/base/source-program.ts';
import type { CountedBytes } from '../../security/ledger/egress.ts';
import { RemoteFailure } from '../../common/ipc/contract.ts';
import {
  fromEnclaveSchema,
  noBytes,
  type FromEnclave,
  type EventListener,
  type SealedBytes,
  type ServerAnswer,
  type SealedClass,
  type ToEnclave,
} from '../../common/schemas/study/hospital-events.ts';
import type {
  AskingJob,
  FetchingJob,
  HospitalJob,
  LeavingJob,
  OfficeJob,
  StudyStart,
} from '../../common/schemas/study/hospital-job.ts';
import type { OfficeNews, OfficeOrder } from '../../common/schemas/study/office.ts';
import { relayRemoteAccelerators, type Accelerators } from './accelerator-host.ts';
import type { Fork, ProcessExit } from './enclave-process.ts';
import { nodeFork } from './node-fork.ts';
import { openRelay, proxyOfEnvironment, type Relay } from './relay.ts';
import { openTunnel } from './tunnel.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { driverSettings, scrubbedEnvironment } from './scrubbed-environment.ts';
import type { PrivacySpend } from '../../common/schemas/dp/dp-plan.ts';
import { grantJson } from '../../security/storage/key-grant.ts';
import type { MemberKeeper } from '../../common/schemas/study/known-members.ts';
import type { FetchedOffers } from '../../common/schemas/study/consortium.ts';
import type { RecordSum } from '../../common/schemas/study/exact-sums.ts';

const endMs = 10_000;
const ownProgram = fileURLToPath(ownModule(import.meta.url, '../../programs/hospital/hospital-process.ts', 'hospital'));
const officeProgram = fileURLToPath(
  ownModule(import.meta.url, '../../programs/office/office-link-process.ts', 'office-link'),
);

/**
 * Makes glibc return large blocks to the system immediately, instead of keeping what a training step has freed. Simulated hospitals take
 * turns, and each would otherwise hold a training's memory while it waits. Smaller thresholds would cost CPU time in every step. Huge pages
 * make it cheap to allocate the blocks again.
 */
export const allocatorSettings = {
  MALLOC_MMAP_THRESHOLD_: '1048576',
  MALLOC_TRIM_THRESHOLD_: '4194304',
  GLIBC_TUNABLES: 'glibc.malloc.hugetlb=1',
} as const;

export type Turns = { readonly take: () => Promise<() => void> };

/**
 * Controls access to a registered dataset (implemented in registry/dataset-access.ts). Its grant is encrypted so that only the enclave
 * process can open it.
 */
export type DataKeeper = {
  readonly grantTo: (publicKey: string) => Promise<string>;
  /**
   * Checks before each round that the data may still be used.
   * @param learning The DP-SGD settings and steps to charge to the privacy budget; null without differential privacy.
   * @throws Failure not-permitted.
   */
  readonly expectPermitted: (learning: PrivacySpend | null) => void | Promise<void>;
  /** Absent in a simulation, whose sums stay on this computer. */
  readonly recordSum?: RecordSum;
};

/** Encrypts the key of the study's folder for the enclave process. The grant holds null if the stored data is not open. */
export type GrantKey = (publicKey: string) => Promise<string>;

export type HospitalProcessOptions = {
  /** The job to run, or a reference to a study accepted in the app, whose job the process reads itself. */
  readonly job: HospitalJob | LeavingJob | AskingJob | FetchingJob | OfficeJob | StudyStart;
  readonly onEvent?: EventListener;
  /** Receives updates when the process runs a study office's job. */
  readonly onOffice?: (news: OfficeNews) => void;
  readonly onAnswer?: (answer: ServerAnswer) => void;
  /**
   * Opens accelerators for the frozen layers. They are stopped when the process exits.
   * @throws Failure accelerator-failed.
   */
  readonly openAccelerators?: () => Promise<Accelerators>;
  readonly turns?: Turns;
  readonly data?: DataKeeper;
  readonly grantKey?: GrantKey;
  /** If absent, the hospital has no lasting identity and knows nobody. */
  readonly member?: MemberKeeper;
  readonly onOffers?: (fetched: FetchedOffers) => void;
  /** Runs computations on the process's behalf (implemented in engine/remote/engine-lender.ts). */
  readonly compute?: (request: unknown) => Promise<unknown>;
  /** Produces this machine's attestation evidence, if the terms require it. */
  readonly makeEvidence?: (reportData: Uint8Array) => Promise<Uint8Array>;
  readonly onConnect?: () => void;
  /**
   * Reports the size of each encrypted message to or from the server. `use` is the enclave's category for outgoing bytes, and null for
   * incoming ones.
   */
  readonly onBytes?: (up: number, down: number, use: SealedClass | null) => void;
  /**
   * Receives the enclave's and the relay's counts of the bytes sent since the process started, with each contribution, after each round and
   * at the end. If the call also lists disclosures to be logged, the enclave sends that data to the server only after the promise resolves.
   */
  readonly onCounted?: (counted: CountedBytes) => Promise<void>;
  readonly onOutput?: (line: string) => void;
  readonly openRelay?: typeof openRelay;
  /** Returns the address of the proxy for a server, or an empty string for none. If omitted, the environment variables are used. */
  readonly proxyOf?: (server: string) => Promise<string>;
  /** Defaults to a Node child process. */
  readonly fork?: Fork;
  readonly modulePath?: string;
};

export type HospitalProcess = {
  readonly processId: number | null;
  /**
   * Resolves when the process exits normally. Rejects with the Failure that it reported, or with `HospitalKilled` if it exited
   * unexpectedly.
   */
  readonly ended: Promise<void>;
  /** Asks the process to stop at the next step, and kills it if it does not. */
  readonly stop: () => void;
  readonly wasStopped: boolean;
  readonly kill: () => void;
  /** Drops the connection, as a network failure would. */
  readonly cut: () => void;
  /** Drops the connection permanently. The relay opens no further connection for this process. */
  readonly shut: () => void;
  /** Requests fresh attestation evidence from the server now, if there is a connection. */
  readonly checkServer: () => void;
  readonly order: (order: OfficeOrder) => void;
};

/** The error for a process that exited without reporting a failure. */
export class HospitalKilled extends Failure {
  constructor({ code, isOutOfMemory }: ProcessExit, isOffice: boolean) {
    const how = isOutOfMemory
      ? sentence('failures.exitOutOfMemory')
      : code === null
        ? sentence('failures.exitKilled')
        : sentence('failures.exitCode', { code: String(code) });
    super(
      'engine-failed',
      failureMessage('processKilled', {
        process: sentence(isOffice ? 'failures.officeProcess' : 'failures.hospitalProcess'),
        how,
      }),
    );
  }
}

function refusalOf(error: unknown): ToEnclave {
  const isKnown = error instanceof Failure || error instanceof RemoteFailure;
  const failure = isKnown ? error : failureFor('engine-failed', 'hospitalDataUnavailable');
  return { kind: 'data-refused', failure: recordOfFailure(failure) };
}

export function startHospital(options: HospitalProcessOptions): HospitalProcess {
  const { job, onEvent = () => {}, onBytes = () => {}, onOutput = () => {}, proxyOf } = options;
  const child = (options.fork ?? nodeFork)({
    modulePath: options.modulePath ?? ('isOffice' in job ? officeProgram : ownProgram),
    args: [],
    environment: {
      ...scrubbedEnvironment(process.env),
      ...driverSettings(process.env),
      ...allocatorSettings,
    },
    name: 'Cloister study',
    onOutput,
    nodeOptions: smallHeap,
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
    if (isShut)
      return post({ kind: 'closed', link, code: 'transport-closed', message: 'The network connection is turned off.' });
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

  const inOrder = createSerialQueue();
  /** Sends the result of a request, or a refusal if it fails. The enclave matches the results to its requests by their order. */
  const answered = async (answer: () => Promise<ToEnclave>): Promise<void> => {
    const result = answer().catch(refusalOf);
    const send = async (): Promise<void> => post(await result);
    // A stopping process abandons its pending requests, which may never get a result.
    await (isStopping ? send() : inOrder(send));
  };

  const computed = async (call: number, request: unknown): Promise<void> => {
    try {
      if (options.compute === undefined) throw new TypeError('no shared engine is available to this process');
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
      case 'key-wanted':
        return await answered(async () => ({
          kind: 'data-granted',
          sealed: (await options.grantKey?.(message.publicKey)) ?? grantJson(message.publicKey, null),
        }));
      case 'member-asked':
        return await answered(async () => ({
          kind: 'data-granted',
          sealed: (await options.member?.(message.question)) ?? '',
        }));
      case 'offers-fetched':
        return options.onOffers?.(message.fetched);
      case 'round-wanted':
        return await answered(async () => {
          await data().expectPermitted(message.learning);
          return { kind: 'round-permitted' };
        });
      case 'sum-wanted':
        return await answered(async () => ({
          kind: 'sum-judged',
          conflict: await expectDefined(data().recordSum, 'record of sums')(message.sum),
        }));
      case 'engine-asked':
        return await computed(message.call, message.request);
      case 'disclosing':
        return await answered(async () => {
          await options.onCounted?.({ ...counted(message.sent), disclosures: message.disclosures });
          return { kind: 'round-permitted' };
        });
      case 'counted':
        // The error is ignored here, because the receiver of the counts stops the process if it cannot log them.
        return await options.onCounted?.(counted(message.sent)).catch(() => {});
      case 'event':
        return onEvent(message.event, message.atMs, message.isReplayed);
      case 'answered':
        return options.onAnswer?.(message.answer);
      case 'office':
        return options.onOffice?.(message.news);
      case 'failed':
        failure = failureFromRecord(message.failure);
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
      if (isStopping) return reject(failureFor('cancelled', 'studyStopped'));
      reject(new HospitalKilled(exit, 'isOffice' in job));
    });
  });
  ended.catch(() => {});
  const begin = async (): Promise<void> => {
    if (options.openAccelerators === undefined) return post({ kind: 'begin', job });
    const { addresses, stop } = await relayRemoteAccelerators(await options.openAccelerators());
    void ended.catch(() => {}).finally(() => void stop());
    post({ kind: 'begin', job: { ...job, accelerators: [...addresses] } });
  };
  begin().catch((error: unknown) => {
    failure =
      error instanceof Failure
        ? error
        : failureFor('accelerator-failed', 'studyAcceleratorNotStarted', {}, { cause: error });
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
