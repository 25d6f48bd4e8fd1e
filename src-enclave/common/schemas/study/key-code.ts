// Derives the codes that people compare by reading them aloud: that of a study office's key, and that of the members' keys. The digits are
// encoded as in Signal's safety numbers (libsignal, `DisplayableFingerprint`): every 5 bytes of a SHA-512 digest give 5 decimal digits.
// The office and a hospital may run different releases, so the derivation must never change.

import { sha512 } from '@noble/hashes/sha2.js';
import { concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';

/** Forty digits hold 132 bits. Signal shows thirty for each key and iterates the hash to make up for it, which is not needed here. */
const groups = 8;
/** An impostor chooses keys for both lists that are compared, so it needs only a collision. Sixty digits make that cost 2¹⁰⁰ attempts. */
const membersGroups = 12;
const groupBytes = 5;

/**
 * Returns the confirmation code as eight groups of five digits, separated by spaces.
 * @param officeKey The public key, as 64 hexadecimal digits.
 */
export function confirmationCode(officeKey: string): string {
  if (!/^[\da-f]{64}$/i.test(officeKey)) throw new RangeError('officeKey must be 64 hexadecimal digits');
  return digitsOf(concatBytes(utf8ToBytes('cloister office key code 1'), hexToBytes(officeKey)), groups);
}

/**
 * Returns the code that the hospitals of a study compare with each other.
 * @param keys Each member's name with its public keys, in any order.
 */
export function membersCode(termsHash: string, keys: readonly string[]): string {
  return digitsOf(utf8ToBytes(JSON.stringify(['cloister members code 1', termsHash, keys.toSorted()])), membersGroups);
}

/** Returns the fingerprint of a hospital's identity. @param identity The public key, in base64. */
export function identityCode(identity: string): string {
  return digitsOf(utf8ToBytes(`cloister identity code 1 ${identity}`), groups);
}

function digitsOf(content: Uint8Array, length: number): string {
  const digest = sha512(content);
  return Array.from({ length }, (_, group) => {
    const bytes = digest.subarray(group * groupBytes, (group + 1) * groupBytes);
    return String(bytes.reduce((value, byte) => value * 256 + byte, 0) % 100_000).padStart(5, '0');
  }).join(' ');
}
