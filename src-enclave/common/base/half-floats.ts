// Converts between 16-bit floats and float32 on their bit patterns, so that widening matches hardware for every value, including NaN and
// subnormals. Float32 buffers are accessed as 32-bit integers, because storing NaN as a number might change its payload.

/** The float32 bit pattern of each of the 65,536 half-precision values. */
const FLOAT32_BITS_OF_FLOAT16: Uint32Array = makeFloat16Table();

/** The same lookup table viewed as floats, for arithmetic with the scales of quantised blocks. */
export const FLOAT32_OF_FLOAT16: Float32Array = new Float32Array(FLOAT32_BITS_OF_FLOAT16.buffer);

/** Reads the little-endian half-precision number at a byte position. */
export function halfAt(bytes: Uint8Array, position: number): number {
  return FLOAT32_OF_FLOAT16[(bytes[position] ?? 0) | ((bytes[position + 1] ?? 0) << 8)] ?? 0;
}

export function widenFloat16(source: Uint16Array, target: Uint32Array): void {
  for (let i = 0; i < source.length; i += 1) target[i] = FLOAT32_BITS_OF_FLOAT16[source[i] ?? 0] ?? 0;
}

export function widenBfloat16(source: Uint16Array, target: Uint32Array): void {
  // In unshared memory, two native copies are faster than a loop. The second moves each value into the upper half of its word.
  target.set(source);
  new Uint16Array(target.buffer, target.byteOffset, 2 * source.length).copyWithin(1, 0).fill(0, 0, 1);
}

/**
 * Converts float32 bit patterns to half precision, rounding to nearest with ties to even. Values that are too large saturate at the largest
 * finite half instead of becoming infinity. NaN stays NaN.
 */
export function narrowFloat16(source: Uint32Array, target: Uint16Array): void {
  for (let i = 0; i < source.length; i += 1) target[i] = halfOfBits(source[i] ?? 0);
}

function halfOfBits(bits: number): number {
  const sign = (bits >>> 16) & 0x8000;
  const fraction = bits & 0x7fffff;
  const exponent = ((bits >>> 23) & 0xff) - 112;
  if (exponent === 143 && fraction !== 0) return sign | 0x7e00;
  if (exponent >= 31) return sign | 0x7bff;
  if (exponent < -10) return sign;
  // A subnormal half stores the leading bit explicitly in its fraction.
  const shift = exponent > 0 ? 13 : 14 - exponent;
  const digits = exponent > 0 ? fraction : fraction | 0x800000;
  const kept = (exponent > 0 ? exponent << 10 : 0) | (digits >>> shift);
  const rest = digits & ((1 << shift) - 1);
  const middle = 1 << (shift - 1);
  const isUp = rest > middle || (rest === middle && (kept & 1) === 1);
  return sign | Math.min(0x7bff, kept + (isUp ? 1 : 0));
}

function makeFloat16Table(): Uint32Array<ArrayBuffer> {
  const table = new Uint32Array(65_536);
  for (let half = 0; half < 65_536; half += 1) table[half] = bitsOfHalf(half);
  return table;
}

function bitsOfHalf(half: number): number {
  const sign = (half & 0x8000) << 16;
  const exponent = (half >> 10) & 0x1f;
  const fraction = half & 0x3ff;
  if (exponent === 0x1f) {
    const quietBit = fraction === 0 ? 0 : 0x400000;
    return (sign | 0x7f800000 | quietBit | (fraction << 13)) >>> 0;
  }
  if (exponent !== 0) return (sign | ((exponent + 112) << 23) | (fraction << 13)) >>> 0;
  if (fraction === 0) return sign >>> 0;
  // Normalise a subnormal value: shift until its leading bit becomes the implicit bit.
  const shift = Math.clz32(fraction) - 21;
  return (sign | ((113 - shift) << 23) | (((fraction << shift) & 0x3ff) << 13)) >>> 0;
}
