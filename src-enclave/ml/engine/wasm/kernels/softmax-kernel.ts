// The softmax over a tile of attention scores, and its gradient. A tile has a row per key and a lane per query, so maxima and sums over
// keys need no cross-lane operations. The arguments are the number of keys, the number of query panels, the tile and the per-query
// statistics.

import { lineBytes, tileQueries, vectorBytes } from '../sizes.ts';
import { multiplyAdd, polynomial, roundingShift } from './formulas.ts';
import { get, int, KernelWriter, upTo, type Vector } from './writer.ts';

export type TileSoftmax = { readonly kind: 'softmax'; readonly pass: 'forward' | 'backward' };

/** The size of one key's row. The extra cache line spreads a panel's lines over all cache sets. */
export const tileRowBytes = 4 * tileQueries + lineBytes;

/** The byte offsets of the per-query statistics. Each is a row with one value per query. */
export const queryStatistics = {
  /** Forward pass: the largest score so far, and Σ exp(score − largest). */
  largest: 0,
  sum: tileRowBytes,
  /** The factor by which this tile rescales the weights of all earlier tiles, and 1 / sum. */
  fading: 2 * tileRowBytes,
  inverse: 3 * tileRowBytes,
  /** Backward pass: log Σ exp over all scores, and dy · o. */
  logSum: 0,
  delta: tileRowBytes,
  bytes: 4 * tileRowBytes,
} as const;

/** Polynomial coefficients for 2ʳ with r from −½ to ½, accurate to 2 · 10⁻⁷. */
const powersOfTwo = [1.32647272e-3, 9.67151264e-3, 0.0555073374, 0.240222421, 0.693146978, 1];
/** Weights below e⁻⁴⁰ are set to 0. They affect no sum, and would lead to subnormal numbers, which are slow on some CPUs. */
const minExponent = -40;

/** Computes exp(score − top). The result must be at most about 1. */
function weightOf(writer: KernelWriter, score: Vector, top: Vector): Vector {
  const x = writer.apply('f32x4.sub', score, top);
  const [shift, log2e] = [writer.number(roundingShift), writer.number(Math.LOG2E)];
  const exponent = multiplyAdd(writer, x, log2e, shift);
  const rest = multiplyAdd(writer, x, log2e, writer.apply('f32x4.sub', shift, exponent));
  const power = writer.apply(
    'i32x4.add',
    polynomial(writer, rest, powersOfTwo),
    writer.apply('i32x4.shl', exponent, int(23)),
  );
  return writer.apply('v128.andnot', power, writer.apply('f32x4.lt', x, writer.number(minExponent)));
}

function overKeys(writer: KernelWriter, body: (row: string) => void): void {
  const row = writer.local('i32', get('tile'));
  writer.repeat(get('keys'), () => {
    body(row);
    writer.advance(row, int(tileRowBytes));
  });
}

const offsets = upTo(lineBytes / vectorBytes).map((vector) => vector * vectorBytes);

/**
 * Converts scores to weights with the online softmax, which keeps a running maximum and sum (Milakov & Gimelshein 2018, arXiv 1805.02867).
 */
function forward(writer: KernelWriter): void {
  const numbers = get('numbers');
  const parts = offsets.map((at) => ({ at, top: writer.load(numbers, queryStatistics.largest + at) }));
  overKeys(writer, (row) => {
    for (const { at, top } of parts) writer.assign(top, writer.apply('f32x4.pmax', top, writer.load(row, at)));
  });
  const sums = parts.map(({ at, top }) => {
    const fading = weightOf(writer, writer.load(numbers, queryStatistics.largest + at), top);
    writer.store(numbers, queryStatistics.fading + at, fading);
    writer.store(numbers, queryStatistics.largest + at, top);
    return { at, top, sum: writer.apply('f32x4.mul', fading, writer.load(numbers, queryStatistics.sum + at)) };
  });
  overKeys(writer, (row) => {
    for (const { at, top, sum } of sums) {
      const weight = weightOf(writer, writer.load(row, at), top);
      writer.store(row, at, weight);
      writer.assign(sum, writer.apply('f32x4.add', sum, weight));
    }
  });
  for (const { at, sum } of sums) {
    writer.store(numbers, queryStatistics.sum + at, sum);
    writer.store(numbers, queryStatistics.inverse + at, writer.apply('f32x4.div', writer.number(1), sum));
  }
}

/** Converts scores to probabilities. A second tile, `slopes` bytes further on, is converted from their gradient to that of the scores. */
function backward(writer: KernelWriter): void {
  const numbers = get('numbers');
  overKeys(writer, (row) => {
    const slopes = writer.local('i32', `(i32.add ${row} ${get('slopes')})`);
    for (const at of offsets) {
      const probability = weightOf(writer, writer.load(row, at), writer.load(numbers, queryStatistics.logSum + at));
      const slope = writer.apply(
        'f32x4.sub',
        writer.load(slopes, at),
        writer.load(numbers, queryStatistics.delta + at),
      );
      writer.store(row, at, probability);
      writer.store(slopes, at, writer.apply('f32x4.mul', probability, slope));
    }
  });
}

export function softmaxKernel({ pass }: TileSoftmax): string {
  const writer = new KernelWriter();
  for (const name of ['keys', 'panels', 'tile', 'numbers', 'slopes']) writer.parameter(name);
  writer.repeat(get('panels'), () => {
    (pass === 'forward' ? forward : backward)(writer);
    for (const name of ['tile', 'numbers']) writer.advance(get(name), int(lineBytes));
  });
  return writer.text();
}
