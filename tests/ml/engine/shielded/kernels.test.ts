import { describe, expect, it } from 'vitest';
import { compileKernels } from '../../../../build/shielded-kernels.ts';
import { createRandom } from '../../../../src-enclave/common/base/random.ts';
import { BlockHeap, type Block } from '../../../../src-enclave/ml/engine/block-heap.ts';
import { ownKernelBytes, sharedKernelBytes } from '../../../../src-enclave/ml/engine/shielded/kernel-bytes.ts';
import { Kernels } from '../../../../src-enclave/ml/engine/shielded/kernels.ts';
import { prepareMatrix } from '../../../../src-enclave/ml/engine/shielded/shielded-matrix.ts';
import { noWeights } from '../../../../src-enclave/ml/engine/executor.ts';

const kernels = new Kernels();
const random = createRandom(5, 'kernels');
const words = (length: number): Int32Array =>
  Int32Array.from({ length }, () => Math.floor(random.uniform() * 2 ** 32) | 0);
const floats = (length: number, size: number): Float32Array =>
  Float32Array.from({ length }, () => (random.uniform() - 0.5) * size);

/** Check vectors in the order that the loops read them. */
function interleave(...vectors: readonly Int32Array[]): Int32Array {
  const length = vectors[0]?.length ?? 0;
  return Int32Array.from({ length: length * vectors.length }, (_, i) => {
    const [group, place] = [Math.floor(i / (4 * vectors.length)), i % (4 * vectors.length)];
    return vectors[Math.floor(place / 4)]?.[4 * group + (place % 4)] ?? 0;
  });
}

function sumsOf(block: Block, rows: number): bigint[] {
  const bytes = kernels.bytes(block, 16 * rows);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return Array.from({ length: 2 * rows }, (_, i) => view.getBigInt64(8 * i, true));
}

describe('the inner loops of shielding', () => {
  it('match a fresh compilation of their source', async () => {
    expect(Buffer.from(sharedKernelBytes, 'base64').equals(await compileKernels(true))).toBe(true);
    expect(Buffer.from(ownKernelBytes, 'base64').equals(await compileKernels(false))).toBe(true);
  });

  it('quantise within the bound, add pads, and return matching checksums and scales', () => {
    const [rows, width, bound] = [5, 48, 2 ** 22];
    const x = floats(rows * width, 3);
    x.fill(0, width, 2 * width);
    x.fill(1e-30, 2 * width, 3 * width);
    const factors = floats(width, 2);
    const masks = words(rows * width);
    const halves = [words(width), words(width), words(width), words(width)] as const;
    const at = {
      x: kernels.keep(x),
      factors: kernels.keep(factors),
      masks: kernels.keep(masks),
      checks: kernels.keep(interleave(...halves)),
      masked: kernels.take(4 * rows * width),
      sums: kernels.take(16 * rows),
      scales: kernels.take(4 * rows),
    };
    expect(kernels.mask({ rows, width }, bound, at)).toBeNull();
    const masked = kernels.integers(at.masked, rows * width);
    const scales = kernels.floats(at.scales, rows);
    const sums = sumsOf(at.sums, rows);
    for (let row = 0; row < rows; row++) {
      const inverse = scales[row] ?? 0;
      expect(Math.log2(inverse)).toBe(Math.round(Math.log2(inverse)));
      const expected = [0n, 0n];
      let square = 0;
      for (let i = 0; i < width; i++) {
        const place = row * width + i;
        const value = Math.fround((x[place] ?? 0) * (factors[i] ?? 0)) / inverse;
        const integer = ((masked[place] ?? 0) - (masks[place] ?? 0)) | 0;
        expect(Math.abs(integer - value)).toBeLessThanOrEqual(0.5);
        square += integer ** 2;
        for (const check of [0, 1] as const) {
          const both = BigInt(halves[check][i] ?? 0) + (BigInt(halves[check + 2]?.[i] ?? 0) << 32n);
          expected[check] = BigInt.asIntN(64, (expected[check] ?? 0n) - BigInt(integer) * both);
        }
      }
      expect(sums.slice(2 * row, 2 * row + 2)).toEqual(expected);
      expect(Math.sqrt(square)).toBeLessThan(bound + Math.sqrt(width));
      // All of the room is used, but where there is nothing to scale.
      expect(Math.sqrt(square) > bound / 2.1 || row === 1 || row === 2).toBe(true);
    }
  });

  it('erase exactly the given blocks', () => {
    const all = kernels.keep(new Int32Array(48).fill(7));
    kernels.erase({ address: all.address + 64, byteLength: 64 });
    expect([...kernels.integers(all, 48)]).toEqual([7, 0, 7].flatMap((value) => Array<number>(16).fill(value)));
  });

  it('prepare the norm bound and the checks of a matrix that has several bands', () => {
    const [inner, outer] = [48, 2 ** 16];
    const values = Int8Array.from({ length: inner * outer }, (_, i) => (i % outer === 5 ? -127 : (i % 199) - 99));
    const int8Rows = () => ({ values: values.slice(), scales: new Float32Array(inner).fill(1) });
    const { matrix } = prepareMatrix(kernels, { ...noWeights, int8Rows }, 0, ['matrix'], true);
    expect(matrix.bound).toBeCloseTo(
      ((2 ** 31 - 1) / (127 * Math.sqrt(inner)) - Math.sqrt(inner) / 2) * (1 - 2 ** -20),
    );
    const checks = kernels.integers(matrix.resultChecks, 2 * outer);
    const products = [0, 4].map((place) =>
      Array.from({ length: inner }, (_, row) =>
        values
          .subarray(row * outer, (row + 1) * outer)
          .reduce((sum, value, i) => sum + value * (checks[8 * (i >> 2) + place + (i % 4)] ?? 0), 0),
      ),
    );
    const lows = products.map((sums) => Int32Array.from(sums));
    const highs = products.map((sums) => Int32Array.from(sums, (sum) => Math.round(sum / 2 ** 32)));
    expect(kernels.integers(matrix.operandChecks, 4 * inner).slice()).toEqual(interleave(...lows, ...highs));
  });

  it('name the row that is not finite', () => {
    const x = new Float32Array(48);
    x[20] = Number.NaN;
    const blocks = Array.from({ length: 7 }, () => kernels.keep(new Float32Array(48 * 4)));
    const [factors, masks, checks, masked, sums, scales] = blocks;
    if (!factors || !masks || !checks || !masked || !sums || !scales) throw new TypeError('blocks');
    const at = { x: kernels.keep(x), factors, masks, checks, masked, sums, scales };
    expect(kernels.mask({ rows: 3, width: 16 }, 100, at)).toBe(1);
  });

  it('remove pads, and compute checksums of the result with the check vectors', () => {
    const [rows, stride, from, width] = [3, 48, 16, 32];
    const [answer, masks] = [words(rows * stride), words(rows * stride)];
    const vectors = [words(stride), words(stride)] as const;
    const [scales, factors] = [Float32Array.of(1, 0.5, 4), floats(stride, 2)];
    const at = {
      answer: kernels.keep(answer),
      masks: kernels.keep(masks),
      checks: kernels.keep(interleave(...vectors)),
      sums: kernels.keep(new Int32Array(4 * rows)),
      scales: kernels.keep(scales),
      factors: kernels.keep(factors),
      y: kernels.take(4 * rows * width),
    };
    kernels.unmask({ rows, stride, from, width }, at);
    const y = kernels.floats(at.y, rows * width);
    const sums = sumsOf(at.sums, rows);
    for (let row = 0; row < rows; row++) {
      const expected = [0n, 0n];
      for (let i = 0; i < width; i++) {
        const place = row * stride + from + i;
        const integer = ((answer[place] ?? 0) - (masks[place] ?? 0)) | 0;
        const float = Math.fround((factors[from + i] ?? 0) * Math.fround(Math.fround(integer) * (scales[row] ?? 0)));
        expect(y[row * width + i]).toBe(float);
        for (const check of [0, 1] as const)
          expected[check] = BigInt.asIntN(
            64,
            (expected[check] ?? 0n) + BigInt(integer) * BigInt(vectors[check][from + i] ?? 0),
          );
      }
      expect(sums.slice(2 * row, 2 * row + 2)).toEqual(expected);
    }
  });
});

