// Encrypts and authenticates one message with AES-256-GCM. The caller must never use a nonce twice with one key.

import { createCipheriv, createDecipheriv } from 'node:crypto';

export const tagBytes = 16;

/** Returns the nonce of the message with this number, as a big-endian integer. */
export function numberedNonce(number: number): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntBE(number, 6, 6);
  return nonce;
}

/** Returns the ciphertext followed by its tag. */
export function seal(key: Uint8Array, nonce: Uint8Array, plain: Uint8Array, associated?: Uint8Array): Buffer {
  const cipher = createCipheriv('aes-256-gcm', key, nonce);
  if (associated !== undefined) cipher.setAAD(associated);
  return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

/** Returns null unless the bytes were sealed with this key, nonce and associated data. The result is the only copy of the plaintext. */
export function unseal(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array, associated?: Uint8Array): Buffer | null {
  try {
    const decipher = createDecipheriv('aes-256-gcm', key, nonce, { authTagLength: tagBytes });
    if (associated !== undefined) decipher.setAAD(associated);
    const plain = decipher.setAuthTag(sealed.subarray(-tagBytes)).update(sealed.subarray(0, -tagBytes));
    decipher.final();
    return plain;
  } catch {
    return null;
  }
}
