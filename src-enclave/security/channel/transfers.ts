// Sends messages of any size over an attested connection. Small messages are sent directly; a large one is offered under a keyed hash of
// its content, requested from the first missing chunk, and acknowledged. An interrupted transfer resumes when the same content is offered
// again, even on a later connection. The receiver decides when a transfer starts, so that many concurrent senders cannot exhaust its
// memory.

import { createHmac, timingSafeEqual } from 'node:crypto';
import { Arrivals } from '../../common/base/message-queue.ts';
import { asError } from '../../common/base/failure.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import { maxMessageBytes } from './attested-connection.ts';
import { ChannelError, expectPeer } from './errors.ts';
import type { Transport } from './transport.ts';
import type { SealedClass } from '../../common/schemas/study/hospital-events.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';

const type = { small: 1, offer: 2, want: 3, chunk: 4, done: 5, note: 6 } as const;
const idBytes = 32;
const countBytes = 4;
const chunkHeadBytes = 1 + countBytes;
/** The connection is closed if a transfer makes no progress for this long. */
export const stallMs = 60_000;
export const chunkBytes = maxMessageBytes - chunkHeadBytes;
const smallBytes = 1 << 15;
/** The allowance for the header of a frame that carries an adapter. */
const frameHeadBytes = 1 << 14;
const maxNoteBytes = 1024;
const maxTransferBytes = 1 << 29;
/**
 * The maximum number of bytes of small messages waiting to be received. A peer that sends more is assumed to be trying to exhaust memory.
 */
const maxQueuedBytes = 4096 * smallBytes;

/**
 * Returns the size up to which a message is sent at once, without first offering it to the receiver. In synchronous training the limit is
 * raised to fit an adapter, up to one record, because an offer would add a round trip to every step.
 */
export function directBytesOf(terms: StudyTerms): number {
  if (terms.recipe.federation.mode !== 'steps') return smallBytes;
  return Math.min(maxMessageBytes - 1, Math.max(smallBytes, terms.adapterBytes + frameHeadBytes));
}

type PartialTransfer = { readonly bytes: Uint8Array; chunks: number };

/** Holds one peer's incomplete transfers across reconnections. */
export class PartialTransfers {
  readonly #partials = new Map<string, PartialTransfer>();
  readonly #capacity: number;

  /** @param most The number of transfers to keep. The oldest is dropped first. */
  constructor(most = 1) {
    this.#capacity = most;
  }

