// Compares the register before and after a change: which stored rows leave or return, and which runs have read those that leave.

import { type DatasetCard, importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import { type Doubt, permitsUse } from '../../../common/schemas/datasets/patient-consent.ts';
import { sumOf } from '../../../common/base/sums.ts';
import { type Registry, runsThatRead } from '../affected-runs.ts';
import type { RowMark } from '../row-marks.ts';
import type { KnownPatients } from './known-patients.ts';
import type { Gates } from './named-patients.ts';
import { type Certified, letterHash, packHashes } from './register-content.ts';
import { ownHashes } from './row-gate.ts';

export type CoveredLetters = Omit<Certified, 'certificate'>;

/** Fewer patients than this can be most of a small dataset without any mistake. */
const minDoubtfulPatients = 5;

export const doubtAbout = (dataset: string, patients: number, of: number): Doubt[] =>
  patients >= minDoubtfulPatients && 2 * patients > of ? [{ kind: 'removes-most', dataset, patients, of }] : [];

/** Includes rows that were already unused for another reason, because the certificate must name the runs that read them earlier. */
function affectedRows({ before, after }: Gates, card: DatasetCard, marks: readonly RowMark[]): number[] {
  const removedBefore = before.removedRows(card, marks);
  const removed = after.removedRows(card, marks);
  return marks.flatMap((mark, row) => {
    if (removed.has(row) && !removedBefore.has(row)) return row;
    const status = after.statusOf(mark);
    if (permitsUse(status)) return [];
    return before.permits(mark) || (status === 'refused' && before.statusOf(mark) !== status) ? row : [];
  });
}

/** Returns the letters that a certificate of the change covers. A patient who withdraws may have been left out before. */
function coveredLetters(gates: Gates, { dataset, card, marks }: KnownPatients): CoveredLetters[] {
  const { before, after } = gates;
  const affected = new Set(affectedRows(gates, card, marks));
  const withdrawsAgain = (mark: RowMark): boolean =>
    before.statusOf(mark) === 'refused' &&
    after
      .decisionsUnder(ownHashes(mark))
      .some(({ entry }) => entry.source.kind === 'withdrawal' && !before.entries.has(entry));
  const hashes = marks.flatMap((mark, row) =>
    affected.has(row) || withdrawsAgain(mark) ? letterHash({ ...mark, row }) : [],
  );
  if (hashes.length === 0) return [];
  return [{ kind: 'certified', dataset, version: importedVersionOf(card), letters: packHashes(hashes) }];
}

function movedRows({ before, after }: Gates, { card, marks }: KnownPatients) {
  const was = before.excludedRows(card, marks);
  const is = after.excludedRows(card, marks);
  return {
    inUse: marks.filter((_, row) => !was.has(row)),
    leaving: marks.filter((_, row) => !was.has(row) && is.has(row)),
    returning: marks.filter((_, row) => was.has(row) && !is.has(row)),
  };
}

/** Counts a letter once, however many datasets have it. One dataset may have the same short text several times. */
function distinctLetters(ofDatasets: readonly (readonly RowMark[])[]): number {
  const copies = new Map<string, number>();
  for (const marks of ofDatasets)
    for (const [key, { length }] of Map.groupBy(marks, ({ person, text }) => `${person} ${text}`))
      copies.set(key, Math.max(length, copies.get(key) ?? 0));
  return sumOf([...copies.values()]);
}

export async function effectOnRows(
  registry: Registry,
  known: readonly KnownPatients[],
  gatesOf: (dataset: string) => Gates,
  idKindOf: (dataset: string) => string,
) {
  const leaving = { people: 0, rows: 0 };
  const returning = { people: 0, rows: 0 };
  // The same ID is another patient under another kind.
  const countedByKind = new Map<string, Set<number>>();
  const letters: RowMark[][] = [];
  const moving = new Set<string>();
  const returningRefusers: RowMark[] = [];
  const foundIn: string[] = [];
  const doubts: Doubt[] = [];
  const runs = new Map<string, readonly string[]>();
  const covered: CoveredLetters[] = [];
  for (const [dataset, imports] of Map.groupBy(known, (one) => one.dataset)) {
    const gates = gatesOf(dataset);
    const { before, after } = gates;
    if (before.isEmpty && after.isEmpty) continue;
    const moved = imports.map((one) => movedRows(gates, one));
    // Rows are counted in the newest import that has any. This need not be the latest, because older ones can still be loaded.
    const rows = moved.find((one) => one.leaving.length > 0)?.leaving ?? [];
    if (rows.length > 0) foundIn.push(dataset);
    if (moved.some((one) => one.leaving.length + one.returning.length > 0)) moving.add(dataset);
    leaving.rows += rows.length;
    letters.push(rows);
    const counted = countedByKind.get(idKindOf(dataset)) ?? new Set();
    countedByKind.set(idKindOf(dataset), counted);
    leaving.people += after.distinct(
      moved.flatMap((one) => one.leaving),
      counted,
    ).length;
    for (const newest of moved.slice(0, 1)) {
      returning.rows += newest.returning.length;
      const people = after.distinct(newest.returning, counted);
      returning.people += people.length;
      for (const mark of people) if (before.statusOf(mark) === 'refused') returningRefusers.push(mark);
      const refusers = after.distinct(newest.leaving.filter((mark) => !after.permits(mark)));
      doubts.push(...doubtAbout(dataset, refusers.length, after.distinct(newest.inUse).length));
    }
    covered.push(...imports.flatMap((one) => coveredLetters(gates, one)));
    runs.set(dataset, await runsThatRead(registry, dataset, (card, marks) => affectedRows(gates, card, marks)));
  }
  return {
    ...leaving,
    letters: distinctLetters(letters),
    returning,
    returningRefusers,
    foundIn,
    moving,
    doubts,
    runs,
    covered,
  };
}
