import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { chooseProxy } from '../../../src-enclave/workflows/host/proxy-list.ts';
import { refusingPort } from '../../support/refusing-port.ts';

it.each([
  ['PROXY dead; PROXY live; DIRECT', 'http://live'],
  ['PROXY dead;DIRECT', ''],
  ['HTTPS live; PROXY dead', 'https://live'],
  ['DIRECT; PROXY live', ''],
  ['SOCKS5 live; PROXY live', 'http://live'],
  ['PROXY dead; PROXY dead; SOCKS5 live', 'http://dead'],
  ['SOCKS5 live', ''],
])('chooses from the PAC list %j the route %j', async (list, chosen) => {
  // This proxy refuses every request, which must not lead to a way around it.
  const proxy = createServer((socket) => socket.on('error', () => {}).end('HTTP/1.1 403 Forbidden\r\n\r\n'));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const [live, dead] = [z.object({ port: z.int() }).parse(proxy.address()).port, await refusingPort()];
  const filled = (text: string) => text.replaceAll('live', `127.0.0.1:${live}`).replaceAll('dead', `127.0.0.1:${dead}`);
  expect(await chooseProxy(filled(list))).toBe(filled(chosen));
});
