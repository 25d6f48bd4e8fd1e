// Shamir's secret sharing ("How to share a secret", 1979): any `threshold` shares recover the secret, and fewer reveal nothing about it.
// The secret is padded (PKCS #7) and split into field elements, each the constant term of a polynomial. A share has Flower's layout: its
// number as a little-endian u32, then the polynomials' values at that number.

import { expectPositiveInteger } from '../../common/base/expect.ts';
import {
  add,
  elementBytes,
  elementOf,
  invertAll,
  multiply,
  one,
  readElement,
  writeElement,
  zero,
  type Element,
} from './binary-field.ts';

const numberBytes = 4;

export type Sharing = {
  readonly threshold: number;
  readonly shares: number;
  /** Returns the given number of secret random bytes. */
  readonly draw: (bytes: number) => Uint8Array;
};

/** Splits a secret into shares, numbered from 1. */
export function shareSecret(secret: Uint8Array, { threshold, shares, draw }: Sharing): Uint8Array[] {
  if (expectPositiveInteger(threshold, 'threshold') > expectPositiveInteger(shares, 'shares'))
    throw new RangeError('threshold is larger than the number of shares');
  const padded = withPadding(secret);
  const result = Array.from({ length: shares }, (_, index) => {
    const share = new Uint8Array(numberBytes + padded.length);
    new DataView(share.buffer).setUint32(0, index + 1, true);
    return share;
  });
  for (let offset = 0; offset < padded.length; offset += elementBytes) {
    // The coefficients are ordered from the highest power down.
    const coefficients = Array.from({ length: threshold - 1 }, () => readElement(draw(elementBytes), 0));
    coefficients.push(readElement(padded, offset));
    for (const [index, share] of result.entries()) {
      const x = elementOf(index + 1);
      const value = coefficients.reduce<Element>((sum, coefficient) => add(multiply(x, sum), coefficient), zero);
      writeElement(value, share, numberBytes + offset);
    }
  }
  return result;
}

/** Recovers a secret from `threshold` distinct shares. @throws RangeError if the shares are malformed or the result has invalid padding. */
export function combineShares(shares: readonly Uint8Array[]): Uint8Array {
  const length = shares[0]?.length ?? 0;
  const isWhole = length > numberBytes && (length - numberBytes) % elementBytes === 0;
  if (!isWhole || shares.some((share) => share.length !== length)) throw notOfOneSecret();
  const weights = weightsAtZero(
    shares.map((share) => new DataView(share.buffer, share.byteOffset, numberBytes).getUint32(0, true)),
  );
  const padded = new Uint8Array(length - numberBytes);
  for (let offset = 0; offset < padded.length; offset += elementBytes) {
    const value = shares.reduce<Element>(
      (sum, share, index) => add(sum, multiply(weights[index] ?? zero, readElement(share, numberBytes + offset))),
      zero,
    );
    writeElement(value, padded, offset);
  }
  return withoutPadding(padded);
}

/** Returns the Lagrange coefficients for interpolating the polynomial at zero. */
function weightsAtZero(numbers: readonly number[]): readonly Element[] {
  if (new Set(numbers).size !== numbers.length || numbers.includes(0)) throw notOfOneSecret();
  const terms = numbers.map((own) => {
    let [above, below] = [one, one];
    for (const other of numbers) {
      if (other === own) continue;
      above = multiply(elementOf(other), above);
      below = multiply(elementOf((other ^ own) >>> 0), below);
    }
    return { above, below };
  });
  const inverses = invertAll(terms.map(({ below }) => below));
  return terms.map(({ above }, index) => multiply(above, inverses[index] ?? zero));
}

function withPadding(secret: Uint8Array): Uint8Array {
  const missing = elementBytes - (secret.length % elementBytes);
  const padded = new Uint8Array(secret.length + missing).fill(missing);
  padded.set(secret);
  return padded;
}

function withoutPadding(padded: Uint8Array): Uint8Array {
  const missing = padded.at(-1) ?? 0;
  const isPadded =
    missing >= 1 && missing <= elementBytes && padded.subarray(-missing).every((byte) => byte === missing);
  if (!isPadded) throw notOfOneSecret();
  return padded.slice(0, -missing);
}

const notOfOneSecret = (): RangeError =>
  new RangeError('there are too few shares, or they do not belong to the same secret');
