// Defines the values that each kind of evidence must contain to be bound to one connection. This is the handshake's report data if the
// format has room for 64 bytes, and its hash otherwise.

import { expectBytes } from '../../common/base/expect.ts';
import { createHash } from 'node:crypto';
import { toHex } from './bytes.ts';
import type { Binding } from './context.ts';
import type { FileKind } from './evidence-file.ts';

/** Hashes the report data to 32 bytes, for evidence formats that cannot hold all 64. */
export function shortReportData(reportData: Uint8Array): Uint8Array {
  return new Uint8Array(createHash('sha256').update(reportData).digest());
}

/**
 * Returns the values that evidence of this kind must contain.
 * @param reportData 64 bytes derived from both hello messages, and therefore from both nonces.
 * @param nonce 32 bytes, which a Nitro document contains in addition to the report data.
 * @throws RangeError for other lengths, because a shorter value might not identify this connection.
 */
export function bindingFor(kind: FileKind, reportData: Uint8Array, nonce: Uint8Array): Binding {
  expectBytes(reportData, 64, 'reportData');
  expectBytes(nonce, 32, 'nonce');
  switch (kind) {
    case 'intel-dcap':
    case 'amd-snp':
    case 'simulated':
      return { reportData: toHex(reportData) };
    case 'aws-nitro':
      return { userData: toHex(reportData), nonce: toHex(nonce) };
    case 'google-confidential-space':
      return { nonce: Buffer.from(shortReportData(reportData)).toString('base64url') };
    case 'azure-vtpm':
    case 'tpm2':
      return { nonce: toHex(shortReportData(reportData)) };
  }
}
