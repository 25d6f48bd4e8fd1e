// Loopback relays that let one hospital at a time reach a server. The others keep running, but their connections are not answered.

import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { z } from 'zod';
import { createSerialQueue } from '../../src-enclave/common/base/serial-queue.ts';

export function connectionTurns(serverPort: number, signal: AbortSignal) {
  const inTurn = createSerialQueue();
  let online: { readonly hospital: string; readonly socket: Socket } | undefined;
  async function relay(hospital: string, socket: Socket): Promise<void> {
    if (socket.destroyed) return;
    online = { hospital, socket };
    const server = connect(serverPort, '127.0.0.1').on('error', () => socket.destroy());
    socket.pipe(server).pipe(socket);
    await new Promise((resolve) => socket.on('close', resolve));
    server.destroy();
  }
  return {
    /** Returns the port that the hospital connects to. */
    async open(hospital: string): Promise<number> {
      const listener = createServer((socket) => {
        socket.on('error', () => {});
        void inTurn(() => relay(hospital, socket));
      });
      await once(listener.listen({ host: '127.0.0.1', port: 0, signal }), 'listening');
      return z.object({ port: z.int() }).parse(listener.address()).port;
    },
    endTurn(hospital: string): void {
      if (online?.hospital === hospital) online.socket.destroy();
    },
  };
}
