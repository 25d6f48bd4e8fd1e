// The enclave's side of the relay: it provides message-based connections over the port to the parent process. The relay is trusted only to
// carry the messages.

import { Arrivals } from '../../common/base/message-queue.ts';
import { expectDefined } from '../../common/base/expect.ts';
import type { Failure, FailureCode, Phrase } from '../../common/base/failure.ts';
import { failureFor, failureWith } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import type { Transport } from '../../security/channel/transport.ts';
import {
  noBytes,
  toEnclaveSchema,
  type FromEnclave,
  type SealedBytes,
  type ToEnclave,
} from '../../common/schemas/study/hospital-events.ts';

type EnclaveEnd = {
  readonly post: (message: FromEnclave) => void;
  /** Subscribes to all incoming messages, which are untrusted until they have been parsed. */
  readonly onMessage: (listener: (message: unknown) => void) => void;
};

/**
 * The reasons that a server may give for closing the connection. They are not authenticated, so they only select which failure is reported.
 */
const refusals: Readonly<Record<string, readonly [FailureCode, Phrase]>> = {
  'policy-mismatch': ['policy-refused', sentence('failures.serverPolicyDiffers')],
  'version-unsupported': ['channel-refused', sentence('failures.serverProtocolDiffers')],
  'invitation-expired': ['invitation-expired', sentence('failures.serverFindsExpired')],
  'enrolment-refused': ['enrolment-refused', sentence('failures.serverRefusesEnrolment')],
  'machine-refused': ['machine-refused', sentence('failures.serverRefusesMachine')],
  'no-evidence': ['machine-refused', sentence('failures.serverNeedsEvidence')],
  'finished-invalid': ['enrolment-refused', sentence('failures.serverOfOtherStudy')],
  'folder-copied': ['folder-copied', sentence('failures.serverFindsCopy')],
  'study-unknown': ['transport-closed', sentence('failures.serverLacksStudy')],
  'disk-full': ['transport-closed', sentence('failures.serverDiskFull')],
  'pad-unusable': ['pad-unusable', sentence('failures.padUnusableOnServer')],
  'pad-empty': ['pad-unusable', sentence('failures.padEmptyOnServer')],
  'pad-missing': ['pad-unusable', sentence('failures.padMissingOnServer')],
  'pad-damaged': ['pad-unusable', sentence('failures.padDamagedOnServer')],
  'pad-forged': ['pad-unusable', sentence('failures.padSidesDiffer')],
  'pad-other-book': ['pad-unusable', sentence('failures.padOtherOnServer')],
};

/** Converts the reason why a connection was closed to the failure that the hospital reports. A refusal has that reason as its cause. */
export function failureOf(code: string, message: string): Failure {
  const refusal = Object.hasOwn(refusals, code) ? refusals[code] : undefined;
  if (refusal !== undefined) return failureWith(...refusal, { cause: code });
  return failureFor(networkFailureCodes.find((known) => known === code) ?? 'transport-closed', 'connectionFailed', {
    reason: message,
  });
}

const networkFailureCodes: readonly FailureCode[] = ['server-unreachable', 'proxy-login', 'transport-closed'];

/** True for a network failure, which is worth retrying because it may clear up or be fixed in the meantime. */
export const isNetworkFailure = ({ code }: Failure): boolean => networkFailureCodes.includes(code);

/**
 * The limit on received bytes that have not been read yet. It exceeds the largest message, which a busy process may read late. A peer that
 * sends more is trying to exhaust memory, and is disconnected.
 */
const maxWaitingBytes = 1 << 30;

export type Connected = {
  readonly pipe: Transport;
  readonly clockSkewMs: number | null;
  /** Asks the relay for attestation evidence of this machine. @throws Failure machine-refused. */
  readonly prove?: (reportData: Uint8Array) => Promise<Uint8Array>;
};

type Link = {
  readonly arrivals: Arrivals<Uint8Array>;
  waitingBytes: number;
  /** The sends that the relay has not acknowledged yet, by sequence number. */
  readonly sends: Map<number, () => void>;
  readonly evidence: Arrivals<Uint8Array>;
  readonly onOpen: (clockSkewMs: number | null) => void;
  readonly onEnd: (fault: Failure) => void;
  fault: Failure | null;
};

