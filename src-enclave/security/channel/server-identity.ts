// The identity of a server that is not attested. In place of evidence, it signs the handshake's report data with a key that the terms name.
// That shows who operates the server, and nothing about its hardware or software.

import { createPublicKey, hkdfSync, type KeyObject } from 'node:crypto';
import { devicePublicBytes, ed25519PrivateKey, makeDeviceEvidence, verifyDeviceEvidence } from './device-evidence.ts';
import { ChannelError } from './errors.ts';

/** The key is derived from the study's secret, which the office gives to the operator and to no hospital. */
const signerOf = (studySecret: Uint8Array): KeyObject =>
  ed25519PrivateKey(new Uint8Array(hkdfSync('sha256', studySecret, new Uint8Array(), 'cloister/1 server key', 32)));

/** Returns the server's public key, as 64 hexadecimal digits. */
export const serverKeyOf = (studySecret: Uint8Array): string =>
  Buffer.from(devicePublicBytes(createPublicKey(signerOf(studySecret)))).toString('hex');

/** Returns the function with which the server signs each handshake. */
export function serverSigner(studySecret: Uint8Array): (reportData: Uint8Array) => Promise<Uint8Array> {
  const signer = signerOf(studySecret);
  return async (reportData) => await Promise.resolve(makeDeviceEvidence(signer, createPublicKey(signer), reportData));
}

export function isSignedByServer(serverKey: string, message: Uint8Array, reportData: Uint8Array): boolean {
  try {
    return verifyDeviceEvidence(message, reportData) === serverKey;
  } catch (error) {
    if (error instanceof ChannelError) return false;
    throw error;
  }
}
