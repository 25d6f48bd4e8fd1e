// Arithmetic in GF(2^128) with the polynomial x^128 + x^7 + x^2 + x + 1, for secret sharing. An element is four 32-bit words, highest
// powers first. Nothing here runs in constant time, so use it only in processes that hold the secret anyway.

export type Element = readonly [number, number, number, number];

export const zero: Element = [0, 0, 0, 0];
export const one: Element = [0, 0, 0, 1];
export const elementBytes = 16;

/** x^128 reduced by the field's polynomial. */
const overflow = 0x87;

export function elementOf(integer: number): Element {
  return [0, 0, 0, integer >>> 0];
}

export function readElement(bytes: Uint8Array, offset: number): Element {
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, elementBytes);
  return [view.getUint32(0), view.getUint32(4), view.getUint32(8), view.getUint32(12)];
}

export function writeElement(element: Element, bytes: Uint8Array, offset: number): void {
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, elementBytes);
  for (const [index, word] of element.entries()) view.setUint32(4 * index, word);
}

export function add(left: Element, right: Element): Element {
  return [
    (left[0] ^ right[0]) >>> 0,
    (left[1] ^ right[1]) >>> 0,
    (left[2] ^ right[2]) >>> 0,
    (left[3] ^ right[3]) >>> 0,
  ];
}

/** Multiplies two elements. The time is proportional to the bit length of `factor`, so pass the smaller one first. */
export function multiply(factor: Element, other: Element): Element {
  let [a, b, c, d] = [0, 0, 0, 0];
  let hasBegun = false;
  for (const word of factor) {
    if (word === 0 && !hasBegun) continue;
    for (let bit = hasBegun ? 31 : 31 - Math.clz32(word); bit >= 0; bit--) {
      const carry = a >>> 31;
      a = (a << 1) | (b >>> 31);
      b = (b << 1) | (c >>> 31);
      c = (c << 1) | (d >>> 31);
      d = (d << 1) ^ (carry === 1 ? overflow : 0);
      if (((word >>> bit) & 1) === 0) continue;
      a ^= other[0];
      b ^= other[1];
      c ^= other[2];
      d ^= other[3];
    }
    hasBegun = true;
  }
  return [a >>> 0, b >>> 0, c >>> 0, d >>> 0];
}

/** Inverts all elements with a single inversion and three multiplications per element. @throws RangeError if any element is zero. */
export function invertAll(elements: readonly Element[]): readonly Element[] {
  const before: Element[] = [];
  let product = one;
  for (const element of elements) {
    before.push(product);
    product = multiply(element, product);
  }
  let rest = invert(product);
  const inverses: Element[] = [];
  for (let index = elements.length - 1; index >= 0; index--) {
    inverses.unshift(multiply(rest, before[index] ?? one));
    rest = multiply(rest, elements[index] ?? one);
  }
  return inverses;
}

/** Computes the inverse as x^(2^128 − 2), by Fermat's little theorem. @throws RangeError for zero. */
function invert(element: Element): Element {
  if (element.every((word) => word === 0)) throw new RangeError('zero has no inverse');
  let [result, square] = [one, element];
  for (let power = 1; power < 128; power++) {
    square = multiply(square, square);
    result = multiply(result, square);
  }
  return result;
}
