// Reserves a TCP port for an address that has to be known before its server starts. The port lies below the range from which the system
// assigns ports (from 32768 on Linux, and from 49152 elsewhere), so no connection takes it in the meantime. This process holds the UDP port
// of the same number until it exits, which keeps other tests from choosing it.

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';

const firstPort = 24_000;
const lastPort = 24_999;

async function reserve(port: number): Promise<boolean> {
  const reservation = createSocket('udp4').unref();
  try {
    await once(reservation.bind(port, '127.0.0.1'), 'listening');
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening');
    await once(server.close(), 'close');
    return true;
  } catch {
    reservation.close();
    return false;
  }
}

export async function freePort(): Promise<number> {
  for (let port = firstPort; port <= lastPort; port++) if (await reserve(port)) return port;
  throw new Error(`No port from ${firstPort} to ${lastPort} is free.`);
}
