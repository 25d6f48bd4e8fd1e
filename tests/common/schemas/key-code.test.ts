import { expect, it } from 'vitest';
import { confirmationCode } from '../../../src-enclave/common/schemas/study/key-code.ts';

/** The public key of the first test in RFC 8032, section 7.1. */
const key = 'd75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a';

// The expected codes were computed with Python's hashlib.
it('derives the same code in every release, with leading zeros', () => {
  expect(confirmationCode(key)).toBe('77326 39416 98011 64061 59050 93647 20705 36866');
  expect(confirmationCode(key.toUpperCase())).toBe(confirmationCode(key));
  expect(confirmationCode('03'.repeat(32))).toBe('97491 35499 29476 87319 00534 82000 58902 08111');
});

it('depends on every bit of the key', () => {
  const flipped = Array.from({ length: 256 }, (_, bit) => BigInt(`0x${key}`) ^ (1n << BigInt(bit)));
  const keys = [key, ...flipped.map((value) => value.toString(16).padStart(64, '0'))];
  expect(new Set(keys.map(confirmationCode)).size).toBe(257);
});

it.each(['', key.slice(2), `${key}00`, 'g'.repeat(64)])('refuses the malformed key "%s"', (malformed) => {
  expect(() => confirmationCode(malformed)).toThrow(RangeError);
});
