// An accelerator on another computer, for a process without a network: a local socket that leads there and nowhere else.

import { once } from 'node:events';
import { connect, createServer, type Server } from 'node:net';
import { pipeline } from 'node:stream';
import type { HostPort } from '../base/host-port.ts';

export async function relayAccelerator(path: string, remote: HostPort): Promise<Server> {
  const server = createServer((near) => {
    // A computer that went away says nothing.
    const far = connect({ ...remote, noDelay: true, keepAlive: true, keepAliveInitialDelay: 10_000 });
    pipeline(near, far, near, () => {});
  });
  await once(server.listen(path), 'listening');
  return server;
}