describe('the memory of shielding', () => {
  it('allocates blocks that do not overlap, and merges freed blocks', () => {
    const heap = new BlockHeap(64);
    const sizes = createRandom(6, 'heap');
    const held: Block[] = [];
    for (let round = 0; round < 2000; round++) {
      if (held.length > 0 && sizes.uniform() < 0.5) {
        const [block] = held.splice(Math.floor(sizes.uniform() * held.length), 1);
        if (block) heap.give(block);
        continue;
      }
      const block = heap.take(64 * (1 + Math.floor(sizes.uniform() * 50)));
      const touches = held.some(
        (other) => block.address < other.address + other.byteLength && other.address < block.address + block.byteLength,
      );
      expect(touches).toBe(false);
      held.push(block);
    }
    for (const block of held) heap.give(block);
    expect(heap.take(64 * 64 * 64)).toEqual({ address: 64, byteLength: 64 * 64 * 64 });
  });

  it('grows no larger than the largest step needs, however many sizes were allocated', () => {
    const heap = new BlockHeap(64);
    let [end, most] = [0, 0];
    for (let step = 1; step <= 1000; step++) {
      const blocks = Array.from({ length: 20 }, (_, index) => heap.take(64 * ((step * 37) % 1000) + 64 * index + 64));
      most = Math.max(
        most,
        blocks.reduce((sum, { byteLength }) => sum + byteLength, 0),
      );
      end = Math.max(end, ...blocks.map(({ address, byteLength }) => address + byteLength));
      for (const block of blocks) heap.give(block);
    }
    expect(end).toBeLessThanOrEqual(64 + most);
  });

  it('can be sent to a thread when it is full', () => {
    const all = new Kernels();
    const block = all.take(2 ** 32 - 2 * 65_536);
    expect(structuredClone(all.bytes(block, 8))).toHaveLength(8);
    expect(() => all.take(2 ** 20)).toThrow(/needs more than 4 GB/);
    all.give(block);
    expect(all.take(2 ** 20).address).toBe(block.address);
  });
});
