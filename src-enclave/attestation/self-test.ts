// Can this installation tell a genuine server from any other? The roots of trust are what they must be, and a made-up
// document is accepted under its own root and under no maker's. It needs no network, and takes milliseconds.

import { readFileSync } from 'node:fs';
import { assetPath } from '../base/assets.ts';
import { verifyNitro } from './aws-nitro/verify.ts';
import { readCertificates } from './certificates.ts';
import { VerificationError } from './errors.ts';
import { pinnedLogKey, pinnedRoots } from './pinned-roots.ts';

const day = '2026-01-01';
const read = (name: string): Uint8Array => new Uint8Array(readFileSync(assetPath('attestation', 'self-test', name)));

/** How many there are. @throws What reading them throws, where one is missing or was changed. */
export function readRootsOfTrust(): number {
  return pinnedRoots('intel', 'amd', 'aws', 'google').length + (pinnedLogKey().length > 0 ? 1 : 0);
}

/** The day of the document that was accepted. @throws VerificationError, PolicyError, and what reading it throws. */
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
  throw new TypeError('a made-up document passed for a genuine one');
}
