// Dropout masks as a pure function of (seed, step, site): the AES-256 counter keystream, 8 bits an element. The same call
// gives the same mask on every executor and after every restart.

import { createCipheriv, createHash } from 'node:crypto';

type DropoutSource = { readonly seed: number; readonly step: number };

/** A number below this drops its element: its share of the 256 is the rate, to the nearest 1/256. @throws RangeError when the rate is not in [0, 1). */
export function dropoutThreshold(rate: number): number {
  const threshold = Math.round(rate * 256);
  if (!(rate >= 0 && threshold < 256)) throw new RangeError(`dropout rate must lie in [0, 1), got ${rate}`);
  return threshold;
}

/** What a kept element is multiplied by: the inverse of the probability of being kept. */
export function dropoutScale(threshold: number): number {
  return 256 / (256 - threshold);
}

/** What is encrypted into a keystream: kept, since making it anew takes longer than the rest. */
let zeros = Buffer.alloc(0);

/** `count` random bytes, one an element of the site's mask. @param from The first element, a multiple of AES's 16 bytes. */
export function dropoutDraws(count: number, source: DropoutSource, site: string, from = 0): Uint8Array {
  const key = createHash('sha256').update(`cloister dropout ${source.seed} ${source.step} ${site}`).digest();
  if (zeros.length < count) zeros = Buffer.alloc(count);
  const counter = Buffer.alloc(16);
  counter.writeUInt32BE(from / 16, 12);
  return createCipheriv('aes-256-ctr', key, counter).update(zeros.subarray(0, count));
}

/** The mask of a site: 0 for a dropped element, else the scale. @throws RangeError when the rate is not in [0, 1). */
export function dropoutMask(count: number, rate: number, source: DropoutSource, site: string): Float32Array {
  const threshold = dropoutThreshold(rate);
  const values = new Float32Array(256).fill(dropoutScale(threshold), threshold);
  const draws = dropoutDraws(count, source, site);
  const mask = new Float32Array(count);
  // `Float32Array.from` with a function takes a hundred times as long.
  for (let index = 0; index < count; index++) mask[index] = values[draws[index] ?? 0] ?? 0;
  return mask;
}
