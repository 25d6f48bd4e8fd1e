// A mutually authenticated connection over any transport of whole messages: a handshake, followed by encrypted records whose first byte
// gives their type. The client periodically requests fresh attestation evidence, and disconnects if it is late or invalid.

import { randomBytes } from 'node:crypto';
import { Arrivals } from '../../common/base/message-queue.ts';
import { asError } from '../../common/base/failure.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import { ChannelError, expectPeer } from './errors.ts';
import type { ClientHandshake, ServerHandshake, Session } from './handshake.ts';
import { freshReportData } from './key-schedule.ts';
import type { OpenPad } from './pad-book.ts';
import { agreeOnPad, type PadMessage, type PadSource } from './pad-greeting.ts';
import { PadReader, PadWriter, padOverheadBytes } from './pad-records.ts';
import { chunkPayloadBytes } from './records.ts';
import type { Transport } from './transport.ts';
import type { SealedClass } from '../../common/schemas/study/hospital-events.ts';

const kind = { data: 1, reattest: 2, evidence: 3, marks: 4, grant: 5, alive: 6, padRequest: 7 } as const;
/**
 * The keep-alive interval. A message that was withheld in transit is noticed only when the next one arrives, so one is sent at least this
 * often.
 */
const keepAliveIntervalMs = 5000;
const nonceBytes = 32;
/** The time limit for a handshake, and for the response to a request for fresh evidence. */
export const handshakeMs = 30_000;
/**
 * The maximum number of bytes that have arrived but have not yet been read with `receive`. The transfer layer (transfers.ts) never lets
 * this much accumulate.
 */
const maxQueuedBytes = 1 << 27;
/** The largest payload for `send` that fits into a record of one mebibyte. */
export const maxMessageBytes = chunkPayloadBytes - 1 - padOverheadBytes;

type Reattestation = {
  readonly verify: (evidence: Uint8Array, reportData: Uint8Array) => Promise<void>;
  readonly everyMs: number;
  readonly withinMs: number;
};

export type ConnectionOptions = {
  /** The pad book for this connection. If null, records are encrypted with the session keys only. */
  readonly pad: PadSource | null;
  /** True if the server lets a hospital name any book before it spends pads (pad-greeting.ts). */
  readonly namesBook?: boolean;
  /** How the client re-attests its peer. Null on a side that does not request fresh evidence. */
  readonly reattest: Reattestation | null;
  readonly makeEvidence: ((reportData: Uint8Array) => Promise<Uint8Array>) | null;
};

/**
 * Runs a handshake to completion.
 * @throws ChannelError, any error from `verifyPeer`, or Failure transport-closed.
 */
export async function runHandshake<Peer>(
  pipe: Transport,
  handshake: ClientHandshake<Peer> | ServerHandshake<Peer>,
  signal: AbortSignal,
): Promise<Session<Peer>> {
  if ('start' in handshake) await pipe.send(handshake.start(), 'handshake');
  for (;;) {
    const { send, session } = await handshake.receive(await pipe.receive(signal));
    for (const message of send) await pipe.send(message, 'handshake');
    if (session !== null) return session;
  }
}

/** Sends and receives whole messages, encrypted and in order, over an established session. It owns the transport. */
export class AttestedConnection<Peer> {
  readonly peer: Peer;
  /**
   * True if this side's saved position in the one-time pad was behind its peer's, because its pad book was restored or cloned. This side
   * then resumed from the later position.
   */
  hadForgottenPad = false;
  readonly #pipe: Transport;
  readonly #session: Session<Peer>;
  readonly #options: ConnectionOptions;
  readonly #sending = createSerialQueue();
  #pad: { readonly book: OpenPad; readonly writer: PadWriter; readonly reader: PadReader } | null = null;
  readonly #arrived = new Arrivals<Uint8Array>();
  #arrivedBytes = 0;
  /** The peer's messages about the pad book. Its marks are the last, and at most a request precedes them. */
  readonly #padMessages = new Arrivals<PadMessage>();
  #lastPadMessage: PadMessage['kind'] | null = null;
  /** The senders that are waiting for the peer to grant more of the pad. */
  readonly #grantWaiters: (() => void)[] = [];
  #challenge: Uint8Array | null = null;
  #evidenceTimeout: NodeJS.Timeout | null = null;
  #timer: NodeJS.Timeout | null = null;
  #alive: NodeJS.Timeout | null = null;
  #fault: Error | null = null;