  take(id: string, length: number): PartialTransfer {
    const known = this.#partials.get(id);
    if (known?.bytes.length === length) return known;
    const partial = { bytes: new Uint8Array(length), chunks: 0 };
    this.#partials.set(id, partial);
    for (const old of [...this.#partials.keys()].slice(0, -this.#capacity)) this.#partials.delete(old);
    return partial;
  }

  drop(id: string): void {
    this.#partials.delete(id);
  }
}

/** A counting semaphore. Callers that find no free slot wait in order of arrival. */
export class Slots {
  #free: number;
  readonly #waiting: (() => void)[] = [];

  constructor(count: number) {
    this.#free = count;
  }

  /** Waits for a slot and returns a function that releases it. Calling that function again has no effect. */
  async take(): Promise<() => void> {
    if (this.#free > 0) this.#free--;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    let isTaken = true;
    return () => {
      if (!isTaken) return;
      isTaken = false;
      const next = this.#waiting.shift();
      if (next === undefined) this.#free++;
      else next();
    };
  }
}

export type TransferOptions = {
  /** The 32-byte key from which transfer IDs are derived. It is the same on both sides and across connections. */
  readonly key: Uint8Array;
  readonly partials: PartialTransfers;
  /** The limits on concurrent transfers, shared by all connections of a process. */
  readonly incoming: Slots;
  readonly outgoing: Slots;
  /** The connection is closed if a transfer makes no progress for this long, so that an idle peer cannot hold a slot. */
  readonly stallMs: number;
  /** Messages up to this size are sent directly. Both sides must use the same value. */
  readonly directBytes?: number;
  /** The maximum size of a message from the peer. */
  readonly largestBytes?: number;
  /**
   * Limits memory use when there are many senders: a large message is requested only once all earlier messages have been received, and the
   * queue of small ones is capped.
   */
  readonly isBounded?: boolean;
  /** Receives the peer's progress notes, which are small messages outside the ordered stream. */
  readonly onNote?: (bytes: Uint8Array) => void;
};

export type Messages = {
  readonly send: (payload: Uint8Array, use?: SealedClass) => Promise<void>;
  readonly receive: (signal?: AbortSignal) => Promise<Uint8Array>;
  readonly close: (fault?: unknown) => void;
};

type Outgoing = {
  readonly id: Uint8Array;
  readonly onResendRequest: (from: number) => void;
  readonly onDone: () => void;
};
type Incoming = { readonly id: string; readonly partial: PartialTransfer; readonly release: () => void };

function withCount(what: number, count: number, ...parts: readonly Uint8Array[]): Buffer {
  const head = Buffer.alloc(chunkHeadBytes);
  head[0] = what;
  head.writeUInt32BE(count, 1);
  return Buffer.concat([head, ...parts]);
}

const chunksOf = (length: number): number => Math.ceil(length / chunkBytes);

export class TransferTransport implements Transport {
  readonly #messages: Messages;
  readonly #options: TransferOptions;
  readonly #maxIncomingBytes: number;
  readonly #directBytes: number;
  readonly #isBounded: boolean;
  readonly #sending = createSerialQueue();
  readonly #arrived = new Arrivals<Uint8Array>();
  #outgoing: Outgoing | null = null;
  #incoming: Incoming | null = null;
  #isOffered = false;
  #fault: Error | null = null;
  #onFault: ((fault: unknown) => void) | null = null;
  #onReceived: (() => void) | null = null;
  #stall: NodeJS.Timeout | null = null;

  constructor(messages: Messages, options: TransferOptions) {
    this.#messages = messages;
    this.#options = options;
    this.#maxIncomingBytes = options.largestBytes ?? maxTransferBytes;
    this.#directBytes = options.directBytes ?? smallBytes;
    this.#isBounded = options.isBounded ?? false;
    void this.#pump();
  }

  /** Resolves once the peer has acknowledged a large message, or once a small one has been sent. */
  async send(frame: Uint8Array, use?: SealedClass): Promise<void> {
    await this.#sending(async () => {
      this.#expectOpen();
      if (frame.length <= this.#directBytes)
        await this.#messages.send(Buffer.concat([Buffer.from([type.small]), frame]), use ?? 'counts');
      else await this.#sendLarge(frame, use ?? 'adapters');
    }).catch((error: unknown) => {
      // The reader must learn this reason too. A server passes it on to the hospital, which would otherwise reconnect for ever.
      if (error instanceof ChannelError && error.code === 'pad-empty') this.#end(error);
      throw error;
    });
  }

  readonly receive = async (signal?: AbortSignal): Promise<Uint8Array> => {
    const frame = await this.#arrived.next(signal);
    this.#onReceived?.();
    return frame;
  };

  readonly close = (): void => this.#end(new ChannelError('session-closed'));

  /** Sends a progress note of at most 1024 bytes. It may be lost if the connection drops. */
  async note(bytes: Uint8Array): Promise<void> {
    if (bytes.length > maxNoteBytes) throw new RangeError(`a progress note must not exceed ${maxNoteBytes} bytes`);
    this.#expectOpen();
    await this.#messages.send(Buffer.concat([Buffer.from([type.note]), bytes]), 'counts');
  }

  #expectOpen(): void {
    if (this.#fault !== null) throw this.#fault;
  }

  #end(fault: unknown): void {
    if (this.#fault !== null) return;
    this.#fault = asError(fault);
    this.#resetStallTimer(false);
    this.#incoming?.release();
    this.#incoming = null;
    this.#messages.close(fault);
    this.#onFault?.(fault);
    this.#onReceived?.();
    this.#arrived.end(this.#fault);
  }

  /** Restarts the stall timer after progress, or stops it if no transfer is under way. */
  #resetStallTimer(isUnderWay: boolean): void {
    if (this.#stall !== null) clearTimeout(this.#stall);
    this.#stall = null;
    if (!isUnderWay || this.#fault !== null) return;
    this.#stall = setTimeout(() => this.#end(new ChannelError('transfer-stalled')), this.#options.stallMs).unref();
  }

  async #sendLarge(frame: Uint8Array, use: SealedClass): Promise<void> {
    if (frame.length > maxTransferBytes) throw new RangeError(`a message must not exceed ${maxTransferBytes} bytes`);
    const release = await this.#options.outgoing.take();
    try {
      this.#expectOpen();
      await this.#offer(frame, use);
    } finally {
      release();
    }
  }

  async #offer(frame: Uint8Array, use: SealedClass): Promise<void> {
    const id = this.#idOf(frame);
    let [onResendRequest, onDone]: [(from: number) => void, () => void] = [() => {}, () => {}];
    const broken = new Promise<never>((_, reject) => {
      this.#onFault = reject;
    });
    broken.catch(() => {});
    const wanted = new Promise<number>((resolve) => {
      onResendRequest = resolve;
    });
    const done = new Promise<void>((resolve) => {
      onDone = resolve;
    });
    this.#outgoing = { id, onResendRequest: (from) => onResendRequest(from), onDone: () => onDone() };
    try {
      await this.#messages.send(withCount(type.offer, frame.length, id), use);
      const from = await Promise.race([wanted, broken]);
      for (let index = from; index < chunksOf(frame.length); index++) {
        this.#resetStallTimer(true);
        await this.#messages.send(
          withCount(type.chunk, index, frame.subarray(index * chunkBytes, (index + 1) * chunkBytes)),
          use,
        );
      }
      await Promise.race([done, broken]);
    } finally {
      this.#resetStallTimer(this.#incoming !== null);
      this.#outgoing = null;
      this.#onFault = null;
    }
  }

