// ML-KEM-768 against another implementation, and against the accumulated answers that implementers share.

import { createHash, decapsulate, encapsulate, generateKeyPairSync, createPublicKey } from 'node:crypto';
import { ml_kem768 as mlKem } from '@noble/post-quantum/ml-kem.js';
import { expect, it } from 'vitest';

/** DER of an ML-KEM-768 SubjectPublicKeyInfo before its 1184 bytes (RFC 9935). */
const prefix = Buffer.from('308204b2300b0609608648016503040402038204a100', 'hex');

it('agrees with OpenSSL in both directions', () => {
  const theirs = generateKeyPairSync('ml-kem-768');
  const key = theirs.publicKey.export({ format: 'der', type: 'spki' }).subarray(prefix.length);
  const { cipherText, sharedSecret } = mlKem.encapsulate(new Uint8Array(key));
  expect(decapsulate(theirs.privateKey, cipherText)).toEqual(Buffer.from(sharedSecret));

  const own = mlKem.keygen();
  const sent = encapsulate(
    createPublicKey({ key: Buffer.concat([prefix, own.publicKey]), format: 'der', type: 'spki' }),
  );
  expect(Buffer.from(mlKem.decapsulate(new Uint8Array(sent.ciphertext), own.secretKey))).toEqual(sent.sharedKey);
});

it('matches the accumulated test vector of 100 keys (C2SP, CCTV, ML-KEM)', () => {
  // The random input is one long output of SHAKE128 of nothing.
  const random = createHash('shake128', { outputLength: 100 * (64 + 32 + 1088) }).digest();
  const all = createHash('shake128', { outputLength: 32 });
  let at = 0;
  const next = (length: number): Uint8Array => new Uint8Array(random.subarray(at, (at += length)));
  for (let count = 0; count < 100; count++) {
    const { publicKey, secretKey } = mlKem.keygen(next(64));
    const { cipherText, sharedSecret } = mlKem.encapsulate(publicKey, next(32));
    all.update(publicKey).update(cipherText).update(sharedSecret);
    expect(Buffer.from(mlKem.decapsulate(cipherText, secretKey))).toEqual(Buffer.from(sharedSecret));
    all.update(mlKem.decapsulate(next(1088), secretKey));
  }
  expect(all.digest('hex')).toBe('1114b1b6699ed191734fa339376afa7e285c9e6acf6ff0177d346696ce564415');
});
