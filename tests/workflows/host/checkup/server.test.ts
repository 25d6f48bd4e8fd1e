import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { rootCertificates } from 'node:tls';
import { describe, expect, it, vi } from 'vitest';
import type { Check } from '../../../../src-enclave/workflows/host/checkup/check.ts';
import { proxyFor } from '../../../../src-enclave/workflows/host/checkup/proxy-check.ts';
import { checkServer, readServer } from '../../../../src-enclave/workflows/host/checkup/server-checks.ts';
import { visitServer } from '../../../../src-enclave/workflows/host/checkup/server-visit.ts';
import { checkTls } from '../../../../src-enclave/workflows/host/checkup/tls-check.ts';
import { factsOfCertificate } from '../../../../src-enclave/workflows/host/checkup/tls-facts.ts';
import {
  healthy,
  setProxies,
  startHttp,
  startProxy,
  startSilent,
  startTls,
  tlsFile,
  withListedCause,
} from './servers.ts';
import { refusingPort } from '../../../support/refusing-port.ts';

const minute = 60_000;

async function visit(address: string, timeoutMs = 10_000) {
  const server = readServer(address);
  const proxy = proxyFor(server);
  const url = proxy.kind === 'used' ? proxy.url : null;
  const made = await visitServer({ server, proxy: url, timeoutMs, now: () => Date.now() });
  const checks = (await checkServer({ server, proxy, visit: made })).map(withListedCause);
  const line = (id: string): Check => {
    const found = checks.find((check) => check.id === id);
    if (found === undefined) throw new TypeError(id);
    return found;
  };
  return { server: line('server'), tls: line('tls'), clock: line('clock') };
}

const answer =
  (status: number, body: string): RequestListener =>
  (_request, response) =>
    void response.writeHead(status).end(body);

describe('an address', () => {
  it('of a WebSocket becomes its HTTP origin, without credentials or path', () => {
    expect(readServer('wss://anna:s3cret@study.example.org:7443/x').origin).toBe('https://study.example.org:7443');
    expect(readServer('ws://127.0.0.1:80').href).toBe('http://127.0.0.1/');
  });

  it.each(['study.example.org:7443', 'ftp://study.example.org', 'study', ''])('%j is refused', (text) => {
    expect(() => readServer(text)).toThrow(/--server must be the address in the invitation/);
  });
});

describe('a server', () => {
  it('that is healthy is reached directly', async () => {
    setProxies({});
    const { server, tls, clock } = await visit(`ws://127.0.0.1:${await startHttp(healthy())}`);
    expect(server).toMatchObject({ state: 'ok', fix: null });
    expect(server.found).toMatch(/^127\.0\.0\.1:\d+ is reachable and is running Cloister 0\.9\.0\.$/);
    expect(tls).toMatchObject({ state: 'not-checked', found: expect.stringContaining('does not use TLS') });
    expect(clock).toMatchObject({ state: 'ok', fix: null });
  });

  it('fails the check if the WebSocket upgrade is blocked, and the fix names the headers to allow', async () => {
    setProxies({});
    const { server } = await visit(`ws://127.0.0.1:${await startHttp(healthy(), false)}`);
    expect(server).toMatchObject({
      state: 'failed',
      found: expect.stringContaining('blocks the WebSocket connection that a study needs (HTTP 404 instead of 101)'),
      fix: expect.stringContaining('the Upgrade and Connection headers'),
    });
  });

  it('whose disk is full is reported as unable to save', async () => {
    setProxies({});
    const body = JSON.stringify({ product: 'cloister', version: '1.0.0', status: 'cannot-save', cause: 'disk-full' });
    const { server } = await visit(`ws://127.0.0.1:${await startHttp(answer(503, body))}`);
    expect(server).toMatchObject({ state: 'failed', found: expect.stringContaining('cannot save its state') });
  });

  it('that refuses the connection is named with its port, and the fix suggests a firewall rule', async () => {
    setProxies({});
    const port = await refusingPort();
    const { server, clock } = await visit(`ws://127.0.0.1:${port}`);
    expect(server.state).toBe('failed');
    expect(server.found).toBe(
      `127.0.0.1:${port} refused the connection. The server is not running, or a firewall blocks it. (ECONNREFUSED)`,
    );
    expect(server.fix).toContain(`allow outgoing TCP connections from this computer to 127.0.0.1:${port}`);
    expect(clock.state).toBe('not-checked');
  });

  it('that does not respond times out', async () => {
    setProxies({});
    const { server } = await visit(`ws://127.0.0.1:${await startSilent()}`, 50);
    expect(server).toMatchObject({ state: 'failed', found: expect.stringContaining('does not respond (TIMEOUT)') });
    const overTls = await visit(`wss://127.0.0.1:${await startSilent()}`, 50);
    expect(overTls.server).toMatchObject({ state: 'failed', found: expect.stringContaining('TLS handshake fails') });
    expect(overTls.tls.state).toBe('not-checked');
  });

  it('fails the check if it uses TLS and its address does not, or the reverse', async () => {
    setProxies({});
    const plain = await visit(`wss://127.0.0.1:${await startHttp(healthy())}`);
    expect(plain.server).toMatchObject({ state: 'failed', fix: expect.stringContaining('ws:// does not') });
    const secured = await visit(`ws://localhost:${await startTls('server.pem', healthy())}`);
    expect(secured.server).toMatchObject({ state: 'failed', fix: expect.stringContaining('wss:// uses TLS') });
  });

  it.each([
    ['that it is down', 502, '', 'failed', 'the server behind it is not'],
    ['that there is nothing', 404, '', 'caution', 'health check returns HTTP 404'],
    ['with a redirection', 302, '', 'caution', 'health check returns HTTP 302'],
    ['with a page', 200, '<html>Welcome to the guest network', 'caution', 'sign-in page'],
    ['at length', 200, 'x'.repeat(200_000), 'caution', 'not from a Cloister server'],
    [
      'with a version that steers terminals',
      200,
      '{"product":"cloister","version":"\\u001b[2J","status":"serving"}',
      'caution',
      'not from a Cloister server',
    ],
  ])('that answers %s is not reported as healthy', async (_how, status, body, state, words) => {
    setProxies({});
    const { server } = await visit(`ws://127.0.0.1:${await startHttp(answer(status, body))}`);
    expect(server.state).toBe(state);
    expect(server.found).toContain(words);
    expect(server.fix).toMatch(/study office|sign-in page/);
  });
});

