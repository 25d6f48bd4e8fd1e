// A hospital's relay behind a proxy that wants a login: what it says without one and with a wrong one, and that it connects with the right
// one; to a server of ours, and to one that speaks TLS itself.

import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocketServer } from 'ws';
import { z } from 'zod';
import { openRelay, type RelayListener } from '../../../src-enclave/workflows/host/relay.ts';
import { openTunnel } from '../../../src-enclave/workflows/host/tunnel.ts';
import { healthy, startHttp, startProxy } from './checkup/servers.ts';

const login = 'anna:s3cret@x';

/** `opened`, or the code and the sentence of why it is not. */
async function outcome(open: typeof openTunnel, server: string, proxy: string): Promise<string> {
  return await new Promise((resolve) => {
    const listener: RelayListener = {
      onOpen: () => {
        resolve('opened');
        relay.close();
      },
      onMessage: () => {},
      onClose: (code, message) => resolve(`${code}: ${message}`),
    };
    const relay = open(server, listener, proxy);
  });
}

async function webSocketServer(): Promise<number> {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' });
  onTestFinished(() => server.close());
  await once(server, 'listening');
  const address: AddressInfo | string | null = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

describe.each([
  ['a study’s server', openRelay, async () => `ws://127.0.0.1:${await webSocketServer()}`],
  ['a SuperLink', openTunnel, async () => `http://127.0.0.1:${await startHttp(healthy())}`],
] as const)('a connection to %s through a proxy', (_what, open, start) => {
  it('that requires a login succeeds with the right credentials, and says what to do without them', async () => {
    const server = await start();
    const { port } = await startProxy(null, null, login);
    const at = `127.0.0.1:${port}`;
    expect(await outcome(open, server, `http://anna:s3cret%40x@${at}`)).toBe('opened');
    const { host } = new URL(server);
    expect(await outcome(open, server, `http://${at}`)).toMatch(
      `proxy-login: The proxy http://${at} requires a user name and password to connect to ${host} (407). Ask the help desk for proxy credentials`,
    );
    const refused = await outcome(open, server, `http://anna:wr0ng@${at}`);
    expect(refused).toContain('rejected the user name and password');
    expect(refused).not.toMatch(/anna|wr0ng/);
  });

  it('that requires NTLM reports that this is not supported', async () => {
    const { port } = await startProxy('407 Authentication Required\r\nProxy-Authenticate: NTLM');
    expect(await outcome(open, await start(), `http://anna:s3cret@127.0.0.1:${port}`)).toMatch(
      /^proxy-login: .*NTLM authentication, which Cloister does not support/,
    );
  });

  it('with an invalid address reports that the address is not valid', async () => {
    const server = await start();
    for (const address of ['http://', 'http://anna:100%@127.0.0.1:1', 'socks5://127.0.0.1:1'])
      expect(await outcome(open, server, address)).toMatch(
        /^server-unreachable: The configured proxy address is not valid/,
      );
  });
});

it.each([
  ['a tunnel', openTunnel, 'http://127.0.0.1:1'],
  ['a relay', openRelay, 'ws://127.0.0.1:1'],
])(
  '%s sends no login without TLS, and survives an https proxy that drops the handshake',
  async (_what, open, server) => {
    const heard: Buffer[] = [];
    const proxy = createServer((socket) =>
      socket.once('data', (bytes: Buffer) => heard.push(bytes) && socket.destroy()),
    );
    onTestFinished(() => void proxy.close());
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const { port } = z.object({ port: z.int() }).parse(proxy.address());
    expect(await outcome(open, server, `https://anna:s3cret@127.0.0.1:${port}`)).toMatch(/^server-unreachable/);
    // 22 begins a TLS handshake record (RFC 8446, 5.1).
    expect(heard.map((bytes) => bytes[0])).toEqual([22]);
  },
);
