// Derives the session keys from the shared secret and the handshake transcript, with SHA-384 and HKDF (RFC 5869). The transcript hash binds
// both hellos. The session keys also bind both sides' evidence, so two sides that disagree about each other's identity share no key.

import { createHash, createHmac, hkdfSync } from 'node:crypto';

export type Role = 'client' | 'server';
export const otherRole = (role: Role): Role => (role === 'client' ? 'server' : 'client');

/** The number of the cipher suite, X25519 with ML-KEM-768. It is part of every label, so that no other suite could share a key. */
export const suite = 2;
const label = `cloister/${suite}`;
const hashBytes = 48;
const keyBytes = 32;
function hashOf(...parts: readonly (Uint8Array | string)[]): Buffer {
  const hash = createHash('sha384');
  for (const part of parts) {
    const bytes = typeof part === 'string' ? Buffer.from(part) : part;
    const length = Buffer.alloc(4);
    length.writeUInt32BE(bytes.length);
    // Each part is prefixed with its length, so that different lists of parts never produce the same input.
    hash.update(length).update(bytes);
  }
  return hash.digest();
}

/** Returns the 48-byte hash of both hellos, exactly as they were sent. */
export function transcriptHash(clientHello: Uint8Array, serverHello: Uint8Array): Uint8Array {
  return hashOf(label, clientHello, serverHello);
}

/** Returns the 64 bytes to which evidence must be bound. This size fits the report data field of SGX, TDX and SEV-SNP. */
export function reportData(role: Role, transcript: Uint8Array, ownEphemeral: Uint8Array): Uint8Array {
  const length = Buffer.from([role.length]);
  return createHash('sha512')
    .update(`${label} report`)
    .update(length)
    .update(role)
    .update(transcript)
    .update(ownEphemeral)
    .digest();
}

function expand(key: Uint8Array, salt: Uint8Array, info: string, length: number): Uint8Array {
  return new Uint8Array(hkdfSync('sha384', key, salt, `${label} ${info}`, length));
}

/** Derives the key that protects one side's evidence from passive eavesdroppers. */
export function handshakeKey(secret: Uint8Array, transcript: Uint8Array, role: Role): Uint8Array {
  return expand(secret, transcript, `handshake ${role}`, keyBytes);
}

export type SessionSecrets = {
  /** The hash of the transcript and both sides' evidence, which the finished messages authenticate. */
  readonly bound: Uint8Array;
  readonly finished: Readonly<Record<Role, Uint8Array>>;
  /** The base keys for records, by sender. */
  readonly records: Readonly<Record<Role, Uint8Array>>;
  /** A secret from which values for use outside this channel are derived. */
  readonly exporter: Uint8Array;
};

/** @param enrolmentSecret The invitation's secret, if there is one. Only a side that knows it derives the same keys. */
export function sessionSecrets(
  secret: Uint8Array,
  transcript: Uint8Array,
  evidence: Readonly<Record<Role, Uint8Array>>,
  enrolmentSecret: Uint8Array | null,
): SessionSecrets {
  const bound = hashOf(transcript, hashOf(evidence.client), hashOf(evidence.server));
  const material = enrolmentSecret === null ? secret : Buffer.concat([secret, enrolmentSecret]);
  const both = (info: string, length: number) => ({
    client: expand(material, bound, `${info} client`, length),
    server: expand(material, bound, `${info} server`, length),
  });
  return {
    bound,
    finished: both('finished', hashBytes),
    records: both('records', keyBytes),
    exporter: expand(material, bound, 'exporter', keyBytes),
  };
}

/** Returns the report data for re-attestation. The exporter binds it to this session, and the nonce makes it fresh. */
export function freshReportData(exporter: Uint8Array, nonce: Uint8Array): Uint8Array {
  return createHash('sha512').update(`${label} report again`).update(exporter).update(nonce).digest();
}

export function finishedMac({ finished, bound }: SessionSecrets, role: Role): Uint8Array {
  return createHmac('sha384', finished[role]).update(bound).digest();
}

/** Derives the key for a single record. Only HKDF's expand step is needed, because the input is already a key (RFC 5869, section 2.3). */
export function recordKey(base: Uint8Array, epoch: number, sequence: bigint): Uint8Array {
  const info = Buffer.alloc(13);
  info.writeUInt32BE(epoch, 0);
  info.writeBigUInt64BE(sequence, 4);
  info[12] = 1;
  return createHmac('sha384', base).update('record').update(info).digest().subarray(0, keyBytes);
}
