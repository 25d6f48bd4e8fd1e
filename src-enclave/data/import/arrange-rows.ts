// Decides which rows to keep and assigns them to the training, validation and test sets. Duplicates are kept once. In a split by ratio, all
// rows of a person go to one set, and optionally so do near-duplicates; pairs that still end up in different sets are counted. To handle
// millions of rows, it works only on row numbers in typed arrays.

import type { Random } from '../../common/base/random.ts';
import type { FixedSplit } from '../rows/split.ts';
import type { RowIndex } from '../rows/leakage/row-index.ts';
import { RowSorter } from './row-sorter.ts';
import { signatureBins } from '../rows/leakage/text-signatures.ts';
import { copiedText, countFlagged, findLeakage } from '../rows/leakage/find-leakage.ts';
import { NearDuplicates } from '../rows/leakage/near-duplicates.ts';

export const parts = ['train', 'validation', 'test'] as const;
/** The value in `place` for a row that is left out of the dataset. Other rows have 0, 1 or 2 for the training, validation or test set. */
export const leftOut = 255;

export type Arrangement = {
  readonly place: Uint8Array;
  /** The number of distinct people in the training, validation and test sets, and overall. Null if no row has a person ID. */
  readonly people: { readonly byPart: readonly number[]; readonly all: number } | null;
  readonly repeated: number;
  readonly dropped: number;
  readonly exactPairsAcross: number;
  /** The near-duplicates in different sets that `keepsTogether` would join. Only these refuse an import, because it can correct them. */
  readonly nearPairsAcross: number;
  /** The number of test rows that the leakage check finds to be duplicates or near-duplicates of training rows. */
  readonly copiedTestRows: number;
  readonly groupsKeptTogether: number;
};

type ArrangeOptions = {
  readonly split:
    | { readonly kind: 'ratio'; readonly shares: readonly [number, number, number]; readonly random: Random }
    | FixedSplit;
  /** The source row number of each indexed row, used to apply a split file. */
  readonly sourceRows: ArrayLike<number>;
  /** The set that each row had in an earlier version, or `leftOut` for a new row. A split by ratio keeps these sets. */
  readonly earlierPlace?: Uint8Array;
  readonly keepsTogether: boolean;
  /** Whether each label is split in the same proportions. This applies only to class labels. */
  readonly isStratified: boolean;
};

const nearBins = 7;
/** The maximum number of earlier rows that each row is compared with in a bucket of similar rows. */
const maxComparisons = 20;

export function arrangeRows(index: RowIndex, options: ArrangeOptions): Arrangement {
  const { length } = index;
  const { split, keepsTogether } = options;
  const place = index.dropped.slice(0, length).map((isDropped) => (isDropped === 1 ? leftOut : 0));
  const dropped = place.reduce((count, part) => count + (part === leftOut ? 1 : 0), 0);
  const sorter = new RowSorter(length);
  const byText = sorter.sort(
    rowsWhere(place, () => true),
    (row) => index.high[row] ?? 0,
    (row) => index.low[row] ?? 0,
  );
  const repeated = dropDuplicates(index, byText, place);
  const byPerson = sorter.sort(
    rowsWhere(place, (row) => hasPerson(index, row)),
    (row) => index.personHigh[row] ?? 0,
    (row) => index.personLow[row] ?? 0,
  );
  let groupsKeptTogether = 0;
  if (split.kind === 'fixed') placeByFile(split, options.sourceRows, place);
  else {
    const groups = new Groups(length);
    forNeighbours(byPerson, place, index.isSamePerson, groups.join);
    if (keepsTogether) {
      const isAlike = new Uint8Array(length);
      forNearPairs(index, place, sorter, (a, b) => {
        groups.join(a, b);
        isAlike[a] = 1;
      });
      forNeighbours(byText, place, index.isSameText, groups.join);
      groupsKeptTogether = groups.countWith(isAlike);
    }
    placeByShare(index, groups, place, sorter, options, split);
  }
  let exactPairsAcross = 0;
  forNeighbours(byText, place, index.isSameText, (a, b) => {
    if (place[a] !== place[b]) exactPairsAcross++;
  });
  let nearPairsAcross = 0;
  if (split.kind === 'fixed' || !keepsTogether) {
    const near = new NearDuplicates(index);
    forNearPairs(index, place, sorter, (a, b, isKnown) => {
      if (!isKnown && place[a] !== place[b] && near.matches(a, b)) nearPairsAcross++;
    });
  }
  const rowsIn = (part: (typeof parts)[number]) => rowsWhere(place, (row) => parts[place[row] ?? 0] === part);
  const copiedTestRows = countFlagged(findLeakage(index, rowsIn('train'), rowsIn('test')), copiedText);
  const people = countPeople(index, byPerson, place);
  return { place, people, repeated, dropped, exactPairsAcross, nearPairsAcross, copiedTestRows, groupsKeptTogether };
}

