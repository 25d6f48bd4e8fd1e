// Encodes a hospital's contribution to a round as integers for secure aggregation: its row count, its loss, the size of its update, and the
// update weighted by its rows. It also decodes the sum into the means and totals of all hospitals.

import { changeNorm, clipChange } from '../../ml/aggregation/norm-clipping.ts';
import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensor, NamedTensors } from '../../common/base/named-tensors.ts';
import type { AggregationRule } from '../../common/wire/aggregation-rule.ts';
import { dequantise, quantise, toNearest, type Grid } from '../../security/secagg/quantise.ts';

/** The maximum number of rows that a hospital is weighted by in the first round, unless the terms set a lower limit. */
export const firstRoundMaxRows = 100_000;

/**
 * The parameters of every round on an unattested server. If it could choose them, it could cap or clip a single hospital, and learn that
 * hospital's row count and update from the totals.
 */
export const unattestedParameters = { mostRows: firstRoundMaxRows, usual: null } as const;

/** Returns the cap on one hospital's weight. Too high a cap costs precision, so it is at most the total row count of the previous round. */
export const maxRowsOf = (
  aggregation: Pick<AggregationRule, 'mostRows'> | undefined,
  previous: { readonly examples: number } | null,
): number => Math.min(aggregation?.mostRows ?? Infinity, previous?.examples ?? firstRoundMaxRows);

/** Updates are quantised within ± this range. No honest training moves a value that far in one round. */
const range = 8;
const largestWord = 2 ** 32 - 1;

/** Each count is split into five 16-bit pieces, so that the sum of each piece fits in 32 bits. */
const [pieces, pieceBits] = [5, 16n];
const lossUnit = 2 ** 16;
const largestLoss = 2 ** 14;

/**
 * The histogram of update norms, each divided by the square root of the row count: its number of bins, and the base-2 logarithm of its
 * smallest norm. Bins are a factor of √2 apart.
 */
const [normBins, minLog2Norm] = [64, -24];

export type Rounding = {
  readonly hospitals: number;
  readonly mostRows: number;
  /** Leaves the histogram empty. It would show an unattested server the size of each hospital's update. */
  readonly hidesNorm?: boolean;
};

export type Trained = { readonly adapter: NamedTensors; readonly examples: number; readonly loss: number };

export function summandLength(adapter: NamedTensors): number {
  return [...adapter.values()].reduce((count, { values }) => count + values.length, counts * pieces);
}
/** The number of counts before the update: the rows, the weight, the weighted loss and the histogram's bins. */
const counts = 3 + normBins;

/** Encodes a hospital's contribution. @param limit The maximum norm of the update. The hospital clips a larger one itself. */
export function summandOf(
  start: NamedTensors,
  { adapter, examples, loss }: Trained,
  limit: number,
  { hospitals, mostRows, hidesNorm = false }: Rounding,
): Uint32Array {
  const weight = Math.min(examples, mostRows);
  const norm = changeNorm(start, adapter);
  const boundedLoss = Math.round(Math.min(Math.max(loss, 0), largestLoss) * lossUnit);
  const place = hidesNorm ? null : normBinOf(norm / Math.sqrt(examples));
  const told = [
    BigInt(examples),
    BigInt(weight),
    BigInt(boundedLoss) * BigInt(weight),
    ...Array.from({ length: normBins }, (_, index) => (index === place ? 1n : 0n)),
  ];
  const words = new Uint32Array(summandLength(start));
  for (const [index, count] of told.entries())
    for (let piece = 0; piece < pieces; piece++)
      words[index * pieces + piece] = Number((count >> (BigInt(piece) * pieceBits)) & 0xffffn);
  const kept = clipChange(start, adapter, limit, norm);
  const grid = gridFor(hospitals);
  let offset = counts * pieces;
  for (const [name, { values: from }] of start) {
    const { values } = expectDefined(kept.get(name), name);
    const change = new Float64Array(values.length);
    for (let index = 0; index < change.length; index++)
      change[index] = ((values[index] ?? 0) - (from[index] ?? 0)) * (weight / mostRows);
    words.set(quantise(change, grid, toNearest), offset);
    offset += values.length;
  }
  return words;
}

export type Totals = {
  readonly adapter: NamedTensors;
  readonly examples: number;
  readonly loss: number;
  /**
   * The typical update norm per square root of a row, for clipping in the next round. Null if fewer than three hospitals changed anything.
   */
  readonly usual: number | null;
};

/** Decodes the unmasked sum. @param counted The number of hospitals in the sum. */
export function readTotals(
  start: NamedTensors,
  sum: Uint32Array,
  counted: number,
  { hospitals, mostRows }: Rounding,
): Totals {
  const count = (index: number): bigint =>
    Array.from(
      { length: pieces },
      (_, piece) => BigInt(sum[index * pieces + piece] ?? 0) << (BigInt(piece) * pieceBits),
    ).reduce((total, part) => total + part);
  const [examples, weight, loss] = [Number(count(0)), Number(count(1)), Number(count(2))];
  const grid = gridFor(hospitals);
  let offset = counts * pieces;
  const adapter = new Map(
    [...start].map(([name, { shape, values: from }]): [string, NamedTensor] => {
      const total = dequantise(Float64Array.from(sum.subarray(offset, offset + from.length)), grid, counted);
      offset += from.length;
      const values = Float32Array.from(from, (value, index) => value + (total[index] ?? 0) * (mostRows / weight));
      return [name, { shape, values }];
    }),
  );
  return {
    adapter,
    examples,
    loss: loss / lossUnit / weight,
    usual: medianNormOf(Array.from({ length: normBins }, (_, index) => Number(count(3 + index)))),
  };
}

const gridFor = (hospitals: number): Grid => ({ range, levels: Math.floor(largestWord / hospitals) });

/** Returns the histogram bin of a norm. Bin 0 is reserved for hospitals that changed nothing. */
function normBinOf(length: number): number {
  if (length === 0) return 0;
  return Math.min(normBins - 1, Math.max(1, 1 + Math.round(2 * (Math.log2(length) - minLog2Norm))));
}

/** Returns the median norm of the hospitals that changed something, or null if there are fewer than three. */
function medianNormOf(places: readonly number[]): number | null {
  const moved = places.slice(1);
  const all = moved.reduce((sum, count) => sum + count, 0);
  if (all < 3) return null;
  let below = 0;
  const place = moved.findIndex((count) => (below += count) * 2 >= all);
  return 2 ** (minLog2Norm + place / 2);
}
