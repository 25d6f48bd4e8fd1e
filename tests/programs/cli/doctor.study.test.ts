// cloister doctor as people and programs meet it. Where authorities or proxies come by the environment it runs as a process
// of its own: Node reads NODE_EXTRA_CA_CERTS once, when it starts.

import { spawn } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { doctorFlags } from '../../../src-enclave/programs/cli/flags.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { isTfjsNodeRequested } from '../../../src-enclave/common/base/tfjs-node.ts';
import { checkIds } from '../../../src-enclave/workflows/host/checkup/check.ts';
import { checkLineSchema } from '../../../src-enclave/common/ipc/app-records.ts';
import { healthy, setProxies, startHttp, startProxy, startTls, tlsFile } from '../../workflows/host/checkup/servers.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { refusingPort } from '../../support/refusing-port.ts';

const resultSchema = z.strictObject({
  kind: z.literal('result'),
  command: z.literal('doctor'),
  checks: z.array(
    z.strictObject({
      id: z.enum(checkIds),
      title: z.string().min(1),
      state: z.enum(['ok', 'caution', 'failed', 'not-checked']),
      found: z.string().min(1),
      why: z.string().min(1),
      fix: z.string().nullable(),
      reason: z
        .strictObject({ cause: checkLineSchema.shape.cause.unwrap(), args: checkLineSchema.shape.args })
        .nullable(),
    }),
  ),
});

function readResult(text: string) {
  const { checks } = resultSchema.parse(JSON.parse(text));
  const line = (id: string) => checks.find((check) => check.id === id);
  return { ids: checks.map(({ id }) => id), line };
}

async function doctor(...args: readonly string[]) {
  const context = fakeContext();
  const exitCode = await runProgram(['doctor', '--state', temporaryFolder(), ...args], context);
  return { exitCode, text: context.stdout.text, stderr: context.stderr.text };
}

async function doctorProcess(environment: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const child = spawn(
    process.execPath,
    [builtProgram('cloister'), 'doctor', '--state', temporaryFolder(), '--json', ...args],
    {
      env: { PATH: process.env['PATH'], ...environment },
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  let text = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    text += chunk;
  });
  const exitCode = await new Promise((resolve) => {
    child.on('close', resolve);
  });
  return { exitCode, text, ...readResult(text) };
}

describe('cloister doctor', () => {
  it('prints every check with its reason, and a help desk request if action is needed', async () => {
    setProxies({});
    const { exitCode, text } = await doctor();
    expect(exitCode).toBe(0);
    expect(text).toMatch(/^ok {11}Cryptography: .*\n {13}Why: /m);
    expect(text).toMatch(
      /^warning {6}Key storage: No system keystore.*\n {13}Why: .*\n {13}Help desk: Please encrypt/m,
    );
    expect(text).toMatch(/^not checked {2}Server: No server was specified.*--server/m);
    expect(text).toMatch(
      /\nNo check failed\. Needs attention: .*Key storage.*Not checked: Proxy, Server, TLS inspection, Clock\.\n$/,
    );
  });

  it('with --json is one object with all checks in their order', async () => {
    setProxies({});
    const port = await startHttp(healthy());
    const { exitCode, text } = await doctor('--server', `ws://127.0.0.1:${port}`, '--json');
    const { ids, line } = readResult(text);
    expect(exitCode).toBe(0);
    const omitted = new Set(['updates', 'simulation', ...(isTfjsNodeRequested() ? [] : ['tfjs-node'])]);
    expect(ids).toEqual(checkIds.filter((id) => !omitted.has(id)));
    expect(line('server')?.state).toBe('ok');
    expect(line('engine')?.state).toBe('ok');
  });

  it('exits with 2 if a check failed, and names that check last', async () => {
    setProxies({});
    const { exitCode, text } = await doctor('--server', `ws://127.0.0.1:${await refusingPort()}`);
    expect(exitCode).toBe(2);
    expect(text).toMatch(/^FAILED {7}Server: 127\.0\.0\.1:\d+ refused the connection/m);
    expect(text).toMatch(/\nFailed: Server\. /);
  });

  it('skips the server check if the configured proxy is unusable', async () => {
    setProxies({ HTTP_PROXY: 'socks5://127.0.0.1:1' });
    const { exitCode, text } = await doctor('--server', 'ws://127.0.0.1:1', '--json');
    expect(exitCode).toBe(2);
    expect(readResult(text).line('server')).toMatchObject({ state: 'not-checked' });
  });

  it('wraps lines with a hanging indent on a terminal', async () => {
    setProxies({});
    const context = fakeContext({ isTTY: true });
    await runProgram(['doctor', '--state', temporaryFolder()], context);
    const lines = context.stdout.lines.slice(1, -1);
    expect(lines.filter((line) => line.length > 100 && line.trim().includes(' ') && !line.includes('/'))).toEqual([]);
    expect(lines.every((line) => /^(ok|warning|FAILED|not checked| {13}\S)/.test(line))).toBe(true);
  });

  it('refuses an invalid address with an explanation', async () => {
    const { exitCode, stderr } = await doctor('--server', 'study.example.org:7443');
    expect(exitCode).toBe(2);
    expect(stderr).toBe(
      'error: --server must be the address in the invitation, such as wss://study.example.org:7443.\n',
    );
  });

  it('has help with its flags and examples', async () => {
    const context = fakeContext();
    expect(await runProgram(['doctor', '--help'], context)).toBe(0);
    for (const [flags] of doctorFlags.flatMap(([, ...own]) => own)) expect(context.stdout.text).toContain(flags);
    expect(context.stdout.text).toContain('$ cloister doctor --server wss://');
  });
});

