// Implements hybrid post-quantum key agreement with X25519 (RFC 7748) and ML-KEM-768 (FIPS 203). An attacker has to break both, so traffic
// that is recorded today stays protected against a future quantum computer.

import { createPublicKey, diffieHellman, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { ml_kem768 as mlKem } from '@noble/post-quantum/ml-kem.js';
import { ChannelError, expectPeer } from './errors.ts';

const secretBytes = 32;
const x25519Bytes = 32;
/** The DER prefix that precedes the 32 key bytes in an X25519 SubjectPublicKeyInfo (RFC 8410). */
const x25519Prefix = Buffer.from('302a300506032b656e032100', 'hex');
/** The ML-KEM-768 sizes, from FIPS 203, table 3. */
const encapsulationKeyBytes = 1184;
const ciphertextBytes = 1088;

/** The size of each side's key share: its X25519 key, and the client's ML-KEM key or the server's ML-KEM ciphertext. */
export const shareBytes = { client: x25519Bytes + encapsulationKeyBytes, server: x25519Bytes + ciphertextBytes };

type ClientShare = {
  readonly bytes: Uint8Array;
  /**
   * Derives the shared secret from the server's key share.
   * @throws ChannelError key-exchange-invalid.
   */
  readonly agree: (server: Uint8Array) => Uint8Array;
};

export function clientShare(): ClientShare {
  const own = createX25519();
  const { publicKey, secretKey } = mlKem.keygen();
  return {
    bytes: Buffer.concat([own.bytes, publicKey]),
    agree: (server) =>
      Buffer.concat([
        mlKem.decapsulate(server.subarray(x25519Bytes), secretKey),
        sharedX25519(own.privateKey, server.subarray(0, x25519Bytes)),
      ]),
  };
}

/**
 * Returns the server's key share and the shared secret for a client's key share.
 * @throws ChannelError key-exchange-invalid.
 */
export function answerShare(client: Uint8Array): { readonly bytes: Uint8Array; readonly secret: Uint8Array } {
  const own = createX25519();
  const classic = sharedX25519(own.privateKey, client.subarray(0, x25519Bytes));
  const { cipherText, sharedSecret } = encapsulated(client.subarray(x25519Bytes));
  return { bytes: Buffer.concat([own.bytes, cipherText]), secret: Buffer.concat([sharedSecret, classic]) };
}

/** Runs ML-KEM encapsulation. A key with out-of-range coefficients is rejected (FIPS 203, section 7.2). */
function encapsulated(key: Uint8Array) {
  try {
    return mlKem.encapsulate(key);
  } catch (error) {
    throw new ChannelError('key-exchange-invalid', { cause: error });
  }
}

function createX25519() {
  const { privateKey, publicKey } = generateKeyPairSync('x25519');
  const spki = publicKey.export({ format: 'der', type: 'spki' });
  return { privateKey, bytes: new Uint8Array(spki.subarray(x25519Prefix.length)) };
}

/**
 * Computes the X25519 shared secret (RFC 7748, section 6.1). An all-zero result, which a malicious small-order key produces, is rejected.
 */
function sharedX25519(privateKey: KeyObject, peer: Uint8Array): Uint8Array {
  let secret: Buffer;
  try {
    const publicKey = createPublicKey({ key: Buffer.concat([x25519Prefix, peer]), format: 'der', type: 'spki' });
    secret = diffieHellman({ privateKey, publicKey });
  } catch (error) {
    throw new ChannelError('key-exchange-invalid', { cause: error });
  }
  expectPeer(secret.length === secretBytes && secret.some((byte) => byte !== 0), 'key-exchange-invalid');
  return secret;
}