describe('the clock', () => {
  it.each([
    [-10 * minute, 'failed', /is 10\smin ahead of 127\.0\.0\.1:\d+ \(limit: 60\ss/],
    [10 * minute, 'failed', /is 10\smin behind/],
    [400 * 24 * 60 * minute, 'failed', /400\sd behind/],
    [30_000, 'ok', /(29|30|31)\ss behind/],
    [0, 'ok', /matches .* to the second/],
  ])('of a server that is %i ms off is %s', async (offsetMs, state, words) => {
    setProxies({});
    const { clock } = await visit(`ws://127.0.0.1:${await startHttp(healthy(offsetMs))}`);
    expect(clock.state).toBe(state);
    expect(clock.found).toMatch(words);
    expect(clock.fix ?? 'nothing to do').toMatch(
      state === 'failed' ? /time server \(NTP\).* shows 20.*, and 127\.0\.0\.1:\d+ reports 20.*UTC/ : /^nothing to do$/,
    );
  });

  it('of a server that sends no Date header is not checked', async () => {
    setProxies({});
    const port = await startHttp((_request, response) => {
      response.sendDate = false;
      response.end('{}');
    });
    expect((await visit(`ws://127.0.0.1:${port}`)).clock).toMatchObject({
      state: 'not-checked',
      found: expect.stringContaining('does not report its time'),
    });
  });
});

describe('TLS', () => {
  it('fails for an unknown certificate authority, names it and says what to set; the clock is still checked', async () => {
    setProxies({});
    vi.stubEnv('NODE_EXTRA_CA_CERTS', undefined);
    const { server, tls, clock } = await visit(`wss://localhost:${await startTls('server.pem', healthy())}`);
    expect(server.state).toBe('ok');
    expect(tls.state).toBe('failed');
    expect(tls.found).toContain('signed by Ash Hospital Border, which Cloister does not trust');
    expect(tls.fix).toContain('set NODE_EXTRA_CA_CERTS');
    expect(tls.fix).toContain('root certificate of Ash Hospital Border to this computer’s certificate store');
    expect(tls.why).toContain('does not depend on TLS');
    expect(clock.state).toBe('ok');
  });

  it('reports that the file in NODE_EXTRA_CA_CERTS cannot be read', async () => {
    setProxies({});
    vi.stubEnv('NODE_EXTRA_CA_CERTS', tlsFile('missing.pem'));
    const { tls } = await visit(`wss://localhost:${await startTls('server.pem', healthy())}`);
    expect(tls.found).toContain('NODE_EXTRA_CA_CERTS cannot be read');
  });

  it('passes with a public certificate authority, and reports no sign of TLS inspection', async () => {
    const [root = ''] = rootCertificates;
    const tls = factsOfCertificate(new X509Certificate(root), null);
    expect(tls.isPublic).toBe(true);
    const made = { kind: 'answered', status: 200, body: '', date: null, atMs: 0, tls, webSocket: null } as const;
    expect(await checkTls(new URL('https://study.example.org'), made)).toMatchObject({
      state: 'ok',
      found: expect.stringContaining('a public certificate authority, so there is no sign of TLS inspection'),
    });
  });

  it.each([
    ['CERT_HAS_EXPIRED', 'expired on Jan  1 00:00:00 2021 GMT', 'check this computer’s clock first'],
    ['CERT_NOT_YET_VALID', 'probably behind', 'time server'],
    ['ERR_TLS_CERT_ALTNAME_INVALID', 'for a different host name', 'address in the invitation'],
  ])('gives a specific message and fix for %s', async (code, words, fix) => {
    const tls = factsOfCertificate(new X509Certificate(readFileSync(tlsFile('expired.pem'))), code);
    const made = { kind: 'answered', status: 200, body: '', date: null, atMs: 0, tls, webSocket: null } as const;
    const check = withListedCause(await checkTls(new URL('https://study.example.org'), made));
    expect(check.state).toBe('failed');
    expect(check.found).toContain(words);
    expect(check.fix).toContain(fix);
  });
});

describe('a proxy', () => {
  it('is used for ws:// and wss://, with credentials that never appear in the output', async () => {
    const proxy = await startProxy();
    const address = `http://anna:s3cret%40x@127.0.0.1:${proxy.port}`;
    setProxies({ HTTPS_PROXY: address, HTTP_PROXY: address });
    const port = await startHttp(healthy());
    const plain = await visit(`ws://study.example.org:${port}`);
    expect(plain.server.found).toContain(
      `0.9.0. The connection goes through the proxy http://127.0.0.1:${proxy.port}.`,
    );
    const tlsPort = await startTls('server.pem', healthy());
    const secured = await visit(`wss://localhost:${tlsPort}`);
    expect(secured.server.state).toBe('ok');
    expect(secured.tls.found).toContain('Ash Hospital Border');
    expect([...new Set(proxy.targets)]).toEqual([`study.example.org:${port}`, `localhost:${tlsPort}`]);
    const basic = `Basic ${Buffer.from('anna:s3cret@x').toString('base64')}`;
    expect([...new Set(proxy.authorizations)]).toEqual([basic]);
    expect(JSON.stringify([plain, secured])).not.toMatch(/anna|s3cret/);
  });

  it.each([
    [
      '407 Authentication Required\r\nProxy-Authenticate: NTLM\r\nProxy-Authenticate: Negotiate',
      /requires a user name and password.*407.*NTLM, Negotiate/,
      /does not support NTLM or Kerberos/,
    ],
    [
      '403 Forbidden',
      /refuses to connect to study\.example\.org:7443 \(403\)/,
      /allow CONNECT requests from this computer to study\.example\.org:7443/,
    ],
    ['503 Service Unavailable', /could not connect to .* \(503\)/, /can resolve and reach/],
  ])('that answers %j gets a specific message and fix', async (refusal, found, fix) => {
    const proxy = await startProxy(refusal);
    setProxies({ HTTPS_PROXY: `http://anna:s3cret@127.0.0.1:${proxy.port}` });
    const { server, tls } = await visit('wss://study.example.org:7443');
    expect(server.state).toBe('failed');
    expect(server.found).toMatch(found);
    expect(server.fix).toMatch(fix);
    expect(server.found + server.fix).not.toContain('s3cret');
    expect(tls.state).toBe('not-checked');
  });

  it('that is down, or is not an HTTP proxy, is distinguished from a server that is down', async () => {
    const port = await refusingPort();
    setProxies({ HTTPS_PROXY: `http://127.0.0.1:${port}` });
    const { server } = await visit('wss://study.example.org:7443');
    expect(server.found).toContain(`The proxy http://127.0.0.1:${port} cannot be reached`);
    const silent = await startSilent();
    setProxies({ HTTPS_PROXY: `http://127.0.0.1:${silent}` });
    const second = await visit('wss://study.example.org:7443', 50);
    expect(second.server.found).toContain('does not respond like an HTTP proxy');
  });
});

it('skips every check without a server, and asks for --server', async () => {
  for (const { state, found } of await checkServer(null)) {
    expect(state).toBe('not-checked');
    expect(found).toContain('Pass --server');
  }
});
