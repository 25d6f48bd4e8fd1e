// Follows the rows of a table back through the versions from which it was made, so that a letter can leave all of them.

import { isDeepStrictEqual } from 'node:util';
import {
  type DatasetCard,
  importedVersionOf,
  isSignedOff,
  tableVersionOf,
} from '../../../common/schemas/datasets/dataset.ts';
import { rowsOf } from '../card-facts.ts';
import { readableMarks } from '../consent/known-patients.ts';
import type { RegisterRequest } from '../consent/register-request.ts';
import { type Store, tableVersions } from '../versions/earlier-imports.ts';
import { type RowMark, nullIfUnreadable } from '../row-marks.ts';
import type { LetterVersions } from './letter-versions.ts';
import { positionsBefore } from '../../../migrations/dataset.ts';

export type Removals = NonNullable<RegisterRequest['removals']>;

export type Ancestor = {
  readonly card: DatasetCard;
  /** Returns the position that a row of the newest table has in this version, if it has one. */
  readonly positionOf: (row: number) => number | undefined;
};

/** True for the further redacted copy that a postponed sign-off makes (import-sign-off.ts). */
const isSignedCopy = (copy: DatasetCard, source: DatasetCard): boolean =>
  copy.importedBy !== undefined &&
  isSignedOff(copy) &&
  !isSignedOff(source) &&
  (copy.identifiers.sample?.textsLeft ?? 0) > 0 &&
  isDeepStrictEqual(copy.source, source.source);

/** Returns the versions with all rows from the import up to `card`, oldest first. */
export function lineageOf({ datasets }: Pick<Store, 'datasets'>, card: DatasetCard): DatasetCard[] {
  const lineage: DatasetCard[] = [];
  for (const { card: earlier } of datasets.versionsOf(card.dataset).toReversed()) {
    if (earlier.version > card.version || earlier.labelled !== undefined) continue;
    const [later] = lineage;
    if (later && importedVersionOf(later) !== importedVersionOf(earlier) && !isSignedCopy(later, earlier)) break;
    lineage.unshift(earlier);
  }
  return lineage;
}

const letterOf = ({ person, text }: RowMark): string => `${person} ${text}`;

const lettersIn = async (store: Store, card: DatasetCard): Promise<string[]> =>
  (await readableMarks(store, card))?.map(letterOf) ?? [];

/** Returns the versions from which a table was made, oldest first. */
export async function ancestorsOf(store: Store, newest: DatasetCard): Promise<Ancestor[]> {
  const ancestors: Ancestor[] = [];
  let positions: readonly number[] = Array.from({ length: rowsOf(newest) }, (_, row) => row);
  for (const card of lineageOf(store, newest).toReversed()) {
    const later = ancestors[0]?.card ?? card;
    positions = await positionsBefore(positions, { later, earlier: card }, async (one) => await lettersIn(store, one));
    const own = positions;
    const positionOf = (row: number): number | undefined => {
      const position = own[row] ?? -1;
      return position >= 0 && position < rowsOf(card) ? position : undefined;
    };
    ancestors.unshift({ card, positionOf });
  }
  return ancestors;
}

/** Finds rows of a table in every version. Labelled versions and other imports have their own positions, and are searched by content. */
export async function removalsOf(
  store: Store,
  table: DatasetCard,
  rows: readonly number[],
  reach: 'import' | 'dataset',
): Promise<Removals> {
  if (rows.length === 0) return [];
  const byTable = new Map<number, Removals[number]>();
  const versions = new Set<number | undefined>();
  const leaving = new Set<string | undefined>();
  for (const { card, positionOf } of await ancestorsOf(store, table)) {
    const own = rows.flatMap((row) => positionOf(row) ?? []);
    const letters = await lettersIn(store, card);
    for (const row of own) leaving.add(letters[row]);
    byTable.set(tableVersionOf(card), { card, rows: own });
    versions.add(card.version);
  }
  const removals = [...byTable.values()];
  for (const card of store.datasets.storedCards(table.dataset)) {
    const isReached = versions.has(card.labelled?.of) || (reach === 'dataset' && card.version < table.version);
    if (versions.has(card.version) || !isReached) continue;
    removals.push({ card, rows: (await lettersIn(store, card)).flatMap((one, row) => (leaving.has(one) ? row : [])) });
  }
  return removals;
}

/** Finds the letters that an export retracts in the tables of a dataset's imports. A damaged one cannot be used anyway. */
export async function retractionsIn(
  store: Store,
  dataset: string,
  versions: LetterVersions,
  except?: DatasetCard,
): Promise<Removals> {
  const removals: Removals[] = [];
  for (const card of tableVersions(store, dataset)) {
    const found = card.version === except?.version ? null : await versions.retractedIn(card).catch(nullIfUnreadable);
    removals.push(await removalsOf(store, card, found?.rows ?? [], 'dataset'));
  }
  return removals.flat();
}

/** Returns the positions of the letters that were retracted, or removed with their file. */
export async function removedRowsOf({ datasets }: Store, card: DatasetCard): Promise<Set<number>> {
  return datasets.consent.gateOf(card.dataset).removedRows(card, [...(await datasets.marks.of(card))]);
}
