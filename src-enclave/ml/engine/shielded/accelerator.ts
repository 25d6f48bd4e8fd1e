// The enclave's client for an untrusted accelerator. An unrequested frame, or one of the wrong size, ends the connection. The caller must
// verify the products. TLS ends in this process, so a relay that carries the traffic of both accelerators can read neither.

import { X509Certificate } from 'node:crypto';
import { connect, type Socket } from 'node:net';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { z } from 'zod';
import { parseAcceleratorAddress } from '../../../common/base/accelerator-address.ts';
import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { fingerprintOf } from './accelerator-identity.ts';
import {
  decodeHead,
  encodeHead,
  HEAD_BYTES,
  socketAddress,
  type FrameHead,
  type FrameKind,
} from './accelerator-wire.ts';
import type { Multiplier, RingMatrix } from './multiplier.ts';

type Awaited = {
  readonly kind: FrameKind;
  /** The buffer for the payload, or null if its length is not known in advance. */
  readonly into: Uint8Array | null;
  readonly resolve: (bytes: Uint8Array) => void;
  readonly reject: (error: Error) => void;
};

const MAX_HELLO_BYTES = 4096;
const helloSchema = z.object({ protocol: z.literal(1), name: z.string().max(200) });

const lost = (): Failure => failureFor('accelerator-failed', 'acceleratorLost');
const wrong = (): Failure => failureFor('accelerator-wrong', 'acceleratorUnexpected');

export class Accelerator implements Multiplier {
  #name: string | null = null;
  /** Resolves once the accelerator has shown the pinned key, or at once if the address pins none. */
  readonly #authenticated: Promise<void>;
  readonly #socket: Socket;
  readonly #awaited: Awaited[] = [];
  readonly #head = new Uint8Array(HEAD_BYTES);
  #target: Uint8Array = this.#head;
  #filled = 0;
  #fault: Error | null = null;

  /** @param address `host:port` or a local socket, with `#fingerprint` for TLS. Connection errors are reported by the first request. */
  constructor(address: string) {
    const onread = {
      buffer: () => this.#target.subarray(this.#filled),
      callback: (count: number) => {
        this.#received(count);
        return true;
      },
    };
    const { place, fingerprint } = parseAcceleratorAddress(address);
    const options = { ...socketAddress(place), onread };
    if (fingerprint === null) {
      this.#socket = connect(options);
      this.#authenticated = Promise.resolve();
    } else {
      // The pinned key replaces the check against certificate authorities.
      const socket = connectTls({ ...options, minVersion: 'TLSv1.3', rejectUnauthorized: false });
      this.#socket = socket;
      this.#authenticated = new Promise((resolve) => {
        socket.once('secureConnect', () => {
          if (hasKey(socket, fingerprint)) resolve();
          else this.#fail(failureFor('accelerator-failed', 'acceleratorKeyDiffers', { fingerprint }));
        });
      });
    }
    this.#socket.setNoDelay(true);
    // Keep-alive detects a machine that disappears without closing the connection.
    this.#socket.setKeepAlive(true, 10_000);
    this.#socket.on('error', () => this.#disconnected());
    this.#socket.on('close', () => this.#disconnected());
    this.#await('hello', null)
      .then((hello) => {
        const parsed = helloSchema.safeParse(parseJson(hello));
        if (parsed.success) this.#name = parsed.data.name;
        else this.#fail(wrong());
      })
      .catch(() => {});
  }

  /** The name that the accelerator reports for itself. Empty until its `hello` has arrived. */
  get name(): string {
    return this.#name ?? '';
  }

  #disconnected(): void {
    this.#fail(this.#name === null ? failureFor('accelerator-failed', 'acceleratorUnreachable') : lost());
  }

  #fail(error: Error): void {
    this.#fault ??= error;
    // TLS still delivers the rest of a decrypted record. That needs a buffer with room, which must not be the caller's.
    this.#target = this.#head;
    this.#filled = 0;
    for (const { reject } of this.#awaited.splice(0)) reject(this.#fault);
    this.#socket.destroy();
  }

  #received(count: number): void {
    this.#filled += count;
    if (this.#filled < this.#target.length) return;
    const [next] = this.#awaited;
    if (next === undefined) return this.#fail(wrong());
    if (this.#target === this.#head) {
      const head = decodeHead(this.#head);
      const isAsked =
        head?.kind === next.kind &&
        (next.into === null ? head.byteLength <= MAX_HELLO_BYTES : head.byteLength === next.into.length);
      if (head === null || !isAsked) return this.#fail(wrong());
      this.#target = next.into ?? new Uint8Array(head.byteLength);
      this.#filled = 0;
      if (head.byteLength > 0) return;
    }
    const bytes = this.#target;
    this.#target = this.#head;
    this.#filled = 0;
    this.#awaited.shift();
    if (this.#awaited.length === 0) this.#socket.unref();
    next.resolve(bytes);
  }

  async #await(kind: FrameKind, into: Uint8Array | null): Promise<Uint8Array> {
    if (this.#fault) throw this.#fault;
    return await new Promise<Uint8Array>((resolve, reject) => {
      this.#awaited.push({ kind, into, resolve, reject });
      this.#socket.ref();
    });
  }

  async #request(head: Omit<FrameHead, 'byteLength'>, bytes: Uint8Array, response: Promise<unknown>): Promise<void> {
    // `response` rejects if the connection fails first.
    await Promise.all([response, this.#send(head, bytes)]);
  }

  async #send(head: Omit<FrameHead, 'byteLength'>, bytes: Uint8Array): Promise<void> {
    await this.#authenticated;
    this.#socket.write(encodeHead({ ...head, byteLength: bytes.length }));
    // Also wait for the write to finish, however early a response arrives, because the operating system reads `bytes` until then. Otherwise
    // the caller could reuse this memory for values without a one-time pad, and those would be sent to the accelerator.
    await new Promise<void>((resolve, reject) => {
      this.#socket.write(bytes, (error) => {
        if (error == null) return resolve();
        this.#disconnected();
        reject(this.#fault);
      });
    });
  }

  async load(matrix: number, { values, inner, outer }: RingMatrix): Promise<void> {
    const bytes = new Uint8Array(values.buffer, values.byteOffset, values.length);
    await this.#request({ kind: 'load', matrix, inner, outer }, bytes, this.#await('loaded', new Uint8Array()));
  }

  async multiply(matrix: number, rows: Uint8Array, answer: Uint8Array): Promise<void> {
    await this.#request({ kind: 'multiply', matrix, inner: 0, outer: 0 }, rows, this.#await('answer', answer));
  }

  async dispose(): Promise<void> {
    this.#fail(failureFor('cancelled', 'engineClosed'));
  }
}

function hasKey(socket: TLSSocket, fingerprint: string): boolean {
  try {
    return fingerprintOf(new X509Certificate(socket.getPeerCertificate().raw)) === fingerprint;
  } catch {
    return false;
  }
}

function parseJson(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(Buffer.from(bytes).toString('utf8'));
  } catch {
    return null;
  }
}
