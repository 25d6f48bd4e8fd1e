// What reaches the sockets of a server before anybody has proved anything.

import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { listen, type ListenOptions } from '../../../src-enclave/federation/server/listen.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { openedToyServer } from './toy-study.ts';
import type { StudyServer } from '../../../src-enclave/federation/server/study-server.ts';

type Change = Partial<Omit<ListenOptions, 'server'>> & { server?: StudyServer; maxConnections?: number };

const alone = (server: StudyServer, maxConnections: number): ListenOptions['server'] => ({
  serve: async (...args) => await server.serve(...args),
  facts: () => [{ labels: {}, ...server.facts() }],
  get trouble() {
    return server.trouble;
  },
  isFinished: server.isFinished,
  maxConnections,
});

const anyPort = { host: '127.0.0.1', port: 0 };

async function listening({ server = openedToyServer(temporaryFolder()), maxConnections = 2, ...change }: Change) {
  const given = { address: anyPort, metricsAddress: null, tls: null, version: '1', log: () => undefined };
  const open = await listen({ ...given, ...change, server: alone(server, maxConnections) });
  onTestFinished(async () => await open.close());
  return open;
}

it('survives a rejected client that then sends malformed frames', async () => {
  const { address } = await listening({ maxConnections: 0 });
  const socket = connect(address.port, address.host);
  const key = Buffer.alloc(16).toString('base64');
  socket.write(
    `GET / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ${key}\r\n\r\n`,
  );
  await once(socket, 'data');
  socket.on('error', () => undefined).resume();
  // All reserved bits and an operation that does not exist (RFC 6455, section 5.2).
  socket.write(Buffer.alloc(16, 0xff));
  await once(socket, 'close');
  const health = await fetch(`http://${address.host}:${address.port}/health`);
  expect(health.status).toBe(200);
});

async function openSocket({ host, port }: typeof anyPort): Promise<WebSocket> {
  const socket = new WebSocket(`ws://${host}:${port}`).on('error', () => undefined);
  onTestFinished(() => socket.terminate());
  await once(socket, 'open');
  return socket;
}

/** Returns a server that counts the connections' messages, and admits a connection at its second one. */
function admittingServer() {
  const [server, heard] = [openedToyServer(temporaryFolder()), { messages: 0 }];
  vi.spyOn(server, 'serve').mockImplementation(async (pipe, _onNamed, onAdmitted) => {
    for (let own = 1; ; own++) {
      await pipe.receive();
      if (own === 2) onAdmitted?.();
      heard.messages++;
    }
  });
  const send = async (socket: WebSocket): Promise<void> => {
    const before = heard.messages;
    socket.send(Buffer.of(0));
    await expect.poll(() => heard.messages).toBe(before + 1);
  };
  return { server, send };
}

it('closes silent connections first, then unfinished handshakes, and never a member’s', async () => {
  const { server, send } = admittingServer();
  const log = vi.fn<ListenOptions['log']>();
  const { address } = await listening({ server, log, maxConnections: 3 });
  const [member, stalled, silent] = [await openSocket(address), await openSocket(address), await openSocket(address)];
  for (const socket of [member, member, stalled]) await send(socket);
  for (const displaced of [silent, stalled]) {
    const [, next] = await Promise.all([once(displaced, 'close'), openSocket(address)]);
    await send(next);
    await send(next);
  }
  const [code, reason] = await once(new WebSocket(`ws://${address.host}:${address.port}`), 'close');
  expect([code, String(reason)]).toEqual([1013, 'too-many-connections 3']);
  expect(log.mock.calls).toEqual([['connection-refused', { code: 'too-many-connections', hospital: null, limit: 3 }]]);
  expect(member.readyState).toBe(WebSocket.OPEN);
});

it('names the flag whose address is already in use', async () => {
  const { address } = await listening({});
  await expect(listening({ metricsAddress: address })).rejects.toMatchObject({
    code: 'option-invalid',
    message: expect.stringMatching(/Another program is listening .* with --metrics\./),
  });
});

it('exports the awaited hospitals as metrics that follow Prometheus’ naming rules', async () => {
  const { metricsAddress } = await listening({ metricsAddress: anyPort });
  const text = await (await fetch(`http://127.0.0.1:${metricsAddress?.port}/metrics`)).text();
  expect(text).toMatch(/^cloister_hospital_awaited\{hospital="ash"\} 1$/m);
  expect(text).toMatch(/^cloister_waiting_since_timestamp_seconds 1\d{9}/m);
  expect(text).toMatch(/^cloister_can_save 1$/m);
  expect(text).toMatch(/^process_resident_memory_bytes \d+/m);
  // promtool check metrics: counters end with _total, and nothing else does.
  for (const [, name = '', type] of text.matchAll(/^# TYPE (\S+) (\S+)$/gm))
    expect(name.endsWith('_total'), name).toBe(type === 'counter');
});

it('fails the health check while it cannot save, and gives the cause', async () => {
  const server = openedToyServer(temporaryFolder());
  const { address } = await listening({ server });
  const health = async () => {
    const answer = await fetch(`http://${address.host}:${address.port}/health`);
    const body: unknown = await answer.json();
    return [answer.status, body];
  };
  expect(await health()).toEqual([200, { product: 'cloister', version: '1', status: 'serving' }]);
  const trouble = { code: 'disk-full', sinceMs: 0, sentence: 'The disk is full.' };
  vi.spyOn(server, 'trouble', 'get').mockReturnValue(trouble);
  expect(await health()).toEqual([
    503,
    { product: 'cloister', version: '1', status: 'cannot-save', cause: 'disk-full' },
  ]);
});
