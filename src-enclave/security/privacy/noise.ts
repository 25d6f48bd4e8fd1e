// The secret randomness of DP-SGD: the sampling of people and the Gaussian noise. It is generated from the run's secret key with AES-256 in
// counter mode. A run that resumes after a crash therefore draws the same values, so a second response to the same request reveals nothing
// more than the first.

import { expectBytes } from '../../common/base/expect.ts';
import { createCipheriv, createHmac, randomBytes } from 'node:crypto';

/**
 * Returns 32 bytes from the system's secure generator. Anyone who has them can subtract the noise, so they are deleted when the run ends.
 */
export function newNoiseKey(): Uint8Array {
  return randomBytes(32);
}

type Draws = { readonly uniform: () => number; readonly normal: () => number };

const wordsPerBlock = 4096;

/** Returns an independent random stream for each label. Never use the same label for two different queries. */
export function secretDraws(key: Uint8Array, label: string): Draws {
  expectBytes(key, 32, 'key');
  const cipher = createCipheriv('aes-256-ctr', createHmac('sha256', key).update(label).digest(), new Uint8Array(16));
  const zeros = new Uint8Array(4 * wordsPerBlock);
  let words = new Uint32Array();
  let next = 0;
  /** Returns an odd multiple of 2⁻⁵³, strictly between 0 and 1. */
  const uniform = (): number => {
    if (next === words.length) {
      const bytes = cipher.update(zeros);
      words = new Uint32Array(bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length));
      next = 0;
    }
    const [high, low] = [words[next] ?? 0, words[next + 1] ?? 0];
    next += 2;
    return ((high >>> 6) * 2 ** 26 + (low >>> 6) + 0.5) * 2 ** -52;
  };
  let other: number | null = null;
  /** Returns a standard normal value by the Box–Muller transform, using both values of each pair. */
  const normal = (): number => {
    if (other !== null) {
      const drawn = other;
      other = null;
      return drawn;
    }
    const radius = Math.sqrt(-2 * Math.log(uniform()));
    const angle = 2 * Math.PI * uniform();
    other = radius * Math.sin(angle);
    return radius * Math.cos(angle);
  };
  return { uniform, normal };
}

/**
 * Adds Gaussian noise with the given standard deviation to a sum, and divides by the expected number of people, in place. The noise is
 * added in float64 and the result rounded to float32. Each output can then have come from many noise values, so its low-order bits do not
 * leak the sum (Mironov, "On significance of the least significant bits for differential privacy", CCS 2012).
 */
export function addNoise(
  sum: Float32Array,
  { deviation, people }: { readonly deviation: number; readonly people: number },
  normal: (index: number) => number,
): void {
  for (let i = 0; i < sum.length; i++) sum[i] = ((sum[i] ?? 0) + deviation * normal(i)) / people;
}
