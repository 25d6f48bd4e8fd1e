// Tests that this installation can tell a genuine server from any other. The roots of trust must be unchanged, and a test document must be
// accepted under its own root but rejected under the vendor's. The test needs no network and takes milliseconds.

import { readFileSync } from 'node:fs';
import { assetPath } from '../../common/base/assets.ts';
import { verifyNitro } from './aws-nitro/verify.ts';
import { readCertificates } from './certificates.ts';
import { VerificationError } from './errors.ts';
import { pinnedLogKey, pinnedRoots } from './pinned-roots.ts';

const day = '2026-01-01';
const read = (name: string): Uint8Array => new Uint8Array(readFileSync(assetPath('attestation', 'self-test', name)));

/** Loads all pinned roots and the transparency log's key, and returns their number. Throws if one is missing or was changed. */
export function readRootsOfTrust(): number {
  return pinnedRoots('intel', 'amd', 'aws', 'google').length + (pinnedLogKey().length > 0 ? 1 : 0);
}

/**
 * Checks that the test document is accepted under its own root and rejected under Amazon's. Returns the date at which it was verified.
 * @throws VerificationError, PolicyError, an error from reading the files, or TypeError if the document passes as genuine.
 */
export function verifyTestDocument(): string {
  const document = read('document.cose');
  const context = { atMs: Date.parse(day), binding: {}, policy: {} };
  verifyNitro(document, { ...context, roots: readCertificates(read('root.pem')) });
  try {
    verifyNitro(document, { ...context, roots: pinnedRoots('aws') });
  } catch (error) {
    if (error instanceof VerificationError && error.code === 'root-not-pinned') return day;
    throw error;
  }
  throw new TypeError('a test document was wrongly accepted as genuine attestation evidence');
}
