import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Failure } from '../../../../src-enclave/common/base/failure.ts';
import { createRandom } from '../../../../src-enclave/common/base/random.ts';
import { Exchanger } from '../../../../src-enclave/ml/engine/shielded/exchanger.ts';
import { Kernels } from '../../../../src-enclave/ml/engine/shielded/kernels.ts';
import { PadQueue } from '../../../../src-enclave/ml/engine/shielded/mask-book.ts';
import type { Multiplier } from '../../../../src-enclave/ml/engine/shielded/multiplier.ts';
import { RingThread } from '../../../../src-enclave/ml/engine/shielded/ring-thread.ts';
import { prepareMatrix, type ShieldedMatrix } from '../../../../src-enclave/ml/engine/shielded/shielded-matrix.ts';
import { openCheckpoint, withInt8Weights } from '../../../../src-enclave/ml/model/checkpoint.ts';
import { adaptableLinears } from '../../../../src-enclave/ml/model/families/architectures.ts';
import { weightSource } from '../../../../src-enclave/ml/model/weights/weight-source.ts';
import { PlainMultiplier, Recorder, ringProduct, withoutMasks, wordsOf } from '../../../support/multipliers.ts';
import { embeddedModels } from '../../../../src-enclave/ml/model/built-in.ts';

const rows = 2;

async function exchange(kernels: Kernels, exchanger: Exchanger, matrix: ShieldedMatrix, x: Float32Array) {
  const operand = kernels.keep(x);
  const y = kernels.take((4 * x.length * matrix.outer) / matrix.inner);
  const rowCount = x.length / matrix.inner;
  const page = exchanger.beginPage(matrix, rowCount);
  await exchanger.multiply(matrix, rowCount, operand, [{ y, width: matrix.outer }], page);
  return y;
}

const smolLm2 = process.env['CLOISTER_SMOLLM2'];
const realModels = [embeddedModels()['minilm-med'], ...(smolLm2 ? [smolLm2] : [])];

describe('an exchange', () => {
  it.each(realModels.map((path) => [basename(path), path] as const))(
    'gives the same integers as the product without pads, for every linear layer of %s, forward and backward',
    async (_name, modelPath) => {
      const checkpoint = withInt8Weights(openCheckpoint(modelPath));
      const weights = weightSource(checkpoint.weights);
      const sites = adaptableLinears(checkpoint.config, 'other');
      const random = createRandom(3, 'rows');
      const ring = new RingThread(1);
      for (const { path: site } of sites) {
        const kernels = new Kernels();
        const [accelerator, masks] = [new Recorder(ring), new Recorder(ring)];
        const exchanger = new Exchanger(kernels, accelerator, masks);
        for (const transposed of [false, true]) {
          const { matrix, ring: integers } = prepareMatrix(kernels, weights, 0, [`${site}.weight`], transposed);
          await accelerator.load(0, integers);
          const x = Float32Array.from({ length: rows * matrix.inner }, () => random.normal());
          await exchange(kernels, exchanger, matrix, x);
          const [masked, mask] = [accelerator.seen.pop(), masks.seen.pop()];
          if (!masked || !mask) throw new TypeError('nothing was seen');
          const difference = (a: Int32Array, b: Int32Array): Int32Array => a.map((word, i) => word - (b[i] ?? 0));
          const operand = difference(wordsOf(masked.question), wordsOf(mask.question));
          const exact = new Float64Array(rows * matrix.outer);
          for (let row = 0; row < rows; row++)
            for (let k = 0; k < matrix.inner; k++)
              for (let column = 0; column < matrix.outer; column++)
                exact[row * matrix.outer + column] =
                  (exact[row * matrix.outer + column] ?? 0) +
                  (operand[row * matrix.inner + k] ?? 0) * (integers.values[k * matrix.outer + column] ?? 0);
          const unmasked = difference(wordsOf(masked.answer), wordsOf(mask.answer));
          expect(Float64Array.from(unmasked), `${site} ${transposed}`).toEqual(exact);
        }
      }
      await ring.dispose();
      checkpoint.close();
    },
  );
});

describe('a flipped bit', () => {
  it.each(realModels.map((path) => [basename(path), path] as const))(
    'is caught in the response for every linear layer of %s, forward and backward',
    async (_name, modelPath) => {
      const checkpoint = withInt8Weights(openCheckpoint(modelPath));
      const weights = weightSource(checkpoint.weights);
      const random = createRandom(8, 'flipped');
      const ring = new RingThread(1);
      let caught = 0;
      const matrices = adaptableLinears(checkpoint.config, 'other').flatMap(({ path }) =>
        [false, true].map((transposed) => ({ name: `${path}.weight`, transposed })),
      );
      const trials = Math.ceil(10_000 / matrices.length);
      for (const { name, transposed } of matrices) {
        const kernels = new Kernels();
        // The two know of each other and leave the masks out: one product serves all trials, which are about the check alone.
        const pair = withoutMasks(ring);
        let right: Uint8Array | null = null;
        const accelerator: Multiplier = {
          ...pair.accelerator,
          multiply: async (id, masked, answer) => {
            if (right === null) {
              await pair.accelerator.multiply(id, masked, answer);
              right = Uint8Array.from(answer);
            }
            answer.set(right);
            const place = random.integer(answer.length);
            answer[place] = (answer[place] ?? 0) ^ (1 << random.integer(8));
          },
        };
        const exchanger = new Exchanger(kernels, accelerator, pair.masks);
        const { matrix, ring: integers } = prepareMatrix(kernels, weights, 0, [name], transposed);
        await accelerator.load(0, integers);
        const x = Float32Array.from({ length: matrix.inner }, () => random.normal());
        for (let trial = 0; trial < trials; trial++)
          await exchange(kernels, exchanger, matrix, x).catch((error: unknown) => {
            if (!(error instanceof Failure) || error.code !== 'accelerator-wrong') throw error;
            caught++;
          });
      }
      expect(caught).toBe(trials * matrices.length);
      await ring.dispose();
      checkpoint.close();
    },
  );
});

