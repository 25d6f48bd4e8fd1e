import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const genuine = join(import.meta.dirname, '../../../assets');
const assets = '../../../src-enclave/common/base/assets.ts';
const place = { assets: '' };

// Other files share this process and have loaded the sources: they are loaded anew here, and again by whoever comes next.
vi.doMock(assets, () => ({ assetPath: (...parts: readonly string[]) => join(place.assets, ...parts) }));
vi.resetModules();
const { readRootsOfTrust, verifyTestDocument } = await import('../../../src-enclave/security/attestation/self-test.ts');
afterAll(() => {
  vi.doUnmock(assets);
  vi.resetModules();
});

/** An installation whose files somebody can change. */
function installation(): string {
  place.assets = temporaryFolder();
  cpSync(join(genuine, 'attestation'), join(place.assets, 'attestation'), { recursive: true });
  return join(place.assets, 'attestation');
}

it('an intact installation loads its roots of trust and accepts its test document', () => {
  installation();
  expect(readRootsOfTrust()).toBe(7);
  expect(verifyTestDocument()).toBe('2026-01-01');
});

it.each([
  ['aws-nitro-root-g1.pem', 'intel-sgx-root-ca.pem'],
  ['rekor.pub.pem', 'aws-nitro-root-g1.pem'],
])('refuses a root of trust if %s was replaced by another key', (name, other) => {
  const folder = installation();
  writeFileSync(join(folder, name), readFileSync(join(folder, other)));
  expect(() => readRootsOfTrust()).toThrow(`${name} differs from the file that was shipped`);
});

it('a document of which one byte was changed is refused', () => {
  const path = join(installation(), 'self-test', 'document.cose');
  const bytes = readFileSync(path);
  bytes[bytes.length - 1] = (bytes.at(-1) ?? 0) ^ 1;
  writeFileSync(path, bytes);
  expect(() => verifyTestDocument()).toThrow('signature is invalid');
});
