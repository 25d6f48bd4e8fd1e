// Finds the stored row that each row of a further file stands for: by record ID, or by patient and text where there is no unique ID. It
// refuses IDs with which letters would be doubled or given to the wrong patient.

import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import type { HospitalData } from '../hospital-data.ts';
import type { IncomingRow } from './read-addition.ts';
import type { PooledRow } from '../labelled-versions.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { groupBy } from '../../../common/base/group-by.ts';
import { patientColumnOf } from '../earlier/earlier-imports.ts';
import { rowValues } from '../row-values.ts';
import { sumOf } from '../../../common/base/sums.ts';
import { identifierCheckVersion, versionWithoutOwnIdentifiers } from '../../identifiers/identifier-class.ts';
import { type Texts, isRedactionOf, textKey } from '../same-letter.ts';

/** Matches the placeholders for the values of identifier columns. */
const ownPlaceholder = /\[(?:NAME|PLACE|PHONE|FAX|EMAIL|CODE|[A-Z]+ (?:ID|NUMBER))\]/;

/**
 * Returns the test for whether a stored text is that of an incoming row. The stored text stays if it was redacted differently: by a steward,
 * by another version of the identifier check, or with an identifier column that only one of the two files has.
 */
export function sameTextTest({ identifiers: { version, singly, sample } }: DatasetCard) {
  const hasOtherRules =
    ![identifierCheckVersion, versionWithoutOwnIdentifiers].includes(version) ||
    sumOf(Object.values(singly)) + (sample?.maskedAgain ?? 0) > 0;
  const mayDiffer = ({ identifierColumns }: IncomingRow): boolean =>
    hasOtherRules || version !== identifierCheckVersion || identifierColumns !== 'same';
  const isSame = (stored: Texts, incoming: IncomingRow): boolean => {
    const before = textKey(stored);
    const now = textKey(incoming.row);
    if (before === now || !mayDiffer(incoming)) return before === now;
    const fitsOriginal = isRedactionOf(before, textKey(incoming.original));
    if (hasOtherRules) return fitsOriginal || isRedactionOf(before, now);
    // A placeholder could also stand for words that were inserted next to it, so only the side with more columns may hide more.
    return (
      fitsOriginal &&
      (isRedactionOf(now, before, ownPlaceholder) ||
        (incoming.identifierColumns === 'fewer' && isRedactionOf(before, now, ownPlaceholder)))
    );
  };
  return Object.assign(isSame, { mayDiffer });
}

const withoutZeros = (id: string): string => id.replace(/^0*(\d+?)(\.0+)?$/, '$1');

/** @throws Failure data-invalid if a spreadsheet has changed the IDs. */
function expectUnchangedIds(stored: ReadonlySet<string>, incoming: readonly IncomingRow[], column: string): void {
  const numbers = new Set([...stored].map(withoutZeros));
  const padded = [...stored].filter((id) => /^0\d+$/.test(id));
  const shortest = padded.length === 0 ? 0 : [...stored].reduce((least, id) => Math.min(least, id.length), Infinity);
  const isChanged = (id: string): boolean =>
    numbers.has(withoutZeros(id)) || /^\d([.,]\d+)?E\+\d+$/i.test(id) || (/^\d+$/.test(id) && id.length < shortest);
  const changed = incoming.find(({ id }) => id !== undefined && !stored.has(id) && isChanged(id));
  if (changed) throw failureFor('data-invalid', 'addIdZeros', { column, row: String(changed.row.sourceRow) });
}

const recordKey = (id: string | undefined, place: string | undefined): string | undefined =>
  id === undefined ? undefined : `${id}\0${place ?? ''}`;

/** Groups the rows by key. @throws Failure data-invalid if one key has different contents. */
function withoutRepeats(rows: readonly IncomingRow[], keyOf: (row: IncomingRow) => string): Map<string, IncomingRow> {
  const unique = new Map<string, IncomingRow>();
  for (const incoming of rows) {
    const { row } = incoming;
    const first = unique.get(keyOf(incoming))?.row;
    if (first === undefined) unique.set(keyOf(incoming), incoming);
    else if (textKey(first) !== textKey(row) || first.person !== row.person || first.outcome !== row.outcome)
      throw failureFor('data-invalid', 'addRepeatedRecord', {
        first: String(first.sourceRow),
        second: String(row.sourceRow),
      });
  }
  return unique;
}

export type Matched = {
  readonly isById: boolean;
  /** The file's rows without repeats, each with the stored row that it stands for, if there is one. */
  readonly rows: ReadonlyMap<IncomingRow, PooledRow | undefined>;
};

/**
 * Reads the stored rows once, and passes each to `onStored`.
 * @throws Failure data-invalid, dataset-damaged.
 */
export async function matchAddition(
  data: HospitalData,
  card: DatasetCard,
  incoming: readonly IncomingRow[],
  onStored: (row: PooledRow) => void,
): Promise<Matched> {
  const [ids, places] = [rowValues(data.vault, 'row_id', card), rowValues(data.vault, 'row_place', card)];
  expectUnchangedIds(new Set(ids.values()), incoming, card.recordId ?? '');
  const recordOf = (row: number) => recordKey(ids.get(row), places.get(row));
  // An ID that several letters share, such as a patient's, recognises a letter only together with its text.
  const isById =
    ids.size > 0 && card.recordId !== patientColumnOf(card) && new Set([...ids.keys()].map(recordOf)).size === ids.size;
  const ownerOf = (record: string | undefined, { person }: Pick<DatasetRow, 'person'>): string =>
    `${record ?? ''}\0${person}`;
  const keyOf = (record: string | undefined, row: Omit<DatasetRow, 'part'>): string =>
    isById && record !== undefined ? record : `${ownerOf(record, row)}\0${textKey(row)}`;
  const recordIn = ({ id, place }: IncomingRow) => recordKey(id, places.size > 0 ? place : undefined);
  const unique = withoutRepeats(incoming, (one) => keyOf(recordIn(one), one.row));
  const rows = new Map<IncomingRow, PooledRow | undefined>([...unique.values()].map((one) => [one, undefined]));
  const isSame = sameTextTest(card);
  const mayDiffer = incoming.some(isSame.mayDiffer);
  const unmatched: PooledRow[] = [];
  const byOwner = groupBy([...rows.keys()], (one) => ownerOf(recordIn(one), one.row));
  const excluded = await data.datasets.excludedRows(card);
  for await (const stored of data.datasets.allRows(card)) {
    onStored(stored);
    if (excluded.has(stored.row)) continue;
    const found = unique.get(keyOf(recordOf(stored.row), stored));
    if (found && found.row.person !== stored.person)
      throw failureFor('data-invalid', 'addOtherPatient', { row: String(found.row.sourceRow) });
    if (found) rows.set(found, stored);
    else if (mayDiffer && byOwner.has(ownerOf(recordOf(stored.row), stored))) unmatched.push(stored);
  }
  const open = groupBy(
    [...rows].flatMap(([one, stored]) => (stored ? [] : one)),
    (one) => ownerOf(recordIn(one), one.row),
  );
  for (const stored of unmatched) {
    const found = open.get(ownerOf(recordOf(stored.row), stored))?.find((one) => isSame(stored, one));
    if (found) rows.set(found, stored);
  }
  return { isById, rows };
}