export class RelayPort {
  readonly #end: EnclaveEnd;
  readonly #links = new Map<number, Link>();
  readonly #others: ((message: ToEnclave) => void)[] = [];
  #next = 0;
  #sent = noBytes;

  constructor(end: EnclaveEnd) {
    this.#end = end;
    end.onMessage((message) => {
      const parsed = toEnclaveSchema.safeParse(message);
      if (parsed.success) this.#take(parsed.data);
    });
  }

  /** The bytes that this process has handed to the relay, by its own count. */
  get sent(): SealedBytes {
    return this.#sent;
  }

  /** Subscribes to the messages that do not belong to a connection. */
  onOther(listener: (message: ToEnclave) => void): void {
    this.#others.push(listener);
  }

  /**
   * @throws Failure server-unreachable, proxy-login, or the reason that the server gave for closing; the signal's reason if it is aborted.
   */
  async connect(server: string, signal: AbortSignal): Promise<Connected> {
    signal.throwIfAborted();
    const id = this.#next++;
    const opened = new Promise<number | null>((onOpen, onEnd) => {
      const [arrivals, evidence] = [new Arrivals<Uint8Array>(), new Arrivals<Uint8Array>()];
      this.#links.set(id, { arrivals, evidence, waitingBytes: 0, sends: new Map(), onOpen, onEnd, fault: null });
    });
    const link = expectDefined(this.#links.get(id), 'link');
    const stop = (): void => this.#close(id);
    signal.addEventListener('abort', stop, { once: true });
    this.#end.post({ kind: 'connect', link: id, server });
    const clockSkewMs = await opened;
    let sequence = 0;
    const pipe: Transport = {
      send: async (bytes, use = 'adapters') => {
        this.#expectOpen(link);
        const number = sequence++;
        const taken = new Promise<void>((resolve) => link.sends.set(number, resolve));
        this.#sent = { ...this.#sent, [use]: this.#sent[use] + bytes.length };
        this.#end.post({ kind: 'send', link: id, sequence: number, bytes, use });
        await taken;
        // The connection may have failed while the send was pending.
        this.#expectOpen(link);
      },
      receive: async (given) => {
        const next = await link.arrivals.next(given);
        link.waitingBytes -= next.length;
        return next;
      },
      close: () => {
        signal.removeEventListener('abort', stop);
        this.#close(id);
      },
    };
    const prove = async (reportData: Uint8Array): Promise<Uint8Array> => {
      this.#end.post({ kind: 'evidence-wanted', link: id, reportData });
      return await link.evidence.next(signal);
    };
    return { pipe, clockSkewMs, prove };
  }

  #expectOpen({ fault }: Link): void {
    if (fault !== null) throw fault;
  }

  #close(id: number): void {
    if (!this.#links.has(id)) return;
    this.#end.post({ kind: 'close', link: id });
    this.#ended(id, failureFor('transport-closed', 'connectionClosed'));
  }

  #ended(id: number, fault: Failure): void {
    const link = this.#links.get(id);
    if (link === undefined) return;
    this.#links.delete(id);
    link.fault = fault;
    for (const resolve of link.sends.values()) resolve();
    link.arrivals.end(fault);
    link.evidence.end(fault);
    link.onEnd(fault);
  }

  #take(message: ToEnclave): void {
    if (!('link' in message)) {
      for (const listener of this.#others) listener(message);
      return;
    }
    const link = this.#links.get(message.link);
    if (link === undefined) return;
    switch (message.kind) {
      case 'opened':
        link.onOpen(message.clockSkewMs);
        return;
      case 'arrived':
        link.waitingBytes += message.bytes.length;
        if (link.waitingBytes > maxWaitingBytes) return this.#close(message.link);
        link.arrivals.push(message.bytes);
        return;
      case 'evidence':
        link.evidence.push(message.bytes);
        return;
      case 'sent':
        link.sends.get(message.sequence)?.();
        link.sends.delete(message.sequence);
        return;
      case 'closed':
        this.#ended(message.link, failureOf(message.code, message.message));
    }
  }
}
