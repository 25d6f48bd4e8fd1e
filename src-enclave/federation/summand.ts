// What a hospital adds to the sum of a round, as integers that masks can hide: how many rows it has, how well it learned, and its change of
// the shared adapter times its rows; and what the server reads from the sum of all: means and counts of everybody together.

import { changeNorm, clipChange } from '../aggregation/norm-clipping.ts';
import { expectDefined } from '../base/expect.ts';
import type { NamedTensor, NamedTensors } from '../base/named-tensors.ts';
import type { AggregationRule } from '../protocol/wire/aggregation-rule.ts';
import { dequantise, quantise, toNearest, type Grid } from '../secagg/quantise.ts';

/** Rows that a hospital counts for at most in the first round, unless the terms say fewer. */
const firstMostRows = 100_000;

/** With more than there are, changes would lose digits: none has more than all had in the round before. */
export const mostRowsOf = (
  aggregation: Pick<AggregationRule, 'mostRows'> | undefined,
  previous: { readonly examples: number } | null,
): number => Math.min(aggregation?.mostRows ?? Infinity, previous?.examples ?? firstMostRows);

/** No honest training moves a value so far in one round. */
const range = 8;
const largestWord = 2 ** 32 - 1;

/** Counts travel in pieces of 16 bits, whose sums fit into 32. */
const [pieces, pieceBits] = [5, 16n];
const lossUnit = 2 ** 16;
const largestLoss = 2 ** 14;

/** How far hospitals moved the adapter, for the root of one row: how many are between each half power of two and the next. */
const [lengths, shortest] = [64, -24];

export type Rounding = {
  readonly hospitals: number;
  readonly mostRows: number;
};

export type Trained = { readonly adapter: NamedTensors; readonly examples: number; readonly loss: number };

export function summandLength(adapter: NamedTensors): number {
  return [...adapter.values()].reduce((count, { values }) => count + values.length, counts * pieces);
}
/** Rows, those that count, losses, lengths. */
const counts = 3 + lengths;

/** @param limit How long its change may be: it cuts it back itself. */
export function summandOf(
  start: NamedTensors,
  { adapter, examples, loss }: Trained,
  limit: number,
  { hospitals, mostRows }: Rounding,
): Uint32Array {
  const weight = Math.min(examples, mostRows);
  const norm = changeNorm(start, adapter);
  const boundedLoss = Math.round(Math.min(Math.max(loss, 0), largestLoss) * lossUnit);
  const place = placeOf(norm / Math.sqrt(examples));
  const told = [
    BigInt(examples),
    BigInt(weight),
    BigInt(boundedLoss) * BigInt(weight),
    ...Array.from({ length: lengths }, (_, index) => (index === place ? 1n : 0n)),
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
  /** As `usual` of the next round; null where fewer than three moved anything. */
  readonly usual: number | null;
};

/** @param counted How many are in the sum. */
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
    usual: usualOf(Array.from({ length: lengths }, (_, index) => Number(count(3 + index)))),
  };
}

const gridFor = (hospitals: number): Grid => ({ range, levels: Math.floor(largestWord / hospitals) });

/** Place 0 is for who changed nothing. */
function placeOf(length: number): number {
  if (length === 0) return 0;
  return Math.min(lengths - 1, Math.max(1, 1 + Math.round(2 * (Math.log2(length) - shortest))));
}

/** The median of those who changed something. */
function usualOf(places: readonly number[]): number | null {
  const moved = places.slice(1);
  const all = moved.reduce((sum, count) => sum + count, 0);
  if (all < 3) return null;
  let below = 0;
  const place = moved.findIndex((count) => (below += count) * 2 >= all);
  return 2 ** (shortest + place / 2);
}
