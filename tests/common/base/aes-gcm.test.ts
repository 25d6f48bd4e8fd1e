import { expect, it } from 'vitest';
import { numberedNonce, seal, unseal } from '../../../src-enclave/common/base/aes-gcm.ts';

const [key, plain] = [Buffer.alloc(32), Buffer.alloc(16)];

it('gives test case 14 of the GCM specification', () => {
  const sealed = seal(key, numberedNonce(0), plain);
  expect(sealed.toString('hex')).toBe('cea7403d4d606b6e074ec5d3baf39d18d0d1c8a799996bf0265b98b5d48ab919');
  expect(unseal(key, numberedNonce(0), sealed)).toEqual(plain);
});

it('numbers nonces as stored pads and records do', () => {
  expect(numberedNonce(0x01_02_03_04).toString('hex')).toBe('000000000000000001020304');
});

it('refuses another nonce, other associated data and a shortened tag', () => {
  const [nonce, associated] = [numberedNonce(1), Buffer.from('header')];
  const sealed = seal(key, nonce, new Uint8Array(), associated);
  expect(unseal(key, nonce, sealed, associated)).toHaveLength(0);
  expect(unseal(key, numberedNonce(2), sealed, associated)).toBeNull();
  expect(unseal(key, nonce, sealed)).toBeNull();
  expect(unseal(key, nonce, sealed.subarray(0, 12), associated)).toBeNull();
});