describe('cloister doctor behind a proxy that inspects TLS', () => {
  it('connects with the hospital’s CA certificate, and names the issuer', async () => {
    const port = await startTls('server.pem', healthy());
    const proxy = await startProxy();
    const { exitCode, text, line } = await doctorProcess(
      { HTTPS_PROXY: `http://anna:s3cret@127.0.0.1:${proxy.port}`, NODE_EXTRA_CA_CERTS: tlsFile('ca.pem') },
      '--server',
      `wss://localhost:${port}`,
    );
    expect(exitCode).toBe(0);
    expect([...new Set(proxy.targets)]).toEqual([`localhost:${port}`]);
    expect(line('proxy')).toMatchObject({ state: 'ok', found: expect.stringContaining('not shown') });
    expect(line('server')).toMatchObject({ state: 'ok' });
    expect(line('tls')).toMatchObject({ state: 'caution' });
    expect(line('tls')?.found).toMatch(/signed by Ash Hospital Border, .*Cloister works in both cases/);
    expect(text).not.toMatch(/anna|s3cret/);
  });

  it('trusts a CA certificate in the system’s trust store', async () => {
    const port = await startTls('server.pem', healthy());
    // Where Linux looks for that store, as Node reads it.
    const environment = { SSL_CERT_FILE: tlsFile('ca.pem') };
    const { exitCode, line } = await doctorProcess(environment, '--server', `wss://localhost:${port}`);
    expect(line('tls')).toMatchObject({ state: 'caution' });
    expect(exitCode).toBe(0);
  });

  it.each([
    ['server.pem', '127.0.0.1', 'for a different host name'],
    ['expired.pem', 'localhost', 'expired on Jan  1 00:00:00 2021 GMT'],
  ])('reports the invalid certificate %s at %s', async (certificate, host, words) => {
    const port = await startTls(certificate, healthy());
    const { exitCode, line } = await doctorProcess(
      { NODE_EXTRA_CA_CERTS: tlsFile('ca.pem') },
      '--server',
      `wss://${host}:${port}`,
    );
    expect(exitCode).toBe(2);
    expect(line('tls')).toMatchObject({ state: 'failed', found: expect.stringContaining(words) });
  });

  it('fails without the CA certificate, and says how to supply it', async () => {
    const port = await startTls('server.pem', healthy(-10 * 60_000));
    const { exitCode, line } = await doctorProcess({}, '--server', `wss://localhost:${port}`);
    expect(exitCode).toBe(2);
    expect(line('tls')?.fix).toContain('set NODE_EXTRA_CA_CERTS');
    expect(line('clock')).toMatchObject({ state: 'failed', found: expect.stringMatching(/10\smin ahead of/) });
  });
});
