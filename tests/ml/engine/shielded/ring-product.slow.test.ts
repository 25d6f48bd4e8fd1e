import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../../src-enclave/common/base/random.ts';
import { HalfWordProduct } from '../../../../src-enclave/ml/engine/shielded/half-word-product.ts';
import { Kernels } from '../../../../src-enclave/ml/engine/shielded/kernels.ts';
import { fastestExact, openRing, type RingCandidate } from '../../../../src-enclave/ml/engine/shielded/ring-choice.ts';
import { RingProduct } from '../../../../src-enclave/ml/engine/shielded/ring-product.ts';
import { ringProduct, wordsOf } from '../../../support/multipliers.ts';

const random = createRandom(11, 'ring');
const words = (length: number): Int32Array => Int32Array.from({ length }, () => random.integer(2 ** 32));

describe.each([
  ['as they are chosen', async () => await openRing(1, 'processor')],
  ['of half words', async () => await HalfWordProduct.create(2)],
])('ring products %s', (_, open) => {
  it.each([
    [3, 48, 32],
    [570, 16, 16],
    // More terms than one tile has.
    [2, 8192 + 64, 16],
  ])('are exact mod 2^32: %i rows, %i to %i', async (rows, inner, outer) => {
    const ring = await open();
    const values = Int8Array.from({ length: inner * outer }, () => random.integer(255) - 127).fill(127, 0, 2 * outer);
    const x = words(rows * inner).fill(-(2 ** 31), 0, inner);
    await ring.load(5, { values, inner, outer });
    const answer = new Uint8Array(4 * rows * outer);
    await ring.multiply(5, new Uint8Array(x.buffer), answer);
    expect(wordsOf(answer)).toEqual(ringProduct(x, { values, inner, outer }));
    await ring.dispose();
  });
});

describe('ring products', () => {
  it('keep matrices packed only up to a limit, and are exact on both sides of it', async () => {
    const [rows, inner, outer] = [3, 48, 32];
    const ring = await RingProduct.create(1, 2.5 * inner * outer);
    const x = words(rows * inner);
    const packedMatrices: number[] = [];
    // The last matrix replaces the first, and so takes its room.
    for (const id of [1, 2, 3, 1]) {
      const matrix = {
        // No CPU saturates with such small values.
        values: Int8Array.from({ length: inner * outer }, () => random.integer(127) - 63),
        inner,
        outer,
      };
      await ring.load(id, matrix);
      packedMatrices.push(ring.packedBytes / (inner * outer));
      const answer = new Uint8Array(4 * rows * outer);
      await ring.multiply(id, new Uint8Array(x.buffer), answer);
      expect(wordsOf(answer)).toEqual(ringProduct(x, matrix));
    }
    expect(packedMatrices).toEqual([1, 2, 2, 2]);
    await ring.dispose();
  });

  it('are reassembled from the products of the rows’ byte planes', () => {
    const kernels = new Kernels();
    const [rows, inner, outer] = [3, 32, 16];
    const values = Int8Array.from({ length: inner * outer }, () => random.integer(255) - 127);
    const x = words(rows * inner);
    const planes = kernels.take(4 * rows * inner);
    kernels.split(kernels.keep(x), rows, inner, planes);
    const bytes = Int32Array.from(kernels.bytes(planes, 4 * rows * inner));
    const products = kernels.keep(ringProduct(bytes, { values, inner, outer }));
    const combined = kernels.keep(new Int32Array(rows * outer));
    kernels.combine(products, rows, outer, combined);
    expect(Int32Array.from(kernels.integers(combined, rows * outer))).toEqual(ringProduct(x, { values, inner, outer }));
  });
});

describe('the choice of a multiplier', () => {
  /** Products as `change` leaves them, after `delayMs`. */
  const candidate = async (delayMs: number, change: (answer: Uint8Array) => void): Promise<RingCandidate> => {
    const ring = await HalfWordProduct.create(1);
    return {
      load: (id, matrix) => ring.load(id, matrix),
      multiply: async (id, rows, answer) => {
        await ring.multiply(id, rows, answer);
        change(answer);
        await new Promise((resolve) => {
          setTimeout(resolve, delayMs);
        });
      },
      dispose: async () => await ring.dispose(),
    };
  };
  const isRight = (): void => undefined;
  /** As a kernel that saturates: right but for the largest sums. */
  const saturates = (answer: Uint8Array): void => {
    const clamped = wordsOf(answer).map((word) => Math.min(word, 2 ** 30));
    answer.set(new Uint8Array(clamped.buffer));
  };

  it('chooses the fastest exact one, and skips any that cannot be opened', async () => {
    const [slow, fast, wrong] = [
      await candidate(300, isRight),
      await candidate(0, isRight),
      await candidate(0, saturates),
    ];
    const missing = async (): Promise<RingCandidate> => {
      throw new Error('no such card');
    };
    const chosen = await fastestExact([async () => wrong, async () => slow, missing, async () => fast]);
    expect(chosen).toBe(fast);
    await fast.dispose();
  });

  it('fails if none is exact', async () => {
    await expect(fastestExact([async () => await candidate(0, saturates)])).rejects.toMatchObject({
      code: 'engine-failed',
    });
  });
});
