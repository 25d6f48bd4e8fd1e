// Splits and partitions for DP-SGD: where a person goes follows from the seed and that person alone. Shuffling would let one person
// fewer move many others, and the accountants compare two trainings that differ in one. Sizes are right on average only.

import { createHash } from 'node:crypto';
import { expectDefined } from '../base/expect.ts';
import { Failure } from '../base/failure.ts';
import { createRandom } from '../base/random.ts';
import type { Parts } from './split.ts';
import type { RowTexts } from './task-rows.ts';

type Row = RowTexts & { readonly person?: string | undefined };

const maximumDraws = 2000;

/** Where nothing says whose a row is, its texts stand for the person, or its number where they are not held. */
const keyOf = ({ person, first, second, row }: Row): string =>
  JSON.stringify(person ?? (first === '' ? row : [first, second]));

/** From 0 to below 1. */
function placeOf(row: Row, salt: string): number {
  return (
    createHash('sha256')
      .update(`${salt} ${keyOf(row)}`)
      .digest()
      .readUInt32BE(0) /
    2 ** 32
  );
}

/** Indices into `rows` by part, ascending. */
export function splitByHash(
  rows: readonly Row[],
  { train, validation }: { readonly train: number; readonly validation: number },
  seed: number,
): Parts<number[]> {
  const parts: Parts<number[]> = { train: [], validation: [], test: [] };
  for (const [index, row] of rows.entries()) {
    const place = placeOf(row, `split ${seed}`);
    parts[place < train ? 'train' : place < train + validation ? 'validation' : 'test'].push(index);
  }
  const lacksTest = train + validation < 0.999 && parts.test.length === 0;
  return lacksTest ? { ...parts, validation: [], test: parts.validation } : parts;
}

type Dealing = {
  readonly hospitals: number;
  /** Of the Dirichlet distribution by which each label is shared out, as in partition.ts; null: evenly. */
  readonly alpha: number | null;
  readonly seed: number;
};

/**
 * Indices into `rows` by hospital, ascending; all rows of a person go where the label of the first one sends them. Drawn again while
 * a hospital has nobody. @throws Failure too-many-hospitals.
 */
export function partitionByHash(
  rows: readonly (Row & { readonly label: number | null })[],
  { hospitals, alpha, seed }: Dealing,
): number[][] {
  const people = new Set(rows.map(keyOf)).size;
  const draws = people < hospitals ? 0 : maximumDraws;
  for (let draw = 0; draw < draws; draw++) {
    const shares = new Map<number | null, ArrayLike<number>>();
    const hospitalOf = (row: (typeof rows)[number]): number => {
      let place = placeOf(row, `partition ${seed} ${draw}`);
      if (alpha === null) return Math.floor(place * hospitals);
      const { label } = row;
      const own = shares.get(label) ?? createRandom(seed, 'shares', draw, label ?? 'none').dirichlet(alpha, hospitals);
      shares.set(label, own);
      let hospital = 0;
      while (hospital < hospitals - 1 && (place -= own[hospital] ?? 0) >= 0) hospital++;
      return hospital;
    };
    const parts = Array.from({ length: hospitals }, (): number[] => []);
    const known = new Map<string, number>();
    for (const [index, row] of rows.entries()) {
      const hospital = known.get(keyOf(row)) ?? hospitalOf(row);
      known.set(keyOf(row), hospital);
      expectDefined(parts[hospital], 'hospital').push(index);
    }
    if (parts.every((part) => part.length > 0)) return parts;
  }
  throw new Failure(
    'too-many-hospitals',
    `With --epsilon each person is in one hospital, and ${people} people could not be divided among ${hospitals}. Take fewer hospitals, or more data.`,
  );
}