function rowsWhere(place: Uint8Array, isWanted: (row: number) => boolean): Uint32Array {
  const rows = new Uint32Array(place.length);
  let count = 0;
  for (let row = 0; row < place.length; row++) if (place[row] !== leftOut && isWanted(row)) rows[count++] = row;
  return rows.subarray(0, count);
}

/** Drops rows with the same text and label as an earlier row, and returns their number. */
function dropDuplicates(index: RowIndex, order: Uint32Array, place: Uint8Array): number {
  let repeated = 0;
  let labels = new Set<number>();
  let before = -1;
  for (const row of order) {
    if (place[row] === leftOut) continue;
    if (before === -1 || !index.isSameText(before, row)) labels = new Set();
    before = row;
    const label = index.label[row] ?? -1;
    if (labels.has(label)) {
      place[row] = leftOut;
      repeated++;
    } else labels.add(label);
  }
  return repeated;
}

function forNeighbours(
  order: Uint32Array,
  place: Uint8Array,
  isSame: (a: number, b: number) => boolean,
  found: (a: number, b: number) => void,
): void {
  let before = -1;
  for (const row of order) {
    if (place[row] === leftOut) continue;
    if (before !== -1 && isSame(before, row)) found(before, row);
    before = row;
  }
}

/**
 * Calls `found` for pairs that agree in seven bins, except exact duplicates. Candidates are rows whose signatures agree in a band of two
 * adjacent bins. `isKnown` is true if the pair also agrees in an earlier band, and so has come up before.
 */
function forNearPairs(
  index: RowIndex,
  place: Uint8Array,
  sorter: RowSorter,
  found: (a: number, b: number, isKnown: boolean) => void,
): void {
  const rows = rowsWhere(place, (row) => index.hasBins[row] === 1);
  for (let band = 0; band < signatureBins; band += 2) {
    const keyOf = (row: number): number => bandOf(index, row, band);
    sorter.sort(rows.sort(), keyOf);
    for (let end = 0, start = 0; end < rows.length; end++) {
      const row = rows[end] ?? 0;
      if (keyOf(rows[start] ?? 0) !== keyOf(row)) start = end;
      for (let other = Math.max(start, end - maxComparisons); other < end; other++) {
        const before = rows[other] ?? 0;
        if (isNear(index, before, row)) found(before, row, isKnownBefore(index, before, row, band));
      }
    }
  }
}

const bandOf = ({ bins }: RowIndex, row: number, band: number): number =>
  (bins[row * signatureBins + band] ?? 0) * 65_536 + (bins[row * signatureBins + band + 1] ?? 0);

function isKnownBefore(index: RowIndex, a: number, b: number, band: number): boolean {
  for (let earlier = 0; earlier < band; earlier += 2)
    if (bandOf(index, a, earlier) === bandOf(index, b, earlier)) return true;
  return false;
}

function isNear(index: RowIndex, a: number, b: number): boolean {
  if (index.isSameText(a, b)) return false;
  let alike = 0;
  for (let bin = 0; bin < signatureBins; bin++)
    if (index.bins[a * signatureBins + bin] === index.bins[b * signatureBins + bin]) alike++;
  return alike >= nearBins;
}

const hasPerson = (index: RowIndex, row: number): boolean => index.personHigh[row] !== 0 || index.personLow[row] !== 0;

function countPeople(index: RowIndex, byPerson: Uint32Array, place: Uint8Array): Arrangement['people'] {
  if (byPerson.length === 0) return null;
  const byPart = parts.map(() => 0);
  let all = 0;
  let seen = new Set<number>();
  let before = -1;
  for (const row of byPerson) {
    const part = place[row] ?? leftOut;
    if (part === leftOut) continue;
    if (before === -1 || !index.isSamePerson(before, row)) {
      seen = new Set();
      all++;
    }
    before = row;
    if (!seen.has(part)) byPart[part] = (byPart[part] ?? 0) + 1;
    seen.add(part);
  }
  return { byPart, all };
}

