// Creates and verifies a hospital's evidence: a signature over the handshake's report data by its enrolled device key (Ed25519). It
// identifies the participant but says nothing about its hardware.

import { createPrivateKey, createPublicKey, sign, verify, type KeyObject } from 'node:crypto';
import { ChannelError } from './errors.ts';

const keyBytes = 32;
const signatureBytes = 64;
/** The DER prefix that precedes the 32 key bytes in an Ed25519 SubjectPublicKeyInfo (RFC 8410). */
const prefix = Buffer.from('302a300506032b6570032100', 'hex');
/** The DER prefix that precedes the 32 bytes of an Ed25519 private key (RFC 8410). */
const privatePrefix = Buffer.from('302e020100300506032b657004220420', 'hex');

export const ed25519PrivateKey = (seed: Uint8Array): KeyObject =>
  createPrivateKey({ key: Buffer.concat([privatePrefix, seed]), format: 'der', type: 'pkcs8' });

export function devicePublicBytes(key: KeyObject): Uint8Array {
  return new Uint8Array(key.export({ format: 'der', type: 'spki' }).subarray(prefix.length));
}

/** Imports an Ed25519 public key from its 32 raw bytes (RFC 8410). */
export function ed25519PublicKey(publicBytes: Uint8Array): KeyObject {
  return createPublicKey({ key: Buffer.concat([prefix, publicBytes]), format: 'der', type: 'spki' });
}

/** Returns 96 bytes: the public key followed by its signature over `reportData`. */
export function makeDeviceEvidence(privateKey: KeyObject, publicKey: KeyObject, reportData: Uint8Array): Uint8Array {
  return Buffer.concat([devicePublicBytes(publicKey), sign(null, reportData, privateKey)]);
}

/**
 * Verifies the signature and returns the signer's public key in hexadecimal. The caller must check that the key is enrolled.
 * @throws ChannelError message-malformed, evidence-forged.
 */
export function verifyDeviceEvidence(evidence: Uint8Array, reportData: Uint8Array): string {
  if (evidence.length !== keyBytes + signatureBytes) throw new ChannelError('message-malformed');
  const publicBytes = evidence.subarray(0, keyBytes);
  const key = ed25519PublicKey(publicBytes);
  if (!verify(null, reportData, key, evidence.subarray(keyBytes))) throw new ChannelError('evidence-forged');
  return Buffer.from(publicBytes).toString('hex');
}
