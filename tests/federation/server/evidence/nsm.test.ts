// The helper of a Nitro enclave: real programs, run as the server runs its own.

import childProcess from 'node:child_process';
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { bindingFor } from '../../../../src-enclave/security/attestation/connection-binding.ts';
import { verifyNitro } from '../../../../src-enclave/security/attestation/aws-nitro/verify.ts';
import { nsmProvider } from '../../../../src-enclave/federation/server/evidence/nsm.ts';
import { makeNitroDocument, nitroRoot } from '../../../support/attestation/made-nitro.ts';
import { removeFolder, temporaryFolder } from '../../../support/temporary-folder.ts';
import { openProvider } from '../../../../src-enclave/federation/server/evidence/open-provider.ts';
import { hasFileModes, hasPosixShell } from '../../../support/capabilities.ts';

const refusal = (code: string, message: RegExp = /./): unknown =>
  expect.objectContaining({ code, message: expect.stringMatching(message) });
const reportData = new Uint8Array(64).map((_, index) => index);
const nonce = new Uint8Array(32).fill(9);
const documentHex = Buffer.from(makeNitroDocument()).toString('hex');

/** A Node script as a program of its own; `document`, `folder` and `fs` are in its reach. */
function helper(body: string, name = 'helper'): string {
  const folder = temporaryFolder();
  const file = join(folder, name);
  const head = `const fs = require('node:fs'), folder = ${JSON.stringify(folder)};
    const document = Buffer.from('${documentHex}', 'hex');`;
  writeFileSync(`${file}.cjs`, `${head}\n${body}\n`);
  // The line with `#!` cannot name Node itself, whose path may contain spaces.
  const node = process.execPath.replaceAll("'", String.raw`'\''`);
  writeFileSync(file, `#!/bin/sh\nexec '${node}' "$0.cjs" "$@"\n`, { mode: 0o755 });
  return file;
}

// Windows cannot start a script as a program, so Node is started in its place there.
beforeAll(() => {
  if (hasPosixShell) return undefined;
  const { execFile } = childProcess;
  const spy = vi.spyOn(childProcess, 'execFile');
  spy.mockImplementation((file, args, ...rest) =>
    execFile(process.execPath, [`${file}.cjs`, ...(args ?? [])], ...rest),
  );
  syncBuiltinESMExports();
  return () => {
    spy.mockRestore();
    syncBuiltinESMExports();
  };
});

const recording = `fs.writeFileSync(folder + '/asked.json', JSON.stringify({
  given: process.argv.slice(2), names: Object.keys(process.env) }));
process.stdout.write(document);`;
const asked = (file: string): unknown => JSON.parse(readFileSync(join(file, '..', 'asked.json'), 'utf8'));

describe('the helper for /dev/nsm', () => {
  it('returns a document that verifies, but not against other report data', async () => {
    const nsmHelper = helper(recording);
    const provider = await openProvider('nsm', { tsmFolder: '/nowhere', collateralFiles: [], nsmHelper });
    const made = await provider.make(reportData, nonce);
    expect(made).toMatchObject({ kind: 'aws-nitro', collateral: [] });
    const given = { roots: [nitroRoot], atMs: Date.UTC(2026, 0, 1), policy: {} };
    expect(verifyNitro(made.evidence, { ...given, binding: {} })).toMatchObject({ kind: 'aws-nitro' });
    expect(() => verifyNitro(made.evidence, { ...given, binding: bindingFor(made.kind, reportData, nonce) })).toThrow(
      refusal('binding-mismatch'),
    );
  });

  it('receives the report data and nonce in hexadecimal, and none of the server’s environment', async () => {
    vi.stubEnv('SERVER_SECRET', 'planted');
    const nsmHelper = helper(recording);
    const provider = await nsmProvider({ nsmHelper });
    await provider.make(reportData, nonce);
    const hex = Buffer.from(reportData).toString('hex');
    expect(asked(nsmHelper)).toMatchObject({ given: ['--user-data', hex, '--nonce', '09'.repeat(32)] });
    expect(asked(nsmHelper)).not.toMatchObject({ names: expect.arrayContaining(['SERVER_SECRET']) });
    expect(asked(nsmHelper)).not.toMatchObject({ names: expect.arrayContaining(['HOME']) });
    // As the hospitals expect it (server-check.ts).
    await provider.make(reportData);
    expect(asked(nsmHelper)).toMatchObject({ given: ['--user-data', hex, '--nonce', hex.slice(0, 64)] });
  });

  it('is run without a shell, also under a strange or a relative name', async () => {
    const strange = helper(recording, 'the helper; touch $(pwned)');
    for (const nsmHelper of [strange, relative(process.cwd(), strange)])
      expect((await (await nsmProvider({ nsmHelper })).make(reportData)).kind).toBe('aws-nitro');
    expect(existsSync(join(strange, '..', 'pwned'))).toBe(false);
  });

  it.each([
    ['fails', 'process.stdout.write(document); process.exitCode = 1;', /did not return an attestation document/],
    [
      'crashes',
      "process.kill(process.pid, 'SIGSEGV'); setTimeout(() => {}, 60000);",
      /did not return an attestation document/,
    ],
    ['says nothing', '', /did not return an attestation document/],
    ['says too much', 'process.stdout.write(Buffer.alloc(65537, 0x84));', /did not return an attestation document/],
    [
      'complains too much',
      "process.stderr.write('x'.repeat(1 << 20)); process.stdout.write(document);",
      /did not return an attestation document/,
    ],
    ['writes base64', "process.stdout.write(document.toString('base64'));", /not an attestation document/],
    ['writes another kind', 'process.stdout.write(\'{"a": 1}\'.padEnd(99));', /not an attestation document/],
  ])('that %s causes an error', async (_, body, message) => {
    const provider = await nsmProvider({ nsmHelper: helper(body) });
    await expect(provider.make(reportData)).rejects.toEqual(refusal('server-failed', message));
  });

  it('that hangs is killed, even if it ignores SIGTERM', async () => {
    const nsmHelper = helper(`process.on('SIGTERM', () => {});
      fs.writeFileSync(folder + '/asked.json', String(process.pid)); setInterval(() => {}, 1000);`);
    const provider = await nsmProvider({ nsmHelper }, 1500);
    await expect(provider.make(reportData)).rejects.toEqual(
      refusal('server-failed', /did not return an attestation document/),
    );
    const id = Number(asked(nsmHelper));
    expect(() => process.kill(id, 0)).toThrow('ESRCH');
  });

  it('must be the path of an executable file', async () => {
    const plain = helper(recording);
    chmodSync(plain, 0o644);
    for (const nsmHelper of [null, '/nowhere/helper', temporaryFolder(), 'sh', ...(hasFileModes ? [plain] : [])])
      await expect(nsmProvider({ nsmHelper })).rejects.toEqual(
        refusal('option-invalid', /--nsm-helper .*docs\/server\.md/),
      );
  });

  it('that is deleted after start-up causes an error', async () => {
    const nsmHelper = helper(recording);
    const provider = await nsmProvider({ nsmHelper });
    await removeFolder(dirname(nsmHelper));
    await expect(provider.make(reportData)).rejects.toEqual(
      refusal('server-failed', /did not return an attestation document/),
    );
  });
});
