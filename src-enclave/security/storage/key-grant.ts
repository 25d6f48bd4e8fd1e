// Passes a key from one enclave process to another through a process that must not read it. Both sides create an ephemeral X25519 key pair
// (RFC 7748), and the sender encrypts with AES-256-GCM under a key that HKDF-SHA256 derives from the shared secret and both public keys.
// The receiver is not authenticated, because the forwarding process started both ends and could just as well start a receiver of its own.

import { createPublicKey, diffieHellman, generateKeyPairSync, hkdfSync, type KeyObject } from 'node:crypto';
import type { Failure } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { seal, unseal } from '../../common/base/aes-gcm.ts';
import { expectDefined } from '../../common/base/expect.ts';

/** The DER prefix that precedes the 32 key bytes in an X25519 SubjectPublicKeyInfo (RFC 8410). */
const keyPrefix = Buffer.from('302a300506032b656e032100', 'hex');
const publicBytes = 32;
/** A constant nonce is safe because each key encrypts only one message. */
const nonce = Buffer.alloc(12);

type GrantRequest = {
  /** The receiver's public key, to be given to the sender (32 bytes in base64). */
  readonly publicKey: string;
  /**
   * Decrypts what `sealGrant` encrypted for this request.
   * @throws Failure message-invalid.
   */
  open(sealed: string): Buffer;
};

export function openGrantRequest(): GrantRequest {
  const { privateKey, publicKey } = generateKeyPairSync('x25519');
  const own = rawKey(publicKey);
  return {
    publicKey: own.toString('base64'),
    open: (sealed) => {
      const bytes = Buffer.from(sealed, 'base64');
      try {
        const giver = bytes.subarray(0, publicBytes);
        const shared = diffieHellman({ privateKey, publicKey: keyOfRaw(giver) });
        return expectDefined(
          unseal(sealingKey(shared, giver, own), nonce, bytes.subarray(publicBytes)),
          'genuine grant',
        );
      } catch (error) {
        throw invalid(error);
      }
    },
  };
}

/**
 * Encrypts content for a receiver's public key and returns it in base64.
 * @throws Failure message-invalid if the public key is invalid.
 */
export function sealGrant(publicKey: string, content: Uint8Array): string {
  const receiver = Buffer.from(publicKey, 'base64');
  if (receiver.length !== publicBytes) throw invalid();
  const own = generateKeyPairSync('x25519');
  const giver = rawKey(own.publicKey);
  let shared: Buffer;
  try {
    shared = diffieHellman({ privateKey: own.privateKey, publicKey: keyOfRaw(receiver) });
  } catch (error) {
    throw invalid(error);
  }
  return Buffer.concat([giver, seal(sealingKey(shared, giver, receiver), nonce, content)]).toString('base64');
}

/** Answers a request with a JSON value. @throws Failure message-invalid. */
export const grantJson = (publicKey: string, value: unknown): string =>
  sealGrant(publicKey, Buffer.from(JSON.stringify(value)));

function sealingKey(shared: Uint8Array, giver: Uint8Array, receiver: Uint8Array): Buffer {
  const info = Buffer.concat([Buffer.from('cloister key grant v1', 'utf8'), giver, receiver]);
  return Buffer.from(hkdfSync('sha256', shared, Buffer.alloc(0), info, 32));
}

function rawKey(key: KeyObject): Buffer {
  return key.export({ format: 'der', type: 'spki' }).subarray(keyPrefix.length);
}

function keyOfRaw(raw: Uint8Array): KeyObject {
  return createPublicKey({ key: Buffer.concat([keyPrefix, raw]), format: 'der', type: 'spki' });
}

function invalid(cause?: unknown): Failure {
  return failureFor('message-invalid', 'keyNotPassed', {}, { cause });
}
