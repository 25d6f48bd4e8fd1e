// Parses the AMD SEV-SNP attestation report (1184 bytes, versions 2 to 5). Multi-byte numbers are little-endian. Source: AMD, "SEV Secure
// Nested Paging Firmware ABI Specification", table 23.

import { Bytes } from '../bytes.ts';

export type SnpReport = {
  readonly version: number;
  readonly guestPolicy: Uint8Array;
  readonly vmpl: number;
  readonly platformInfo: Uint8Array;
  readonly signingKey: 'vcek' | 'vlek';
  readonly reportData: Uint8Array;
  readonly measurement: Uint8Array;
  readonly hostData: Uint8Array;
  readonly reportedTcb: Uint8Array;
  readonly committedTcb: Uint8Array;
  readonly launchTcb: Uint8Array;
  /** The bit vectors of the mitigations that were applied at the guest's launch, and now. Reports before version 5 state none. */
  readonly mitigations: { readonly launch: bigint; readonly current: bigint };
  readonly chipId: Uint8Array;
  readonly signed: Uint8Array;
  /** The ECDSA signature as r ‖ s, big-endian, 48 bytes each. */
  readonly signature: Uint8Array;
};

export const snpReportBytes = 1184;
const signedBytes = 0x2a0;
const signatureField = 72;
const numberBytes = 48;

/** Converts a zero-padded little-endian signature field to 48 big-endian bytes. Returns null if the number does not fit. */
function readSignatureNumber(field: Uint8Array): Uint8Array | null {
  if (field.subarray(numberBytes).some((byte) => byte !== 0)) return null;
  return field.subarray(0, numberBytes).toReversed();
}

/** Parses a report. Throws an ordinary error if the bytes are not a supported report. */
export function readSnpReport(bytes: Uint8Array): SnpReport {
  if (bytes.length !== snpReportBytes) throw new RangeError('an SEV-SNP report must have 1184 bytes');
  const at = (start: number, length: number): Uint8Array => bytes.subarray(start, start + length);
  const u32 = (start: number): number => new Bytes(at(start, 4)).u32();
  const version = u32(0);
  const vector = (start: number): bigint => (version < 5 ? 0n : Buffer.from(at(start, 8)).readBigUInt64LE());
  const keyNumber = (u32(0x48) >> 2) & 7;
  if (version < 2 || version > 5 || u32(0x34) !== 1 || keyNumber > 1)
    throw new TypeError('the SEV-SNP report has an unsupported version, signature algorithm or signing key');
  const r = readSignatureNumber(at(signedBytes, signatureField));
  const s = readSignatureNumber(at(signedBytes + signatureField, signatureField));
  return {
    version,
    guestPolicy: at(0x08, 8),
    vmpl: u32(0x30),
    platformInfo: at(0x40, 8),
    signingKey: keyNumber === 0 ? 'vcek' : 'vlek',
    reportData: at(0x50, 64),
    measurement: at(0x90, 48),
    hostData: at(0xc0, 32),
    reportedTcb: at(0x180, 8),
    chipId: at(0x1a0, 64),
    committedTcb: at(0x1e0, 8),
    launchTcb: at(0x1f0, 8),
    mitigations: { launch: vector(0x1f8), current: vector(0x200) },
    signed: at(0, signedBytes),
    // If r or s is too large, the signature is invalid. Zeros take its place, so that verification fails.
    signature: r === null || s === null ? new Uint8Array(2 * numberBytes) : new Uint8Array([...r, ...s]),
  };
}
