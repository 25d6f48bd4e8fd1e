// Generates and applies the masks of secure aggregation. A mask is the AES-256-CTR keystream of its seed, read as 32-bit integers. Addition
// is modulo 2^32, so every value of a masked integer is equally likely.

import { createCipheriv } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';

/** A mask's seed, and whether it is added or subtracted. A seed must never mask two different inputs. */
export type Mask = { readonly seed: Uint8Array; readonly sign: 1 | -1 };

/** A hospital's unmasked input to a sum, and the masks that must be applied before it is sent. */
export type UnmaskedInput = { readonly words: Uint32Array; readonly masks: readonly Mask[] };

/** Returns a masked copy of the input. It yields to the event loop after each mask, because a large one takes about a second. */
export async function maskedCopy({ words, masks }: UnmaskedInput): Promise<Uint32Array> {
  const hidden = words.slice();
  for (const mask of masks) {
    applyMask(hidden, mask);
    await setImmediate();
  }
  return hidden;
}

const chunk = new Uint8Array(1 << 18);

/** Adds the mask to `words` or subtracts it, in place. */
export function applyMask(words: Uint32Array, { seed, sign }: Mask): void {
  const cipher = createCipheriv('aes-256-ctr', seed, new Uint8Array(16));
  for (let start = 0; start < words.length; start += chunk.length / 4) {
    const part = words.subarray(start, start + chunk.length / 4);
    const bytes = cipher.update(chunk.subarray(0, part.byteLength));
    addTo(part, wordsOf(bytes), sign);
  }
}

/** Reads bytes as 32-bit words in native byte order. Every platform that the engine runs on is little-endian. */
function wordsOf(bytes: Buffer): Uint32Array {
  if (bytes.byteOffset % 4 === 0) return new Uint32Array(bytes.buffer, bytes.byteOffset, bytes.length / 4);
  return new Uint32Array(new Uint8Array(bytes).buffer);
}

export function addTo(words: Uint32Array, other: Uint32Array, sign: 1 | -1 = 1): void {
  if (sign === 1)
    for (let index = 0; index < words.length; index++) words[index] = (words[index] ?? 0) + (other[index] ?? 0);
  else for (let index = 0; index < words.length; index++) words[index] = (words[index] ?? 0) - (other[index] ?? 0);
}
