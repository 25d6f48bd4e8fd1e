// Splits and partitions the data for DP-SGD. A person's assignment is a hash of the seed and that person alone, because the privacy
// accountants compare two datasets that differ in one person, and with shuffling the removal of one person would move many others. The
// parts have the requested sizes only on average.

import { createHash } from 'node:crypto';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { createRandom } from '../../common/base/random.ts';
import type { Parts } from './split.ts';
import type { RowTexts } from './task-rows.ts';

type Row = RowTexts & { readonly person?: string | undefined };

const maximumDraws = 2000;

/**
 * Identifies the person that a row belongs to. Without a person ID the row's texts are used, or its row number if the texts are not loaded.
 */
const keyOf = ({ person, first, second, row }: Row): string =>
  JSON.stringify(person ?? (first === '' ? row : [first, second]));

/** Hashes the row's person to a number in [0, 1). */
function hashToUnit(row: Row, salt: string): number {
  return (
    createHash('sha256')
      .update(`${salt} ${keyOf(row)}`)
      .digest()
      .readUInt32BE(0) /
    2 ** 32
  );
}

/** Returns the indices of the training, validation and test rows, each in ascending order. */
export function splitByHash(
  rows: readonly Row[],
  { train, validation }: { readonly train: number; readonly validation: number },
  seed: number,
): Parts<number[]> {
  const parts: Parts<number[]> = { train: [], validation: [], test: [] };
  for (const [index, row] of rows.entries()) {
    const place = hashToUnit(row, `split ${seed}`);
    parts[place < train ? 'train' : place < train + validation ? 'validation' : 'test'].push(index);
  }
  const lacksTest = train + validation < 0.999 && parts.test.length === 0;
  return lacksTest ? { ...parts, validation: [], test: parts.validation } : parts;
}

type PartitionOptions = {
  readonly hospitals: number;
  /**
   * The concentration of the Dirichlet distribution that divides each label among the hospitals, as in `partition.ts`. Null for a uniform
   * partition.
   */
  readonly alpha: number | null;
  readonly seed: number;
};

/**
 * Returns each hospital's row indices in ascending order. All rows of a person go to one hospital, which is chosen by the label of that
 * person's first row. The partition is drawn again until no hospital is empty.
 * @throws Failure too-many-hospitals.
 */
export function partitionByHash(
  rows: readonly (Row & { readonly label: number | null })[],
  { hospitals, alpha, seed }: PartitionOptions,
): number[][] {
  const people = new Set(rows.map(keyOf)).size;
  const draws = people < hospitals ? 0 : maximumDraws;
  for (let draw = 0; draw < draws; draw++) {
    const shares = new Map<number | null, ArrayLike<number>>();
    const hospitalOf = (row: (typeof rows)[number]): number => {
      let place = hashToUnit(row, `partition ${seed} ${draw}`);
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
  throw failureFor('too-many-hospitals', 'peopleTooFew', { people: String(people), hospitals });
}
