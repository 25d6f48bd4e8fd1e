// The provider against swtpm, where that is installed.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { bindingFor } from '../../../../src-enclave/security/attestation/connection-binding.ts';
import { verifyEvidenceFile } from '../../../../src-enclave/security/attestation/evidence-file.ts';
import { sha256Hex } from '../../../../src-enclave/common/base/digest.ts';
import { sealedKey, tpmKeyOf, tpmProvider } from '../../../../src-enclave/federation/server/evidence/tpm.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

async function startTpm(): Promise<string> {
  const folder = temporaryFolder();
  const path = join(folder, 'socket');
  const flags = ['--tpmstate', `dir=${folder}`, '--server', `type=unixio,path=${path}`];
  const child = spawn('swtpm', ['socket', '--tpm2', ...flags, '--flags', 'not-need-init,startup-clear'], {
    stdio: 'ignore',
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  // The socket's file appears before swtpm listens on it.
  await vi.waitFor(async () => {
    const probe = createConnection(path);
    await once(probe, 'connect');
    probe.destroy();
  }, 10_000);
  return path;
}

/** TPM2_PCR_Extend with 32 zero bytes. */
async function extend(path: string, pcr: number): Promise<void> {
  const socket = createConnection(path);
  const password = '00000009400000090000000000';
  socket.write(`800200000041000001820000000${pcr}${password}00000001000b${'00'.repeat(32)}`, 'hex');
  await once(socket, 'data');
  socket.destroy();
}

describe.skipIf(spawnSync('swtpm', ['--version']).status !== 0)('with swtpm', () => {
  it('quotes the PCR values for each of several concurrent connections', async () => {
    const path = await startTpm();
    await extend(path, 9);
    const policy = { akPublicSha256: [await tpmKeyOf(path)], pcrs: { 9: [sha256Hex(Buffer.alloc(64))] } };
    const provider = await tpmProvider(path);
    const proofs = [1, 2, 3, 4, 5].map(async (byte) => {
      const reportData = Buffer.alloc(64, byte);
      const binding = bindingFor('tpm2', reportData, reportData.subarray(0, 32));
      return verifyEvidenceFile('tpm2', await provider.make(reportData), { atMs: 0, binding, policy });
    });
    for (const { checks } of await Promise.all(proofs))
      for (const id of ['connection', 'machine', 'software']) expect(checks).toContainEqual({ id, verdict: 'proved' });
  });

  it('gives the same key for the same TPM, registers and purpose only', async () => {
    const path = await startTpm();
    const keyOf = async (tpm: string, purpose = 'a'): Promise<Uint8Array> =>
      await sealedKey(tpm, [4, 9], Buffer.from(purpose));
    const key = await keyOf(path);
    expect(key).toHaveLength(32);
    await extend(path, 5);
    expect(await keyOf(path)).toEqual(key);
    expect(await keyOf(path, 'b')).not.toEqual(key);
    expect(await keyOf(await startTpm())).not.toEqual(key);
    await extend(path, 4);
    expect(await keyOf(path)).not.toEqual(key);
  });
});

it('refuses a regular file as a TPM, and does not write to it', async () => {
  const path = join(temporaryFolder(), 'file');
  await expect(tpmProvider(path)).rejects.toThrow(/There is no TPM at/);
  writeFileSync(path, 'kept');
  await expect(tpmProvider(path)).rejects.toThrow(/There is no TPM at/);
  expect(readFileSync(path, 'utf8')).toBe('kept');
});
