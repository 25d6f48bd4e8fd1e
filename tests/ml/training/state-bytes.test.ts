import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { FLOAT32_OF_FLOAT16, narrowFloat16 } from '../../../src-enclave/common/base/half-floats.ts';
import {
  addNoise,
  bytesPerToken,
  decodeStates,
  encodeStates,
} from '../../../src-enclave/ml/training/activations/state-bytes.ts';

const width = 32;
const random = createRandom(1, 'states');
const states = Float32Array.from({ length: 8 * width }, () => 3 * random.normal());

describe('half precision', () => {
  it('round-trips every representable number', () => {
    const halves = Uint16Array.from({ length: 65_536 }, (_, half) => half).filter((half) => (half & 0x7c00) !== 0x7c00);
    const narrowed = new Uint16Array(halves.length);
    const wide = Float32Array.from(halves, (half) => FLOAT32_OF_FLOAT16[half] ?? 0);
    narrowFloat16(new Uint32Array(wide.buffer), narrowed);
    expect(narrowed).toEqual(halves);
  });

  it('rounds to the nearest, ties to even, and never to infinity', () => {
    // 2049 and 2051 lie between two halves; 2^-25 is half of the smallest one.
    const given = Float32Array.of(2049, 2051, 2 ** -25, 1.5 * 2 ** -25, 65_520, -1e30, Infinity);
    const narrowed = new Uint16Array(given.length);
    narrowFloat16(new Uint32Array(given.buffer), narrowed);
    const expected = [2048, 2052, 0, 2 ** -24, 65_504, -65_504, 65_504];
    expect([...narrowed].map((half) => FLOAT32_OF_FLOAT16[half])).toEqual(expected);
  });
});

describe('hidden states', () => {
  it.each([
    { format: 'fp32', error: 0 },
    { format: 'fp16', error: 2 ** -11 },
    { format: 'int8', error: 1 / 254 },
  ] as const)('round-trip through $format within its precision', ({ format, error }) => {
    const bytes = encodeStates(states, width, format);
    expect(bytes).toHaveLength(8 * bytesPerToken(format, width));
    // As it comes from a socket: in the middle of a larger buffer, at an odd place.
    const within = Buffer.concat([Buffer.of(7), bytes, Buffer.of(7)]).subarray(1, -1);
    const back = decodeStates(within, width, format);
    for (let row = 0; row < 8; row++) {
      const [own, other] = [states, back].map((values) => values.subarray(row * width, (row + 1) * width));
      const largest = Math.max(...(own ?? []).map(Math.abs));
      for (const [index, value] of (own ?? []).entries())
        expect(Math.abs(value - (other?.[index] ?? Number.NaN))).toBeLessThanOrEqual(error * largest * 1.001);
    }
  });

  it('are refused when bytes are missing', () => {
    const bytes = encodeStates(states, width, 'int8');
    expect(() => decodeStates(bytes.subarray(1), width, 'int8')).toThrow(RangeError);
  });

  it('get fresh noise each time, at the requested relative scale', () => {
    const rows = new Float32Array(400 * width).map((_, index) => (index % 2 === 0 ? 5 : -5));
    const [one, two] = [rows.slice(), rows.slice()];
    for (const noisy of [one, two]) addNoise(noisy, width, 0.2);
    const deviation = Math.sqrt(
      one.reduce((sum, value, index) => sum + (value - (rows[index] ?? 0)) ** 2, 0) / one.length,
    );
    expect(deviation).toBeGreaterThan(0.95);
    expect(deviation).toBeLessThan(1.05);
    expect(one).not.toEqual(two);
    const same = rows.slice();
    addNoise(same, width, 0);
    expect(same).toEqual(rows);
  });
});
