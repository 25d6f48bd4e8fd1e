// Generates dropout masks as a pure function of (seed, step, site), using 8 bits of an AES-256-CTR keystream per element. The same call
// gives the same mask on every executor and after every restart.

import { createCipheriv, createHash } from 'node:crypto';

type DropoutSource = { readonly seed: number; readonly step: number };

/**
 * Returns the dropout rate as a byte threshold, rounded to the nearest 1/256. An element is dropped if its random byte is below it.
 * @throws RangeError if the rate is not in [0, 1).
 */
export function dropoutThreshold(rate: number): number {
  const threshold = Math.round(rate * 256);
  if (!(rate >= 0 && threshold < 256)) throw new RangeError(`dropout rate must lie in [0, 1), got ${rate}`);
  return threshold;
}

/** Returns the factor applied to kept elements: the inverse of the keep probability. */
export function dropoutScale(threshold: number): number {
  return 256 / (256 - threshold);
}

/** The zeros that are encrypted to get the keystream. The buffer is reused because allocating it takes longer than everything else. */
let zeros = Buffer.alloc(0);

/**
 * Returns `count` random bytes, one for each element of the site's mask.
 * @param from The index of the first element. It must be a multiple of 16, the AES block size.
 */
export function dropoutDraws(count: number, source: DropoutSource, site: string, from = 0): Uint8Array {
  const key = createHash('sha256').update(`cloister dropout ${source.seed} ${source.step} ${site}`).digest();
  if (zeros.length < count) zeros = Buffer.alloc(count);
  const counter = Buffer.alloc(16);
  counter.writeUInt32BE(from / 16, 12);
  return createCipheriv('aes-256-ctr', key, counter).update(zeros.subarray(0, count));
}

/**
 * Returns the dropout mask for a site: 0 for a dropped element and the scale for a kept one.
 * @throws RangeError if the rate is not in [0, 1).
 */
export function dropoutMask(count: number, rate: number, source: DropoutSource, site: string): Float32Array {
  const threshold = dropoutThreshold(rate);
  const values = new Float32Array(256).fill(dropoutScale(threshold), threshold);
  const draws = dropoutDraws(count, source, site);
  const mask = new Float32Array(count);
  // `Float32Array.from` with a function takes a hundred times as long.
  for (let index = 0; index < count; index++) mask[index] = values[draws[index] ?? 0] ?? 0;
  return mask;
}