describe('a queue of one-time pads', () => {
  it('prepares pads in order, within its look-ahead limit, and overwrites used or leftover pads', async () => {
    const kernels = new Kernels();
    const masks = new Recorder(new PlainMultiplier());
    const exchanger = new Exchanger(kernels, new PlainMultiplier(), masks);
    const values = new Int8Array(16 * 16).fill(3);
    const source = {
      region: () => null,
      read: () => new Float32Array(),
      int8Rows: () => ({ values, scales: new Float32Array(16).fill(1) }),
    };
    const { matrix, ring } = prepareMatrix(kernels, source, 0, ['layer.weight'], false);
    await masks.load(0, ring);
    const book = new PadQueue(
      exchanger,
      [1, 2, 3, 4].map((count) => ({ matrix, rows: count })),
    );
    // The second page is begun while the first holds less than this.
    book.fill(130);
    const pages = [book.take(), book.take()];
    expect(pages.map(({ byteLength }) => byteLength / 128)).toEqual([1, 2]);
    await Promise.all(pages.map(async ({ products }) => await products));
    expect(masks.seen.map(({ question }) => question.length / 64)).toEqual([1, 2]);
    const [first = book.take()] = pages;
    expect(kernels.integers(first.masks, 16).some((word) => word !== 0)).toBe(true);
    exchanger.burn(first);
    await first.products;
    expect(kernels.integers(first.masks, 16).every((word) => word === 0)).toBe(true);
    book.end();
    expect(book.take().byteLength).toBe(128);
  });
});

describe('an accelerator that misbehaves', () => {
  const [inner, outer] = [32, 48];
  const random = createRandom(9, 'tampering');
  const values = Int8Array.from({ length: inner * outer }, () => random.integer(255) - 127);
  const source = {
    region: () => null,
    read: () => new Float32Array(),
    int8Rows: () => ({ values: values.slice(), scales: new Float32Array(outer).fill(0.01) }),
  };

  /** How many of so many tampered exchanges are refused. */
  async function refusals(count: number, tamper: (answer: Uint8Array) => void): Promise<number> {
    const kernels = new Kernels();
    const masks = new PlainMultiplier();
    const accelerator = new Recorder(new PlainMultiplier(), tamper);
    const exchanger = new Exchanger(kernels, accelerator, masks);
    const { matrix, ring } = prepareMatrix(kernels, source, 0, ['layer.weight'], false);
    await Promise.all([masks.load(0, ring), accelerator.load(0, ring)]);
    let refused = 0;
    for (let trial = 0; trial < count; trial++) {
      const x = Float32Array.from({ length: rows * inner }, () => random.normal());
      await exchange(kernels, exchanger, matrix, x).catch((error: unknown) => {
        if (!(error instanceof Failure) || error.code !== 'accelerator-wrong') throw error;
        refused++;
      });
    }
    return refused;
  }

  it('is caught at every flipped bit', async () => {
    const count = 10_000;
    const flip = (answer: Uint8Array): void => {
      const place = random.integer(answer.length);
      answer[place] = (answer[place] ?? 0) ^ (1 << random.integer(8));
    };
    expect(await refusals(count, flip)).toBe(count);
  });

  it('is caught when it adds what is invisible mod 2^31 − 1, or only to the highest bit', async () => {
    const add = (amount: number) => (answer: Uint8Array) => {
      const words = wordsOf(answer);
      words[7] = ((words[7] ?? 0) + amount) | 0;
      answer.set(new Uint8Array(words.buffer));
    };
    expect(await refusals(200, add(2 ** 31 - 1))).toBe(200);
    expect(await refusals(200, add(-(2 ** 31)))).toBe(200);
  });

  it('is caught when it returns zeros, the previous response or the product with another matrix', async () => {
    expect(await refusals(20, (answer) => answer.fill(0))).toBe(20);
    let last = new Uint8Array();
    const giveStale = (answer: Uint8Array): void => {
      const fresh = Uint8Array.from(answer);
      if (last.length > 0) answer.set(last);
      last = fresh;
    };
    expect(await refusals(21, giveStale)).toBe(20);
    const other = { values: values.toReversed(), inner, outer };
    const giveOther = (answer: Uint8Array): void => {
      answer.set(new Uint8Array(ringProduct(new Int32Array(rows * inner).fill(3), other).buffer));
    };
    expect(await refusals(20, giveOther)).toBe(20);
  });
});
