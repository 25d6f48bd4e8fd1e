// `npm start` in a copy of the project, with Electron's real installer. The environment is built from nothing and always names a mirror on
// the loopback interface, so no test can reach the real download. Small scripts stand in for the runtime and the browser shell.

import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { buildStamp } from '../../../src-main/start/freshness.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { zipFile } from '../../support/zip-file.ts';

const project = join(import.meta.dirname, '../../..');

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const address = server.address();
  return `127.0.0.1:${typeof address === 'object' ? address?.port : 0}`;
}

async function freshCheckout({
  runtime = 'echo window $2',
  answer,
}: { runtime?: string; answer?: RequestListener } = {}) {
  const root = temporaryFolder();
  const zip = zipFile({ electron: `#!/bin/sh\n${runtime}\n` });
  // The entry in the central directory is marked as an executable Unix file.
  const entry = zip.lastIndexOf('PK\u0001\u0002');
  zip.writeUInt8(3, entry + 5);
  zip.writeUInt16LE(0o100755, entry + 40);
  for (const path of ['bin', 'src-main/start', 'node_modules/electron/install.js'])
    cpSync(join(project, path), join(root, path), { recursive: true });
  mkdirSync(join(root, 'dist'));
  const hashes = { [`electron-v45.0.0-linux-${process.arch}.zip`]: createHash('sha256').update(zip).digest('hex') };
  const files = {
    'package.json': '{"type":"module"}',
    'node_modules/electron/package.json': '{"version":"45.0.0"}',
    'node_modules/electron/checksums.json': JSON.stringify(hashes),
    'dist/browser-shell.js': 'console.log("browser", ...process.argv.slice(2))',
    [buildStamp]: '',
  };
  for (const [path, content] of Object.entries(files)) writeFileSync(join(root, path), content);
  const requests: unknown[] = [];
  const mirror = createServer(answer ?? ((_, response) => response.end(zip))).on('request', ({ url }) =>
    requests.push(url),
  );
  const own = {
    HOME: root,
    TMPDIR: root,
    NODE_PATH: join(project, 'node_modules'),
    ELECTRON_MIRROR: `http://${await listen(mirror)}/`,
  };
  const start = async (
    variables: Record<string, string> = {},
    args: readonly string[] = [],
    interrupt?: Promise<unknown>,
  ) => {
    const env = { DISPLAY: 'unused', ...variables, ...own };
    const child = spawn(process.execPath, [join(root, 'src-main/start/start.ts'), 'electron', ...args], { env });
    void interrupt?.then(() => child.kill('SIGINT'));
    const [out, errors] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
    return { code: child.exitCode, opened: out.match(/^(?:window|browser).*/gm) ?? [], errors };
  };
  return { root, start, mirror, requests, isInstalled: () => existsSync(join(root, 'node_modules/electron/dist')) };
}

const inBrowser = (why: RegExp) => ({ code: 0, opened: ['browser --open'], errors: expect.stringMatching(why) });

describe.runIf(process.platform === 'linux')('npm start', { timeout: 60_000 }, () => {
  test('downloads Electron once, and passes its arguments on', async () => {
    const { start, requests } = await freshCheckout();
    expect(await start()).toEqual({ code: 0, opened: ['window'], errors: '' });
    expect(await start({}, ['--check'])).toMatchObject({ opened: ['window --check'] });
    expect(requests).toHaveLength(1);
  });

  test.each(['HTTP_PROXY', 'npm_config_proxy'])('uses the proxy in %s, even without a scheme', async (name) => {
    const { start, mirror } = await freshCheckout();
    let tunnels = 0;
    const proxy = createServer().on('connect', (_, socket) => {
      tunnels++;
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      mirror.emit('connection', socket);
    });
    expect(await start({ [name]: await listen(proxy) })).toMatchObject({ opened: ['window'] });
    expect(tunnels).toBe(1);
  });

  test.each<readonly [string, RequestListener, RegExp]>([
    ['a missing file', (_, response) => response.writeHead(404).end(), /code 404.*\n.*ELECTRON_MIRROR/],
    ['another file', (_, response) => response.end('Blocked'), /checksum.*\nThe file was discarded/],
    ['a broken connection', ({ socket }) => socket.resetAndDestroy(), /ECONNRESET.*\n.*HTTPS_PROXY/],
  ])('explains %s and starts the browser shell', async (_, answer, why) => {
    const { start, isInstalled } = await freshCheckout({ answer });
    expect(await start()).toEqual(inBrowser(why));
    expect(isInstalled()).toBe(false);
  });

  test('tries a crashing installer three times, and removes what it left', async () => {
    const { root, start, isInstalled } = await freshCheckout();
    const crash = `const fs = require('fs'); fs.mkdirSync(__dirname + '/dist'); fs.appendFileSync('tries', 'x'); require('assert')(false);`;
    writeFileSync(join(root, 'node_modules/electron/install.js'), crash);
    expect(await start()).toEqual(inBrowser(/could not be downloaded/));
    expect([readFileSync(join(root, 'tries'), 'utf8'), isInstalled()]).toEqual(['xxx', false]);
  });

  test('downloads nothing without a display', async () => {
    const { start, requests } = await freshCheckout();
    expect(await start({ DISPLAY: '' })).toEqual({ ...inBrowser(/no display/), opened: ['browser'] });
    expect(requests).toEqual([]);
  });

  test('explains a sandbox that the system forbids', async () => {
    const { start } = await freshCheckout({ runtime: 'echo The SUID sandbox helper binary was found >&2; exit 133' });
    expect(await start()).toEqual(inBrowser(/Ubuntu 24\.04.*docs\/install\.md/));
  });

  test('keeps the exit code of an app that failed for another reason', async () => {
    const { start } = await freshCheckout({ runtime: 'exit 7' });
    expect(await start()).toMatchObject({ code: 7, opened: [] });
  });

  test('starts nothing after Ctrl-C during the download', async () => {
    const { start, mirror } = await freshCheckout({ answer: () => {} });
    expect(await start({}, [], once(mirror, 'request'))).toEqual({ code: 1, opened: [], errors: '' });
  });
});
