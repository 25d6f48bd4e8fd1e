// Carries frames over Flower between a hospital and the coordinator of synchronous training with secure aggregation. In Flower only the
// server app sends requests, so each request brings zero or more frames, and the reply holds the frames that the hospital has queued since
// its last reply.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { encodeFrame, messageIn } from '../../common/wire/federation-messages.ts';
import { arraysOf, framesOf } from './carried-frames.ts';
import { refusalCodes, type FlowerNode } from './flower-node.ts';
import { decodeIdentityFrame, encodeIdentityFrame, type Prove } from './node-identity.ts';
import type { TakenMessage } from './pending-message.ts';

/** Frames of this size or more carry values and cannot be `leave` or `finished`, so they need not be decoded here. */
const smallBytes = 1024;
const isOf = (frame: Uint8Array, kind: string): boolean => frame.length < smallBytes && messageIn(frame)?.kind === kind;

export class FramesTransport implements Transport {
  readonly #node: FlowerNode;
  readonly #prove: Prove | undefined;
  #taken: TakenMessage | null = null;
  #run: string | null = null;
  #arrived: Uint8Array[] = [];
  #sent: Uint8Array[] = [];
  #hasAnswered = false;
  #isClosed = false;

  constructor(node: FlowerNode, prove?: Prove) {
    this.#node = node;
    this.#prove = prove;
  }

  async send(frame: Uint8Array): Promise<void> {
    this.#expectOpen();
    if (!isOf(frame, 'leave')) return void this.#sent.push(frame);
    // An unregistered node gets no more requests, so `leave` is confirmed locally. The coordinator continues at its deadline.
    await this.#node.leave();
    this.#arrived = [encodeFrame({ kind: 'left' }, null)];
  }

  async receive(signal: AbortSignal = new AbortController().signal): Promise<Uint8Array> {
    for (;;) {
      this.#expectOpen();
      const frame = this.#arrived.shift();
      if (frame === undefined || isOf(frame, 'finished')) await this.#answer();
      if (frame !== undefined) return frame;
      await this.#pull(signal);
    }
  }

  async #answer(): Promise<void> {
    if (this.#taken === null) return;
    // An earlier connection may have begun to reply to the first message, and a SuperLink drops second replies. The first reply is
    // therefore empty, and the queued `join` goes out with the next one.
    const frames = this.#hasAnswered ? this.#sent.splice(0) : [];
    await this.#node.answer(this.#taken, { arrays: arraysOf(frames) });
    [this.#taken, this.#hasAnswered] = [null, true];
  }

  async #pull(signal: AbortSignal): Promise<void> {
    const { arrays, taken } = await this.#node.next(signal);
    const frames = framesOf(arrays);
    if (frames === null) {
      const reason =
        'This study uses synchronous training with secure aggregation. Start the Flower app with this study’s folder.';
      return await this.#node.refuse(taken, { code: refusalCodes.failedPrecondition, reason });
    }
    this.#run ??= taken.metadata.run_id;
    // The coordinator of a new run does not know this connection. The message stays on disk for the next connection.
    if (taken.metadata.run_id !== this.#run) throw failureFor('transport-closed', 'flowerRestarted');
    [this.#taken, this.#arrived] = [taken, frames];
    const asked = frames[0] && decodeIdentityFrame(frames[0]);
    if (asked?.kind !== 'node-challenge' || this.#prove === undefined) return;
    this.#arrived.shift();
    // The first reply is empty, and the coordinator then repeats its challenge. The proof must precede the queued `join`.
    if (!this.#hasAnswered) return;
    const proof = this.#prove({ node: taken.metadata.dst_node_id, challenge: asked.challenge });
    this.#sent.unshift(encodeIdentityFrame({ kind: 'node-proof', ...proof }));
  }

  #expectOpen(): void {
    if (this.#isClosed) throw failureFor('transport-closed', 'flowerClosed');
  }

  close(): void {
    this.#isClosed = true;
  }
}
