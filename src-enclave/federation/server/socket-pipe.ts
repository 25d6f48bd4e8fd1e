// Wraps a WebSocket as a message transport with backpressure. Sending waits until the system has accepted the bytes, and unread messages
// pause the socket instead of filling memory.

import type { WebSocket } from 'ws';
import { Arrivals } from '../../common/base/message-queue.ts';
import { Failure } from '../../common/base/failure.ts';
import type { Transport } from '../../security/channel/transport.ts';

const maxQueued = 8;

/** @param onBytes Receives the number of bytes received (`up`) and sent (`down`). */
export function socketPipe(socket: WebSocket, onBytes: (up: number, down: number) => void = () => {}): Transport {
  const arrivals = new Arrivals<Uint8Array>();
  let isClosed = false;
  const closed = (): Failure =>
    new Failure('transport-closed', 'The connection between the hospital and the server is closed.');
  socket.binaryType = 'nodebuffer';
  socket.on('message', (data, isBinary) => {
    if (!isBinary || !Buffer.isBuffer(data)) return socket.terminate();
    onBytes(data.length, 0);
    arrivals.push(data);
    if (arrivals.length >= maxQueued) socket.pause();
  });
  const end = (): void => {
    isClosed = true;
    arrivals.end(closed());
  };
  socket.on('close', end);
  socket.on('error', end);
  return {
    send: async (message) => {
      if (isClosed || socket.readyState !== socket.OPEN) throw closed();
      onBytes(0, message.length);
      await new Promise<void>((resolve, reject) => {
        socket.send(message, (error) => (error == null ? resolve() : reject(closed())));
      });
    },
    receive: async (signal) => {
      const next = await arrivals.next(signal);
      if (arrivals.length < maxQueued) socket.resume();
      return next;
    },
    close: () => {
      end();
      // Close after a short delay, so that a caller who knows the reason can first close the socket with it.
      setTimeout(() => socket.close(1000), 50).unref();
      // Terminate the socket if the peer does not complete the closing handshake.
      setTimeout(() => socket.terminate(), 2000).unref();
    },
  };
}
