// Tracks which bytes of a pad book are still unused, so that none is ever used twice. A mark is an offset below which every byte is used or
// discarded. It is made durable before any byte below it is used, so a crash loses the rest of a reservation instead of reusing it.
// On each connection, both sides exchange their marks and resume from the larger, so a restored backup or a cloned folder cannot reuse
// bytes that the peer has seen. A sender also never goes beyond the range that the receiver granted for this connection, so bytes that a
// clone may have used are discarded even if its messages never arrived.

import { z } from 'zod';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import { expectPeer } from './errors.ts';

const count = z.int().nonnegative();
const marksSchema = z.object({ send: count, receive: count });
export type Marks = z.infer<typeof marksSchema>;

/**
 * Stores how far this end of the channel has used the one-time pad, for sending and for receiving. `write` resolves once these offsets
 * would survive a power cut.
 */
export type MarksStore = {
  readonly read: () => Promise<Marks | null>;
  readonly write: (marks: Marks) => Promise<void>;
};

/** What a side tells its peer: its send and receive offsets, and the limit that it grants. */
export const marksMessageSchema = marksSchema.extend({ granted: count });
type MarksMessage = z.infer<typeof marksMessageSchema>;

export type PadSizes = {
  /** The number of pad bytes in each direction. */
  readonly half: number;
  /** The number of bytes that a sender reserves ahead at a time. */
  readonly block: number;
  /**
   * The maximum number of one-time pad bytes that the peer is allowed to use ahead of its position. Whatever a connection leaves unused is
   * discarded, so this allowance starts small and grows with use.
   */
  readonly window: number;
};

/** The size of the largest message, a record of one mebibyte. At least this much is always granted, or the peer could wait for ever. */
const maxMessageBytes = 1 << 20;

/** Returns the bytes that a book can still carry in both directions. A remainder that might not hold the next message counts as none. */
export function usableBytes({ send, receive }: Marks): number {
  const left = Math.min(send, receive);
  return left > maxMessageBytes + 1024 ? left : 0;
}

export class PadMarks {
  readonly #store: MarksStore;
  readonly #saving = createSerialQueue();
  readonly #sizes: PadSizes;
  #marks: Marks;
  /** The offset of the next one-time pad byte to send with. It is below the saved send offset if bytes were reserved ahead. */
  #sendAt: number;
  #receiveAt: number;
  #receivedFrom: number;
  /** The offset up to which the peer lets this side send on this connection. */
  #limit = 0;

  private constructor(store: MarksStore, sizes: PadSizes, marks: Marks) {
    this.#store = store;
    this.#sizes = sizes;
    this.#marks = marks;
    // Bytes that were reserved earlier are discarded, whether or not they were used.
    this.#sendAt = marks.send;
    this.#receiveAt = marks.receive;
    this.#receivedFrom = marks.receive;
  }

  static async open(store: MarksStore, sizes: PadSizes): Promise<PadMarks> {
    return new PadMarks(store, sizes, (await store.read()) ?? { send: 0, receive: 0 });
  }

  /** The number of bytes that can still be sent and received. */
  get left(): Marks {
    return { send: this.#sizes.half - this.#sendAt, receive: this.#sizes.half - this.#receiveAt };
  }

  /** The offset in the peer's half below which every byte is used or discarded. */
  get receivedBelow(): number {
    return this.#receiveAt;
  }

  /**
   * Grants the peer a range of the pad and returns the message that announces it. Call this once both sides know that they are connected.
   */
  async announce(): Promise<MarksMessage> {
    const { half, block, window } = this.#sizes;
    const granted = Math.min(half, this.#marks.receive + Math.min(window, maxMessageBytes + block));
    const before = this.#marks;
    await this.#save({ receive: granted });
    // The peer must start above every range that this side has granted before.
    this.#receiveAt = before.receive;
    this.#receivedFrom = before.receive;
    return { send: before.send, receive: before.receive, granted };
  }

  /**
   * Compares the peer's one-time pad offsets with this side's and resumes from the larger ones.
   * @returns True if this side was behind, because its folder was restored from a backup or cloned.
   */
  async adopt(peer: MarksMessage): Promise<boolean> {
    const send = Math.max(this.#marks.send, peer.receive);
    // Only the peer's send offset shows that this side has lost state, because the peer sends only within ranges that this side granted.
    // The peer's receive offset also covers grants that were never used.
    const hadForgotten = peer.send > this.#receivedFrom;
    await this.#save({ send });
    this.#sendAt = send;
    this.#receiveAt = Math.max(this.#receiveAt, peer.send);
    this.#receivedFrom = this.#receiveAt;
    // A larger grant may have arrived since this message was sent, so the limit is only ever raised.
    this.extend(peer.granted);
    return hadForgotten;
  }

  extend(granted: number): void {
    this.#limit = Math.max(this.#limit, granted);
  }

  /**
   * Reserves `length` unused bytes and returns their offset.
   * @throws ChannelError pad-empty, pad-not-granted.
   */
  async reserve(length: number): Promise<number> {
    const end = this.#sendAt + length;
    expectPeer(end <= this.#sizes.half, 'pad-empty');
    expectPeer(end <= this.#limit, 'pad-not-granted');
    const at = this.#sendAt;
    this.#sendAt = end;
    if (end > this.#marks.send)
      await this.#save({ send: Math.min(this.#sizes.half, this.#limit, end + this.#sizes.block) });
    return at;
  }

  /**
   * Records that the peer has used a range. Any bytes that it skipped are discarded.
   * @throws ChannelError pad-reused, pad-empty, pad-not-granted.
   */
  accept(at: number, length: number): void {
    expectPeer(Number.isSafeInteger(at) && at >= this.#receiveAt, 'pad-reused');
    expectPeer(at + length <= this.#sizes.half, 'pad-empty');
    // The limit granted to the peer is saved before it is sent, so no genuine message can use pad bytes beyond the saved receive offset.
    expectPeer(at + length <= this.#marks.receive, 'pad-not-granted');
    this.#receiveAt = at + length;
  }

  /**
   * Extends the peer's grant once half of it is used; the more the peer has sent, the larger the grant. Returns the new limit, or null if
   * enough is granted or the pad is exhausted.
   */
  async grantMore(): Promise<number | null> {
    const { half, block, window } = this.#sizes;
    const { receive } = this.#marks;
    const room = Math.min(window, maxMessageBytes + block + 2 * (this.#receiveAt - this.#receivedFrom));
    if (receive === half || receive - this.#receiveAt > Math.max(Math.min(maxMessageBytes, window / 2), room / 2))
      return null;
    const granted = Math.min(half, this.#receiveAt + room);
    await this.#save({ receive: granted });
    return granted;
  }

  /**
   * Saves the pad offsets, one change at a time. Sending and receiving advance concurrently, and saving one offset must not reset the other
   * to an older value.
   */
  async #save(change: Partial<Marks>): Promise<void> {
    await this.#saving(async () => {
      const marks = { ...this.#marks, ...change };
      await this.#store.write(marks);
      this.#marks = marks;
    });
  }
}
