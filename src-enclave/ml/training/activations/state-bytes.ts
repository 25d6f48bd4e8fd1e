// Serialises hidden states for sending and storage, as float32, float16, or int8 with a scale for each row. Optional noise is added before
// encoding.

import { randomFillSync } from 'node:crypto';
import type { z } from 'zod';
import type { splitSchema } from '../../../common/schemas/recipe.ts';
import { bitsOf, bytesOf } from '../../model/weights/float-buffer.ts';
import { narrowFloat16, widenFloat16 } from '../../../common/base/half-floats.ts';

export type StateFormat = z.infer<typeof splitSchema>['format'];

export function bytesPerToken(format: StateFormat, width: number): number {
  return format === 'fp32' ? 4 * width : format === 'fp16' ? 2 * width : 4 + width;
}

/** @param states Shape [tokens, width]. */
export function encodeStates(states: Float32Array, width: number, format: StateFormat): Uint8Array {
  switch (format) {
    case 'fp32':
      return bytesOf(states.slice());
    case 'fp16': {
      const halves = new Uint16Array(states.length);
      narrowFloat16(bitsOf(states), halves);
      return bytesOf(halves);
    }
    case 'int8': {
      const tokens = states.length / width;
      const bytes = new Uint8Array(tokens * (4 + width));
      const view = new DataView(bytes.buffer);
      for (let token = 0; token < tokens; token++) {
        const row = states.subarray(token * width, (token + 1) * width);
        const scale = Math.fround(row.reduce((largest, value) => Math.max(largest, Math.abs(value)), 0) / 127);
        const at = token * (4 + width);
        view.setFloat32(at, scale, true);
        for (const [index, value] of row.entries())
          view.setInt8(at + 4 + index, scale === 0 ? 0 : Math.max(-127, Math.min(127, Math.round(value / scale))));
      }
      return bytes;
    }
  }
}

/** Returns states of shape [tokens, width]. @throws RangeError if the bytes are not a whole number of rows. */
export function decodeStates(bytes: Uint8Array, width: number, format: StateFormat): Float32Array {
  const tokens = bytes.length / bytesPerToken(format, width);
  if (!Number.isSafeInteger(tokens))
    throw new RangeError(`${bytes.length} bytes are not a whole number of rows of ${width} values`);
  const states = new Float32Array(tokens * width);
  if (format === 'int8') {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    for (let token = 0; token < tokens; token++) {
      const at = token * (4 + width);
      const scale = view.getFloat32(at, true);
      for (let index = 0; index < width; index++) states[token * width + index] = scale * view.getInt8(at + 4 + index);
    }
  } else if (format === 'fp16') {
    // Copy the bytes, because they may start at an odd offset.
    widenFloat16(new Uint16Array(new Uint8Array(bytes).buffer), bitsOf(states));
  } else {
    bytesOf(states).set(bytes);
  }
  return states;
}

/**
 * Adds Gaussian noise in place, with a standard deviation of `share` times that of each row. It uses the system's secure generator, because
 * anyone who knew a seed could subtract the noise.
 */
export function addNoise(states: Float32Array, width: number, share: number): void {
  if (share === 0) return;
  const draws = randomFillSync(new Uint32Array(2 * states.length));
  const uniform = (index: number): number => ((draws[index] ?? 0) + 0.5) / 2 ** 32;
  for (let start = 0; start < states.length; start += width) {
    const row = states.subarray(start, start + width);
    const mean = row.reduce((sum, value) => sum + value, 0) / width;
    const deviation = Math.sqrt(row.reduce((sum, value) => sum + (value - mean) ** 2, 0) / width);
    for (let i = 0; i < width; i++) {
      const at = 2 * (start + i);
      const normal = Math.sqrt(-2 * Math.log(uniform(at))) * Math.cos(2 * Math.PI * uniform(at + 1));
      row[i] = (row[i] ?? 0) + share * deviation * normal;
    }
  }
}