  private constructor(pipe: Transport, session: Session<Peer>, options: ConnectionOptions) {
    this.#pipe = pipe;
    this.#session = session;
    this.#options = options;
    this.peer = session.peer;
  }

  /** Opens the connection and starts reading. With a pad book, both sides first exchange their positions in it. */
  static async open<Peer>(
    pipe: Transport,
    session: Session<Peer>,
    options: ConnectionOptions,
    signal: AbortSignal,
  ): Promise<AttestedConnection<Peer>> {
    const connection = new AttestedConnection(pipe, session, options);
    void connection.#pump();
    if (options.pad !== null) await connection.#agreeOnPad(options.pad, signal);
    connection.#alive = setInterval(() => {
      connection.#control(kind.alive, new Uint8Array()).catch((error: unknown) => connection.close(error));
    }, keepAliveIntervalMs).unref();
    const { reattest } = options;
    if (reattest !== null)
      connection.#timer = setInterval(() => void connection.#requestEvidence(reattest), reattest.everyMs).unref();
    return connection;
  }

  /**
   * Resolves once the message has been handed to the transport.
   * @throws ChannelError, Failure transport-closed.
   */
  async send(payload: Uint8Array, use: SealedClass = 'adapters'): Promise<void> {
    await this.#sending(async () => {
      this.#expectOpen();
      const content = this.#pad === null ? payload : await this.#padded(this.#pad.writer, payload);
      // Encrypt and send without a pause in between, so that no control message overtakes a record that already has its sequence number.
      await this.#pipe.send(this.#seal(kind.data, content), use);
    });
  }

  /**
   * Returns the next message.
   * @throws The error that ended the connection, once the queue is empty, or the signal's abort reason.
   */
  async receive(signal?: AbortSignal): Promise<Uint8Array> {
    const next = await this.#arrived.next(signal);
    this.#arrivedBytes -= next.length;
    return next;
  }

  /** Requests fresh evidence from the peer now, in addition to the timer. Does nothing if this side does not re-attest. */
  async checkNow(): Promise<void> {
    const { reattest } = this.#options;
    if (reattest !== null) await this.#requestEvidence(reattest);
  }

  /** Closes the connection. Later calls to send or receive fail with `fault`. */
  close(fault: unknown = new ChannelError('session-closed')): void {
    if (this.#fault !== null) return;
    this.#fault = asError(fault);
    for (const timer of [this.#timer, this.#alive]) if (timer !== null) clearInterval(timer);
    if (this.#evidenceTimeout !== null) clearTimeout(this.#evidenceTimeout);
    this.#pipe.close();
    this.#arrived.end(this.#fault);
    this.#padMessages.end(this.#fault);
    this.#wakeGranted();
  }

  #expectOpen(): void {
    if (this.#fault !== null) throw this.#fault;
  }

  #wakeGranted(): void {
    for (const wake of this.#grantWaiters.splice(0)) wake();
  }

  #freshReportData(nonce: Uint8Array): Uint8Array {
    return freshReportData(this.#session.exporter, nonce);
  }

  #seal(what: number, content: Uint8Array): Uint8Array {
    const inner = Buffer.allocUnsafe(1 + content.length);
    inner[0] = what;
    inner.set(content, 1);
    return this.#session.writer.seal(inner);
  }

  async #padded(writer: PadWriter, payload: Uint8Array): Promise<Uint8Array> {
    for (;;) {
      try {
        return await writer.seal(payload);
      } catch (error) {
        // No pad bytes were used, so retry once the peer has granted more.
        if (!(error instanceof ChannelError && error.code === 'pad-not-granted')) throw error;
        await new Promise<void>((resolve) => this.#grantWaiters.push(resolve));
        this.#expectOpen();
      }
    }
  }

  /**
   * Sends a control message. These use the session keys only, without the one-time pad, because they contain nothing about the training.
   */
  async #control(what: number, content: Uint8Array): Promise<void> {
    const isOfHandshake = what === kind.reattest || what === kind.evidence;
    await this.#pipe.send(this.#seal(what, content), isOfHandshake ? 'handshake' : 'heartbeats');
  }

  async #pump(): Promise<void> {
    try {
      for (;;) await this.#take(this.#session.reader.open(await this.#pipe.receive()));
    } catch (error) {
      this.close(error);
    }
  }

  async #take(inner: Uint8Array): Promise<void> {
    const content = inner.subarray(1);
    switch (inner[0]) {
      case kind.data: {
        expectPeer(this.#options.pad === null || this.#pad !== null, 'message-unexpected');
        const payload = this.#pad === null ? content : await this.#pad.reader.open(content);
        await this.#grant();
        this.#arrivedBytes += payload.length;
        expectPeer(this.#arrivedBytes <= maxQueuedBytes, 'message-too-large');
        this.#arrived.push(payload);
        return;
      }
      case kind.reattest: {
        const { makeEvidence } = this.#options;
        expectPeer(makeEvidence !== null, 'message-unexpected');
        expectPeer(content.length === nonceBytes, 'message-malformed');
        await this.#control(kind.evidence, await makeEvidence(this.#freshReportData(content)));
        return;
      }
      case kind.evidence: {
        const { reattest } = this.#options;
        expectPeer(reattest !== null && this.#challenge !== null, 'message-unexpected');
        await reattest.verify(content, this.#freshReportData(this.#challenge));
        if (this.#evidenceTimeout !== null) clearTimeout(this.#evidenceTimeout);
        // Clear the challenge last. A new one sent while this response is being verified would have its timeout cancelled.
        this.#challenge = null;
        return;
      }
      case kind.alive:
        return;
      case kind.padRequest:
        expectPeer(typeof this.#options.pad === 'function' && this.#lastPadMessage === null, 'message-unexpected');
        return this.#takePadMessage({ kind: 'padRequest', content });
      case kind.marks:
        expectPeer(this.#options.pad !== null && this.#lastPadMessage !== 'marks', 'message-unexpected');
        return this.#takePadMessage({ kind: 'marks', content });
      case kind.grant: {
        expectPeer(this.#pad !== null && content.length === 8, 'message-malformed');
        const limit = new DataView(content.buffer, content.byteOffset).getBigUint64(0);
        this.#pad.book.marks.extend(Number(limit));
        this.#wakeGranted();
        return;
      }
      default:
        throw new ChannelError('message-malformed');
    }
  }

  /** Grants the peer more of the pad once it has used half of its allowance. */
  async #grant(): Promise<void> {
    const granted = await this.#pad?.book.marks.grantMore();
    if (granted == null) return;
    const content = Buffer.alloc(8);
    content.writeBigUInt64BE(BigInt(granted));
    await this.#control(kind.grant, content);
  }

  async #requestEvidence({ withinMs }: Reattestation): Promise<void> {
    if (this.#challenge !== null || this.#fault !== null) return;
    this.#challenge = randomBytes(nonceBytes);
    this.#evidenceTimeout = setTimeout(() => this.close(new ChannelError('evidence-late')), withinMs).unref();
    try {
      await this.#control(kind.reattest, this.#challenge);
    } catch (error) {
      this.close(error);
    }
  }

  #takePadMessage(message: PadMessage): void {
    this.#lastPadMessage = message.kind;
    this.#padMessages.push(message);
  }

  async #agreeOnPad(source: PadSource, signal: AbortSignal): Promise<void> {
    const link = {
      send: async (message: PadMessage) => await this.#control(kind[message.kind], message.content),
      receive: async () => await this.#padMessages.next(signal),
      onOpened: (book: OpenPad) => {
        const writer = new PadWriter(book, { seal: (inner) => inner });
        this.#pad = { book, writer, reader: new PadReader(book, { open: (inner) => inner }) };
      },
    };
    try {
      this.hadForgottenPad = await agreeOnPad(source, link, this.#options.namesBook === true);
      // If this side's marks were far out of date, the peer is already beyond the range that was just granted to it.
      await this.#grant();
    } catch (error) {
      this.close(error);
      throw error;
    }
  }
}
