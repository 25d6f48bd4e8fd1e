// Defines how frames travel between one participant and the coordinator: whole, in order and in both directions. The state machines depend
// only on this interface, which sockets and the attested channel implement elsewhere. This file adds an in-memory implementation.

import { Arrivals } from '../../common/base/message-queue.ts';
import { expectPositiveInteger } from '../../common/base/expect.ts';
import type { Failure } from '../../common/base/failure.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { SealedClass } from '../../common/schemas/study/hospital-events.ts';

export type Transport = {
  /**
   * Resolves once the frame has been queued, and waits while the queue is full. Rejects with Failure `transport-closed`.
   * @param use The traffic class, such as `adapters` or `heartbeats`, under which the outgoing bytes are counted.
   */
  readonly send: (frame: Uint8Array, use?: SealedClass) => Promise<void>;
  /**
   * Returns the next frame, which the caller then owns. Rejects with Failure `transport-closed` once the transport is closed and drained,
   * and with the signal's reason if aborted. Only one call may be pending at a time.
   */
  readonly receive: (signal?: AbortSignal) => Promise<Uint8Array>;
  /** Closes both directions. Frames that were already sent can still be received. */
  readonly close: () => void;
};

/** Returns a transport that delivers `first` again, and then what `pipe` still has. */
export function withFirst(first: Uint8Array, pipe: Transport): Transport {
  const waiting = [first];
  return { ...pipe, receive: async (signal) => waiting.pop() ?? (await pipe.receive(signal)) };
}

type TrafficCount = { readonly frames: number; readonly bytes: number };

export type MemoryTransport = Transport & {
  /** Returns the number of frames that `receive` could return without waiting. */
  readonly pendingFrames: () => number;
  readonly sent: () => TrafficCount;
  readonly received: () => TrafficCount;
};

/** Creates two connected ends in this process. Frames are copied, and at most `queueFrames` are queued in each direction. */
export function memoryTransport(queueFrames = 64): {
  readonly client: MemoryTransport;
  readonly server: MemoryTransport;
} {
  const up = new FrameQueue(queueFrames);
  const down = new FrameQueue(queueFrames);
  const close = (): void => {
    up.close();
    down.close();
  };
  const end = (outgoing: FrameQueue, incoming: FrameQueue): MemoryTransport => ({
    send: async (frame) => outgoing.push(frame),
    receive: async (signal) => incoming.shift(signal),
    close,
    pendingFrames: () => incoming.length,
    sent: () => outgoing.entered,
    received: () => incoming.left,
  });
  return { client: end(up, down), server: end(down, up) };
}

class FrameQueue {
  readonly #frames = new Arrivals<Uint8Array>();
  readonly #capacity: number;
  /** Serialises pushes, so that frames are queued in call order. */
  readonly #inTurn = createSerialQueue();
  #wakeSender: (() => void) | null = null;
  #isClosed = false;
  entered: TrafficCount = { frames: 0, bytes: 0 };
  left: TrafficCount = { frames: 0, bytes: 0 };

  constructor(capacity: number) {
    this.#capacity = expectPositiveInteger(capacity, 'queueFrames');
  }

  get length(): number {
    return this.#frames.length;
  }

  async push(frame: Uint8Array): Promise<void> {
    // Copy the frame immediately, because the caller may reuse its buffer while it waits.
    const copy = frame.slice();
    await this.#inTurn(async () => await this.#enter(copy));
  }

  async shift(signal?: AbortSignal): Promise<Uint8Array> {
    const frame = await this.#frames.next(signal);
    this.left = plus(this.left, frame);
    this.#wakeSender?.();
    return frame;
  }

  close(): void {
    this.#isClosed = true;
    this.#frames.end(closed());
    this.#wakeSender?.();
  }

  async #enter(frame: Uint8Array): Promise<void> {
    while (!this.#isClosed && this.#frames.length >= this.#capacity)
      await new Promise<void>((resolve) => {
        this.#wakeSender = resolve;
      });
    this.#wakeSender = null;
    if (this.#isClosed) throw closed();
    this.entered = plus(this.entered, frame);
    this.#frames.push(frame);
  }
}

function plus({ frames, bytes }: TrafficCount, frame: Uint8Array): TrafficCount {
  return { frames: frames + 1, bytes: bytes + frame.length };
}

function closed(): Failure {
  return failureFor('transport-closed', 'coordinatorDisconnected');
}
