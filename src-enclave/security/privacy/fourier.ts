// An in-place fast Fourier transform of complex numbers. The length must be a power of two.

export type Complex = { readonly real: Float64Array; readonly imaginary: Float64Array };

function swapBits({ real, imaginary }: Complex): void {
  const { length } = real;
  for (let i = 1, j = 0; i < length; i++) {
    let bit = length >> 1;
    for (; (j & bit) !== 0; bit >>= 1) j ^= bit;
    j ^= bit;
    if (i >= j) continue;
    const a = real[i] ?? 0;
    const b = imaginary[i] ?? 0;
    real[i] = real[j] ?? 0;
    imaginary[i] = imaginary[j] ?? 0;
    real[j] = a;
    imaginary[j] = b;
  }
}

/** Returns the transform for one length. It precomputes the twiddle factors, so reuse it for several inputs. */
export function fourierOf(length: number): (values: Complex) => void {
  if (length === 0 || (length & (length - 1)) !== 0)
    throw new RangeError(`the length must be a power of two, got ${length}`);
  const [cosines, sines] = [new Float64Array(length / 2), new Float64Array(length / 2)];
  for (let i = 0; i < length / 2; i++) {
    cosines[i] = Math.cos((2 * Math.PI * i) / length);
    sines[i] = -Math.sin((2 * Math.PI * i) / length);
  }
  return (values) => {
    swapBits(values);
    const { real, imaginary } = values;
    for (let half = 1; half < length; half *= 2) {
      const stride = length / (2 * half);
      for (let start = 0; start < length; start += 2 * half) {
        for (let k = 0; k < half; k++) {
          const cosine = cosines[k * stride] ?? 0;
          const sine = sines[k * stride] ?? 0;
          const low = start + k;
          const high = low + half;
          const a = real[high] ?? 0;
          const b = imaginary[high] ?? 0;
          const turnedReal = a * cosine - b * sine;
          const turnedImaginary = a * sine + b * cosine;
          const c = real[low] ?? 0;
          const d = imaginary[low] ?? 0;
          real[high] = c - turnedReal;
          imaginary[high] = d - turnedImaginary;
          real[low] = c + turnedReal;
          imaginary[low] = d + turnedImaginary;
        }
      }
    }
  };
}