function placeByFile(split: FixedSplit, sourceRows: ArrayLike<number>, place: Uint8Array): void {
  const partOf = new Map<number, number>();
  for (const [part, rows] of [split.train, split.validation, split.test].entries())
    for (const row of rows) partOf.set(row, part);
  for (let row = 0; row < place.length; row++)
    if (place[row] !== leftOut) place[row] = partOf.get(sourceRows[row] ?? -1) ?? leftOut;
}

/**
 * Assigns whole groups of rows, largest first, each to the set (training, validation or test) that is furthest below its share of the
 * group's label. Groups that had a set before keep it, and are counted first.
 */
function placeByShare(
  index: RowIndex,
  groups: Groups,
  place: Uint8Array,
  sorter: RowSorter,
  { isStratified, earlierPlace }: ArrangeOptions,
  { shares, random }: Extract<ArrangeOptions['split'], { kind: 'ratio' }>,
): void {
  // A group takes the label of its first row.
  const labelOf = (group: number): number => (isStratified ? (index.label[group] ?? -1) : -1);
  const sizes = new Uint32Array(index.length);
  const totals = new Map<number, number>();
  const kept = new Uint8Array(index.length).fill(leftOut);
  for (let row = 0; row < index.length; row++) {
    if (place[row] === leftOut) continue;
    const group = groups.of(row);
    sizes[group] = (sizes[group] ?? 0) + 1;
    // If a group now joins rows of several sets, the first set wins, so that no training row becomes a test row.
    kept[group] = Math.min(kept[group] ?? leftOut, earlierPlace?.[row] ?? leftOut);
    totals.set(labelOf(group), (totals.get(labelOf(group)) ?? 0) + 1);
  }
  const order = rowsWhere(place, (row) => groups.of(row) === row);
  shuffle(order, random);
  const given = new Map<number, number[]>();
  const rows = [...totals.values()].reduce((sum, count) => sum + count, 0);
  /**
   * The number of rows assigned so far to the training, validation and test sets, over all labels. Ties go to the set furthest below its
   * share, so that no set stays empty.
   */
  const overall = [0, 0, 0];
  const lacking = (part: number): number => (shares[part] ?? 0) * rows - (overall[part] ?? 0);
  for (const group of sorter.sort(order, (one) => (kept[one] === leftOut ? 0xffffffff - (sizes[one] ?? 0) : 0))) {
    const label = labelOf(group);
    const sofar = given.get(label) ?? [0, 0, 0];
    given.set(label, sofar);
    const total = totals.get(label) ?? 1;
    let best = 0;
    let furthest = Number.NEGATIVE_INFINITY;
    for (const [part, share] of shares.entries()) {
      const behind = share === 0 ? Number.NEGATIVE_INFINITY : share * total - (sofar[part] ?? 0);
      if (behind > furthest || (behind === furthest && lacking(part) > lacking(best)))
        [furthest, best] = [behind, part];
    }
    if (kept[group] !== leftOut) best = kept[group] ?? best;
    overall[best] = (overall[best] ?? 0) + (sizes[group] ?? 0);
    sofar[best] = (sofar[best] ?? 0) + (sizes[group] ?? 0);
    place[group] = best;
  }
  for (let row = 0; row < index.length; row++)
    if (place[row] !== leftOut) place[row] = place[groups.of(row)] ?? leftOut;
}

/** Shuffles in place (Fisher-Yates). */
function shuffle(rows: Uint32Array, random: Random): void {
  for (let last = rows.length - 1; last > 0; last--) {
    const other = random.integer(last + 1);
    const moved = rows[last] ?? 0;
    rows[last] = rows[other] ?? 0;
    rows[other] = moved;
  }
}

/**
 * Groups of rows that must not be divided between the training, validation and test sets (union-find with path halving). A group is
 * identified by its first row.
 */
class Groups {
  readonly #parent: Uint32Array;

  constructor(length: number) {
    this.#parent = new Uint32Array(length).map((_, row) => row);
  }

  readonly of = (row: number): number => {
    let at = row;
    for (;;) {
      const parent = this.#parent[at] ?? at;
      if (parent === at) return at;
      const above = this.#parent[parent] ?? parent;
      this.#parent[at] = above;
      at = above;
    }
  };

  readonly join = (a: number, b: number): void => {
    const [first, second] = [this.of(a), this.of(b)];
    this.#parent[Math.max(first, second)] = Math.min(first, second);
  };

  countWith(marks: Uint8Array): number {
    const hasMark = new Uint8Array(marks.length);
    for (const [row, mark] of marks.entries()) if (mark === 1) hasMark[this.of(row)] = 1;
    return hasMark.reduce((count, mark) => count + mark, 0);
  }
}
