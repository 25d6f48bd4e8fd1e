// Verifies an endorsement given as files: the transparency log entry, the endorsement, its signature and the endorser's public key. The
// user supplies these files; they are never requested from a server.

import type { Policy } from '../context.ts';
import { pinnedLogKey } from '../pinned-roots.ts';
import type { VerifiedEvidence } from '../proved.ts';
import { verifyRekor } from './verify.ts';

const startOf = (bytes: Uint8Array): string => Buffer.from(bytes.subarray(0, 64)).toString('latin1').trimStart();

export function isLogEntry(bytes: Uint8Array): boolean {
  return startOf(bytes).startsWith('{') && Buffer.from(bytes).includes('"inclusionProof"');
}

/**
 * Verifies an endorsement against its log entry. The files may be in any order.
 * @throws VerificationError, PolicyError.
 */
export function verifyEndorsementFiles(
  logEntry: Uint8Array,
  files: readonly Uint8Array[],
  context: { readonly atMs: number; readonly policy: Policy },
): VerifiedEvidence {
  const endorserKey = files.find((file) => startOf(file).startsWith('-----BEGIN PUBLIC KEY')) ?? null;
  const payload = files.find((file) => startOf(file).startsWith('{')) ?? new Uint8Array();
  const signature = files.find((file) => file !== endorserKey && file !== payload) ?? new Uint8Array();
  return verifyRekor({ logEntry, payload, signature }, { ...context, logKey: pinnedLogKey(), endorserKey });
}
