// The app contacts only the destinations in docs/deploy.md. A mock proxy on loopback records each request and forwards none.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, test } from '@playwright/test';
import { builtMain, electronProgram, ownEnvironment } from '../../support/electron-app.ts';

test('a proxy sees only the study’s server', { tag: '@electron-smoke' }, async () => {
  test.skip(process.platform !== 'linux', 'Chromium reads its proxy from the environment only on Linux');
  const seen = new Set<string | undefined>();
  await using proxy = createServer(({ url }, response) => {
    seen.add(url);
    response.writeHead(403).end();
  }).on('connect', ({ url }, socket) => {
    seen.add(url);
    socket.on('error', () => {}).end('HTTP/1.1 403 Forbidden\r\n\r\n');
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const address = proxy.address();
  if (address === null || typeof address === 'string') throw new TypeError('the proxy has no port');
  const url = `http://127.0.0.1:${address.port}`;

  const flags = ['--check', '--server', 'wss://study.test'];
  const env = ownEnvironment({
    CLOISTER_HOME: test.info().outputPath(),
    http_proxy: url,
    https_proxy: url,
    no_proxy: '',
  });
  await once(spawn(electronProgram(), [builtMain, ...flags], { env, stdio: 'ignore', timeout: 120_000 }), 'exit');

  expect(seen).toEqual(new Set(['study.test:443']));
});
