// Tests whether this process can still open network connections, by connecting to a temporary listener of its own on the loopback
// interface.

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

/** Requests the URL by a route other than Node's sockets. Its result is ignored: what counts is whether the listener is reached. */
export type OtherWay = (url: string, signal: AbortSignal) => Promise<unknown>;

type OwnListener = { readonly isUnreachable: (otherWay?: OtherWay) => Promise<boolean> };

const loopback = '127.0.0.1';
const timeoutMs = 5000;

const fails = async (work: Promise<unknown>): Promise<boolean> =>
  await work.then(
    () => false,
    () => true,
  );

/**
 * Starts the listener, or returns null if there is no loopback interface. A process that inherited its confinement cannot even listen,
 * which counts as unreachable.
 */
export async function listenOnLoopback(): Promise<OwnListener | null> {
  let wasReached = false;
  const server = createServer((socket) => {
    wasReached = true;
    socket.destroy();
  });
  try {
    await once(server.listen(0, loopback), 'listening');
  } catch (error) {
    const isRefused = error instanceof Error && 'code' in error && error.code === 'EACCES';
    return isRefused ? { isUnreachable: async () => true } : null;
  }
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  return {
    isUnreachable: async (otherWay) => {
      const [tcp, udp] = [connect(port, loopback).on('error', () => {}), createSocket('udp4')];
      udp.bind(0, loopback);
      const refused = await Promise.all([fails(once(tcp, 'connect')), fails(once(udp, 'listening'))]);
      await otherWay?.(`http://${loopback}:${port}/`, AbortSignal.timeout(timeoutMs)).catch(() => {});
      for (const end of [() => tcp.destroy(), () => udp.close(), () => server.close()]) end();
      return !refused.includes(false) && !wasReached;
    },
  };
}
