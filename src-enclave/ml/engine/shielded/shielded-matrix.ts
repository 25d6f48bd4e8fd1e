// Prepares a frozen matrix for shielding: the integers for the multipliers, and the scales, norm bound and secret check vectors that stay
// in the enclave.

import { randomFillSync } from 'node:crypto';
import { expectDefined } from '../../../common/base/expect.ts';
import type { WeightSource } from '../executor.ts';
import { transposeRows, type Int8Rows } from '../int8-rows.ts';
import type { Block } from '../block-heap.ts';
import { copyBytes } from '../bulk-memory.ts';
import type { Kernels } from './kernels.ts';
import type { RingMatrix } from './multiplier.ts';
import { pieces } from './tiles.ts';
import { padded } from './unfrozen.ts';
import { freeWhole } from '../../../common/base/collect-garbage.ts';

export type ShieldedMatrix = {
  readonly id: number;
  readonly names: readonly string[];
  readonly inner: number;
  readonly outer: number;
  /** An integer row whose norm is below this bound has products below 2³¹ in magnitude (Cauchy–Schwarz). */
  readonly bound: number;
  /** The scale factors for the operands [inner] and for the results [outer]. */
  readonly operandFactors: Block;
  readonly resultFactors: Block;
  /** The secret vectors v [outer, 2] and W·v [inner, 2] for Freivalds' check (Freivalds 1977). */
  readonly resultChecks: Block;
  readonly operandChecks: Block;
};

/**
 * Concatenates matrices side by side into B [inner, outer], padded with zeros. In the forward pass B is Wᵀ and the scales apply to the
 * results. In the backward pass B is W and they apply to the operands.
 */
function sideBySide(parts: readonly Int8Rows[], transposed: boolean): RingMatrix & { readonly scales: Float32Array } {
  const sizes = parts.map(({ values, scales }) => ({ rows: scales.length, columns: values.length / scales.length }));
  const first = expectDefined(sizes[0], 'matrix');
  if (transposed) {
    const [part] = parts;
    const { values, scales } = expectDefined(part, 'matrix');
    const [inner, outer] = [padded(first.rows), padded(first.columns)];
    const target = new Int8Array(inner * outer);
    for (let row = 0; row < first.rows; row++)
      target.set(values.subarray(row * first.columns, (row + 1) * first.columns), row * outer);
    const all = new Float32Array(inner);
    all.set(scales);
    return { values: target, inner, outer, scales: all };
  }
  const inner = padded(first.columns);
  const outer = sizes.reduce((sum, { rows }) => sum + padded(rows), 0);
  const target = new Int8Array(inner * outer);
  const all = new Float32Array(outer);
  let from = 0;
  for (const part of parts) {
    transposeRows(part, target.subarray(from), outer);
    all.set(part.scales, from);
    from += padded(part.scales.length);
  }
  return { values: target, inner, outer, scales: all };
}

function byFours(vectors: readonly Int32Array[]): Int32Array {
  const target = new Int32Array(vectors.length * (vectors[0]?.length ?? 0));
  for (const [index, vector] of vectors.entries())
    for (let i = 0; i < vector.length; i += 4) target.set(vector.subarray(i, i + 4), i * vectors.length + 4 * index);
  return target;
}

/** A matrix is summarised in bands of about this many values, whose sums of squares fit into int32. */
const bandValues = 2 ** 20;

/** Computes the largest column norm, and W·v for both check vectors as the signed 32-bit low halves followed by the high halves. */
function summarise(kernels: Kernels, { values, inner, outer }: RingMatrix, checks: Block) {
  const bandRows = Math.max(16, Math.floor(bandValues / outer));
  const band = {
    values: kernels.take(bandRows * outer),
    sums: kernels.take(16 * bandRows),
    squares: kernels.take(4 * outer),
  };
  const words = new Int32Array(4 * inner);
  const squares = new Float64Array(outer);
  for (const { from, length: rows } of pieces(inner, bandRows)) {
    copyBytes(values.subarray(from * outer, (from + rows) * outer), kernels.bytes(band.values, rows * outer));
    kernels.erase(band.squares);
    kernels.summarise(rows, outer, { ...band, checks });
    words.set(kernels.integers(band.sums, 4 * rows), 4 * from);
    const added = kernels.integers(band.squares, outer);
    for (let column = 0; column < outer; column++) squares[column] = (squares[column] ?? 0) + (added[column] ?? 0);
  }
  kernels.give(band.values, band.sums, band.squares);
  const column = (word: number): Int32Array =>
    Int32Array.from({ length: inner }, (_, row) => words[4 * row + word] ?? 0);
  const lows = [column(0), column(2)];
  // A negative low half has borrowed 2³² from the high half.
  const highs = lows.map((low, check) => column(2 * check + 1).map((high, row) => high + Number((low[row] ?? 0) < 0)));
  return {
    halves: [...lows, ...highs],
    largestNorm: Math.sqrt(squares.reduce((largest, square) => Math.max(largest, square), 1)),
  };
}

/** @throws TypeError if the weights are not stored as int8 rows. */
export function prepareMatrix(
  kernels: Kernels,
  weights: WeightSource,
  id: number,
  names: readonly string[],
  transposed: boolean,
): { readonly matrix: ShieldedMatrix; readonly ring: RingMatrix } {
  const parts = names.map((name) => expectDefined(weights.int8Rows(name), `int8 rows of ${name}`));
  const { scales, ...ring } = sideBySide(parts, transposed);
  for (const { values } of parts) freeWhole(values);
  const { inner, outer } = ring;
  const resultChecks = kernels.keep(randomFillSync(new Int32Array(2 * outer)));
  const { halves, largestNorm } = summarise(kernels, ring, resultChecks);
  const ones = (length: number): Float32Array => new Float32Array(length).fill(1);
  // Leave a margin: rounding moves a row by at most √inner / 2, and its norm is computed in float64.
  const bound = ((2 ** 31 - 1) / largestNorm - Math.sqrt(inner) / 2) * (1 - 2 ** -20);
  if (bound < 1) throw new RangeError(`${names.join()}: the matrix is too large for products below 2^31`);
  return {
    ring,
    matrix: {
      id,
      names,
      inner,
      outer,
      bound,
      operandFactors: kernels.keep(transposed ? scales : ones(inner)),
      resultFactors: kernels.keep(transposed ? ones(outer) : scales),
      resultChecks,
      operandChecks: kernels.keep(byFours(halves)),
    },
  };
}
