// Gives a process without network access a local socket that leads to one accelerator on another computer, and nowhere else.

import { once } from 'node:events';
import { connect, createServer, type Server } from 'node:net';
import { pipeline } from 'node:stream';
import type { HostPort } from '../../common/base/host-port.ts';

export async function relayAccelerator(path: string, remote: HostPort): Promise<Server> {
  const server = createServer((near) => {
    // TCP keep-alive detects a remote computer that disappears without closing the connection.
    const far = connect({ ...remote, noDelay: true, keepAlive: true, keepAliveInitialDelay: 10_000 });
    pipeline(near, far, near, () => {});
  });
  await once(server.listen(path), 'listening');
  return server;
}