  #idOf(frame: Uint8Array): Uint8Array {
    return createHmac('sha256', this.#options.key).update('transfer').update(frame).digest();
  }

  async #pump(): Promise<void> {
    try {
      for (;;) await this.#take(await this.#messages.receive());
    } catch (error) {
      this.#end(error);
    }
  }

  async #take(message: Uint8Array): Promise<void> {
    const content = message.subarray(1);
    switch (message[0]) {
      case type.small:
        expectPeer(content.length <= this.#directBytes, 'transfer-malformed');
        expectPeer(!this.#isBounded || this.#arrived.length * this.#directBytes < maxQueuedBytes, 'message-too-large');
        return this.#arrived.push(content.slice());
      case type.note:
        expectPeer(content.length <= maxNoteBytes, 'transfer-malformed');
        return this.#options.onNote?.(content);
      case type.offer:
        return this.#takeOffer(content);
      case type.want: {
        const { id, count } = readIdAndCount(content);
        expectPeer(this.#outgoing !== null && id.equals(this.#outgoing.id), 'message-unexpected');
        return this.#outgoing.onResendRequest(count);
      }
      case type.chunk:
        return await this.#takeChunk(content);
      case type.done:
        expectPeer(this.#outgoing !== null && content.length === idBytes, 'message-unexpected');
        expectPeer(timingSafeEqual(content, this.#outgoing.id), 'message-unexpected');
        return this.#outgoing.onDone();
      default:
        throw new ChannelError('transfer-malformed');
    }
  }

  #takeOffer(content: Uint8Array): void {
    const { id, count: length } = readIdAndCount(content);
    expectPeer(!this.#isOffered, 'message-unexpected');
    expectPeer(length > this.#directBytes, 'transfer-malformed');
    expectPeer(length <= this.#maxIncomingBytes, 'transfer-too-large');
    this.#isOffered = true;
    // This is not awaited, because responses to this side's own transfers must still be processed meanwhile.
    void this.#want(id, length);
  }

  async #want(id: Buffer, length: number): Promise<void> {
    while (this.#isBounded && this.#fault === null && this.#arrived.length > 0)
      await new Promise<void>((resolve) => {
        this.#onReceived = resolve;
      });
    const release = await this.#options.incoming.take();
    if (this.#fault !== null) return release();
    const name = id.toString('hex');
    try {
      const partial = this.#options.partials.take(name, length);
      this.#incoming = { id: name, partial, release };
      this.#resetStallTimer(true);
      await this.#messages.send(withCount(type.want, partial.chunks, id), 'counts');
      // All chunks had already arrived: the earlier connection dropped between the last chunk and the acknowledgement.
      if (partial.chunks === chunksOf(length)) await this.#complete(this.#incoming);
    } catch (error) {
      // This also releases the slot if the buffer could not be allocated.
      release();
      this.#end(error);
    }
  }

  async #takeChunk(content: Uint8Array): Promise<void> {
    const incoming = this.#incoming;
    expectPeer(incoming !== null && content.length > countBytes, 'message-unexpected');
    const { partial } = incoming;
    const index = Buffer.from(content.subarray(0, countBytes)).readUInt32BE(0);
    const at = index * chunkBytes;
    expectPeer(index === partial.chunks, 'transfer-malformed');
    expectPeer(content.length - countBytes === Math.min(chunkBytes, partial.bytes.length - at), 'transfer-malformed');
    partial.bytes.set(content.subarray(countBytes), at);
    partial.chunks++;
    this.#resetStallTimer(true);
    if (partial.chunks === chunksOf(partial.bytes.length)) await this.#complete(incoming);
  }

  async #complete({ id, partial, release }: Incoming): Promise<void> {
    this.#options.partials.drop(id);
    this.#incoming = null;
    this.#isOffered = false;
    this.#resetStallTimer(this.#outgoing !== null);
    release();
    const name = Buffer.from(id, 'hex');
    expectPeer(timingSafeEqual(this.#idOf(partial.bytes), name), 'transfer-altered');
    this.#arrived.push(partial.bytes);
    await this.#messages.send(Buffer.concat([Buffer.from([type.done]), name]), 'counts');
  }
}

function readIdAndCount(content: Uint8Array): { readonly id: Buffer; readonly count: number } {
  expectPeer(content.length === countBytes + idBytes, 'transfer-malformed');
  const bytes = Buffer.from(content);
  return { id: bytes.subarray(countBytes), count: bytes.readUInt32BE(0) };
}

/** Returns a transport whose transfers do not resume on another connection. @param key A secret of this connection alone. */
export function singleUseTransport(connection: Messages, key: Uint8Array, largestBytes: number): TransferTransport {
  const [incoming, outgoing, partials] = [new Slots(1), new Slots(1), new PartialTransfers()];
  return new TransferTransport(connection, {
    key,
    partials,
    incoming,
    outgoing,
    stallMs,
    largestBytes,
    isBounded: true,
  });
}
