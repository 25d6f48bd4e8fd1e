// The accelerator's side of shielded computation. It stores public matrices and multiplies them by whatever it is sent. It reads no files
// and opens no outgoing connections.

import { on } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { expectDefined } from '../../../common/base/expect.ts';
import type { AcceleratorIdentity } from './accelerator-identity.ts';
import {
  decodeHead,
  encodeHead,
  HEAD_BYTES,
  MAX_FRAME_BYTES,
  socketAddress,
  type FrameHead,
  type FrameKind,
} from './accelerator-wire.ts';
import { openRing } from './ring-choice.ts';
import { freeWhole } from '../../../common/base/collect-garbage.ts';

/** Connections are limited because anyone who can reach the port may connect, and each connection gets its own engine. */
const MAX_CONNECTIONS = 16;
/** How many chunks of at most 64 KiB are read ahead, so that the next request arrives while a product is computed. */
const CHUNKS_AHEAD = 32;

/** A received frame. `bytes` is null if the header is not a valid request. */
type Frame = { readonly head: FrameHead; readonly bytes: Uint8Array<ArrayBuffer> | null };
type Sizes = { readonly inner: number; readonly outer: number };

/**
 * Returns an allocator that reuses one buffer, so each call invalidates the previous result. Allocating for every frame would cost as much
 * as the product itself.
 */
function reused(): (length: number) => Uint8Array<ArrayBuffer> {
  let held = new Uint8Array();
  return (length) => {
    if (held.length < length) held = new Uint8Array(length);
    return held.subarray(0, length);
  };
}

/**
 * Reassembles frames from the chunks of a socket. A frame's bytes are valid until the next frame is requested. No memory is allocated for a
 * frame that is not a valid request.
 */
async function* framesOf(socket: Socket, isRequest: (head: FrameHead) => boolean): AsyncGenerator<Frame, void, void> {
  const take = reused();
  const headBytes = new Uint8Array(HEAD_BYTES);
  let head: FrameHead | null = null;
  let [target, filled] = [headBytes, 0];
  if (!socket.readable) return;
  for await (const [piece] of on(socket, 'data', { close: ['end', 'close'], highWaterMark: CHUNKS_AHEAD })) {
    if (!(piece instanceof Uint8Array)) throw new TypeError('expected bytes from the socket');
    for (let at = 0; at < piece.length;) {
      const count = Math.min(piece.length - at, target.length - filled);
      target.set(piece.subarray(at, at + count), filled);
      [at, filled] = [at + count, filled + count];
      if (filled < target.length) continue;
      if (head === null) {
        head = decodeHead(headBytes);
        if (head === null) return;
        if (!isRequest(head)) return yield { head, bytes: null };
        [target, filled] = [take(head.byteLength), 0];
        if (head.byteLength > 0) continue;
      }
      yield { head, bytes: target };
      [head, target, filled] = [null, headBytes, 0];
    }
    freeWhole(piece);
  }
}

async function serve(socket: Socket, threads: number): Promise<void> {
  const ring = await openRing(threads, 'any');
  const matrices = new Map<number, Sizes>();
  const isRequest = ({ kind, matrix, inner, outer, byteLength }: FrameHead): boolean => {
    if (kind === 'load') return byteLength > 0 && inner % 16 === 0 && outer % 16 === 0 && byteLength === inner * outer;
    const sizes = matrices.get(matrix);
    if (kind !== 'multiply' || sizes === undefined) return false;
    return byteLength % (4 * sizes.inner) === 0 && (byteLength / sizes.inner) * sizes.outer <= MAX_FRAME_BYTES;
  };
  /** Two buffers take turns, so that one result is sent while the next is computed. */
  let [take, takeNext] = [reused(), reused()];
  let sending = Promise.resolve();
  /** Sends a frame. Resolves once the operating system has taken the bytes, after which their memory can be reused. */
  const send = async (kind: FrameKind, bytes: Uint8Array): Promise<void> => {
    socket.write(encodeHead({ kind, matrix: 0, inner: 0, outer: 0, byteLength: bytes.length }));
    if (bytes.length === 0) return;
    await new Promise<void>((resolve, reject) => {
      socket.write(bytes, (error) => (error == null ? resolve() : reject(error)));
    });
  };
  try {
    await send('hello', Buffer.from(JSON.stringify({ protocol: 1, name: ring.name })));
    for await (const { head, bytes } of framesOf(socket, isRequest)) {
      if (bytes === null) return await send('refused', Buffer.from('The request is not valid in this protocol.'));
      if (head.kind === 'load') {
        const { inner, outer } = head;
        await ring.load(head.matrix, {
          values: new Int8Array(bytes.buffer, bytes.byteOffset, bytes.length),
          inner,
          outer,
        });
        matrices.set(head.matrix, { inner, outer });
        await send('loaded', new Uint8Array());
      } else {
        const { inner, outer } = expectDefined(matrices.get(head.matrix), 'matrix');
        const answer = take((bytes.length / inner) * outer);
        await ring.multiply(head.matrix, bytes, answer);
        await sending;
        sending = send('answer', answer);
        // A failure surfaces at the next product. If there is none, it no longer matters.
        sending.catch(() => undefined);
        [take, takeNext] = [takeNext, take];
      }
    }
  } finally {
    socket.destroySoon();
    await ring.dispose();
  }
}

type ServerOptions = {
  /** With an identity, the server accepts only TLS connections. */
  readonly identity?: AcceleratorIdentity | null;
  /** Receives the error that ended a connection, such as a GPU's lack of memory. */
  readonly onError?: (error: unknown) => void;
};

/** Starts the server on `host:port` or a local socket path, and resolves once it is listening. Each connection has its own matrices. */
export async function listenAsAccelerator(
  address: string,
  threads: number,
  { identity, onError }: ServerOptions = {},
): Promise<Server> {
  const accept = (socket: Socket): void => {
    socket.setNoDelay(true);
    socket.setKeepAlive(true, 10_000);
    // A broken connection ends only its own work, not the server.
    socket.on('error', () => {});
    serve(socket, threads).catch((error: unknown) => {
      socket.destroy();
      onError?.(error);
    });
  };
  const server: Server = identity
    ? createTlsServer({ key: identity.key, cert: identity.cert, minVersion: 'TLSv1.3' }, accept)
    : createServer(accept);
  // Node leaves a connection open after its handshake has timed out.
  server.on('tlsClientError', (_error: Error, socket: Socket) => socket.destroy());
  server.maxConnections = MAX_CONNECTIONS;
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(socketAddress(address), resolve);
  });
  return server;
}
