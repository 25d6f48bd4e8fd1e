// Finds the stored row that each row of a further file stands for: by record ID, or by patient and text where there is no unique ID. It
// refuses IDs with which letters would be doubled or given to the wrong patient.

import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import type { HospitalData } from '../hospital-data.ts';
import type { LetterVersions } from './letter-versions.ts';
import type { MergedPatients } from './merged-patients.ts';
import { deletedRecordIds, recordIdHash, withheldCells } from '../consent/withheld-values.ts';
import type { IncomingRow } from './read-addition.ts';
import type { PooledRow } from '../labelled-versions.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { patientColumnOf } from '../versions/earlier-imports.ts';
import { rowValues } from '../row-values.ts';
import { sumOf } from '../../../common/base/sums.ts';
import {
  identifierCheckVersion,
  versionRedactingDescriptions,
  versionRedactingTests,
  versionWithoutOwnIdentifiers,
} from '../../identifiers/identifier-class.ts';
import { ordinaryWordsAsNames } from '../../identifiers/ordinary-words.ts';
import { type Texts, isDistinctive, isRedactionOf, isSimilar, textKey } from '../same-letter.ts';

export type AdditionContext = {
  readonly data: HospitalData;
  readonly card: DatasetCard;
  readonly patients: MergedPatients;
  readonly versions: LetterVersions;
  /** The positions of the letters that were removed before this file. */
  readonly removed: ReadonlySet<number>;
};

/** Matches the placeholders for the values of identifier columns. */
const ownPlaceholder = /\[(?:NAME|PLACE|PHONE|FAX|EMAIL|CODE|[A-Z]+ (?:ID|NUMBER))\]/;

/**
 * Returns the test for whether a stored text is that of an incoming row. The stored text stays if it was redacted differently: by a steward,
 * by another version of the identifier check, or with an identifier column that only one of the two files has.
 */
export function sameTextTest({ identifiers: { version, singly, sample } }: DatasetCard) {
  const hasOtherRules =
    ![
      identifierCheckVersion,
      versionRedactingTests,
      versionRedactingDescriptions,
      versionWithoutOwnIdentifiers,
    ].includes(version) || sumOf(Object.values(singly)) + (sample?.maskedAgain ?? 0) > 0;
  const mayDiffer = ({ identifierColumns }: IncomingRow): boolean =>
    hasOtherRules || version !== identifierCheckVersion || identifierColumns !== 'same';
  const isSame = (stored: Texts, incoming: IncomingRow): boolean => {
    const before = textKey(stored);
    const now = textKey(incoming.row);
    if (before === now || !mayDiffer(incoming)) return before === now;
    const fitsOriginal = isRedactionOf(before, textKey(incoming.original));
    if (hasOtherRules) return fitsOriginal || isRedactionOf(before, now);
    if (!fitsOriginal) return false;
    const aligned = version === identifierCheckVersion ? String : ordinaryWordsAsNames(textKey(incoming.original));
    const [earlier, later] = [aligned(before), aligned(now)];
    // A placeholder could also stand for words that were inserted next to it, so only the side with more columns may hide more.
    return (
      isRedactionOf(later, earlier, ownPlaceholder) ||
      (incoming.identifierColumns === 'fewer' && isRedactionOf(earlier, later, ownPlaceholder))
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

/** Groups the rows by key. @throws Failure data-invalid if one key has different contents in usable rows. */
function withoutRepeats(
  { data, card, patients }: AdditionContext,
  rows: readonly IncomingRow[],
  keyOf: (row: IncomingRow) => string,
) {
  const gate = data.datasets.consent.gateOf(card.dataset);
  const unique = new Map<string, IncomingRow>();
  for (const incoming of rows) {
    const { row } = incoming;
    const first = unique.get(keyOf(incoming))?.row;
    if (first === undefined || !gate.permits(first)) unique.set(keyOf(incoming), incoming);
    else if (
      gate.permits(row) &&
      (textKey(first) !== textKey(row) || !patients.areSame(first, row) || first.outcome !== row.outcome)
    )
      throw failureFor('data-invalid', 'addRepeatedRecord', {
        first: String(first.sourceRow),
        second: String(row.sourceRow),
      });
  }
  return unique;
}

/** Returns the record keys of stored and incoming rows. The ID of a patient who had refused is recovered from the file by its hash. */
function recordKeys({ data: { vault }, card, removed }: AdditionContext, incoming: readonly IncomingRow[]) {
  const ids = rowValues(vault, 'row_id', card);
  const places = rowValues(vault, 'row_place', card);
  for (const { row, value } of withheldCells(vault, card, 'row_place')) places.set(Number(row), String(value));
  const recordOf = (row: number) => recordKey(ids.get(row), places.get(row));
  const inUse = [...ids].filter(([row]) => !removed.has(row));
  expectUnchangedIds(new Set(inUse.map(([, id]) => id)), incoming, card.recordId ?? '');
  const deleted = deletedRecordIds(vault, card);
  const byHash = new Map(deleted.size === 0 ? [] : incoming.map(({ id = '' }) => [recordIdHash(vault, id), id]));
  for (const [row, hash] of deleted) ids.set(row, byHash.get(hash) ?? hash);
  // An ID that several letters share, such as a patient's, recognises a letter only together with its text.
  const isById =
    ids.size > 0 &&
    card.recordId !== patientColumnOf(card) &&
    new Set(inUse.map(([row]) => recordOf(row))).size === inUse.length;
  return {
    isById,
    recordOf,
    recordIn: ({ id, place }: IncomingRow) => recordKey(id, places.size > 0 ? place : undefined),
  };
}

/** Decides whether two rows with the same record ID are one letter. @throws Failure data-invalid if the ID seems to be reused. */
function isSameRecord(
  { data, card, patients, versions }: AdditionContext,
  stored: PooledRow,
  { row, recency }: IncomingRow,
): boolean {
  if (patients.areSame(stored, row)) return true;
  const isRevision = isSimilar(stored, row) || versions.standingOf(row, recency) !== 'current';
  if (isRevision && row.person !== null) return true;
  const gate = data.datasets.consent.gateOf(card.dataset);
  if (!gate.permits(stored) || !gate.permits(row)) return false;
  throw failureFor('data-invalid', row.person === null ? 'addPatientEmpty' : 'addOtherPatient', {
    row: String(row.sourceRow),
  });
}

export type Matched = {
  readonly isById: boolean;
  /** The file's rows without repeats, each with the stored row that it stands for, if there is one. That row may be unusable. */
  readonly rows: ReadonlyMap<IncomingRow, PooledRow | undefined>;
  /** Without record IDs, the new rows that have the text of exactly one stored letter that the file lacks. */
  readonly copies: ReadonlyMap<IncomingRow, PooledRow>;
  /** The stored letters of the file's patients that the file lacks, and that no record ID tells apart from its new rows. */
  readonly unmatched: ReadonlySet<PooledRow>;
  /** False if only the patient and the text can tell whether a new row is this stored letter. */
  readonly differInId: (stored: PooledRow, incoming: IncomingRow) => boolean;
};

/**
 * Reads the stored rows once, and passes each to `onStored`.
 * @throws Failure data-invalid, dataset-damaged.
 */
export async function matchAddition(
  context: AdditionContext,
  incoming: readonly IncomingRow[],
  onStored: (row: PooledRow) => void,
): Promise<Matched> {
  const { data, card, patients, versions, removed } = context;
  const { isById, recordOf, recordIn } = recordKeys(context, incoming);
  const keyOf = (record: string | undefined, row: Omit<DatasetRow, 'part'>): string =>
    isById && record !== undefined ? record : `${record ?? ''}\0${patients.keyOf(row)}\0${textKey(row)}`;
  const unique = withoutRepeats(context, incoming, (one) => keyOf(recordIn(one), one.row));
  const rows = new Map<IncomingRow, PooledRow | undefined>([...unique.values()].map((one) => [one, undefined]));
  const isSame = sameTextTest(card);
  const byResource = new Map([...rows.keys()].map((one) => [one.row.resource, one]));
  const byPatient = Map.groupBy([...rows.keys()], ({ row }) => patients.keyOf(row));
  const byText = Map.groupBy(
    [...rows.keys()].filter(({ id }) => !isById || id === undefined),
    ({ row }) => textKey(row),
  );
  const counterpart = (stored: PooledRow): IncomingRow | undefined => {
    const found = unique.get(keyOf(recordOf(stored.row), stored));
    // A removed letter comes back, with what people entered, only if its text is the same.
    if (removed.has(stored.row)) return found && isSame(stored, found) ? found : undefined;
    if (found) return isSameRecord(context, stored, found) ? found : undefined;
    const version = stored.resource === undefined ? undefined : byResource.get(stored.resource);
    if (version === undefined || !patients.areSame(stored, version.row)) return undefined;
    return isSimilar(stored, version.row) || versions.standingOf(version.row, version.recency) !== 'current'
      ? version
      : undefined;
  };
  const differInId = (stored: PooledRow, one: IncomingRow): boolean => {
    const [before, now] = [recordOf(stored.row), recordIn(one)];
    return before !== undefined && now !== undefined && before !== now;
  };
  const haveAllIds = isById && incoming.every(({ id }) => id !== undefined);
  const unmatched = new Set<PooledRow>();
  for await (const stored of data.datasets.allRows(card)) {
    onStored(stored);
    const found = counterpart(stored);
    if (found && !(removed.has(stored.row) && rows.get(found))) rows.set(found, stored);
    if (found || removed.has(stored.row) || (haveAllIds && recordOf(stored.row) !== undefined)) continue;
    if (byPatient.has(patients.keyOf(stored)) || byText.has(textKey(stored))) unmatched.add(stored);
  }
  // These rows may have been redacted differently, or be stored without their IDs since a withdrawal.
  const open = [...rows].flatMap(([one, stored]) => (stored ? [] : one));
  const mayDiffer = open.some(isSame.mayDiffer);
  const candidateKey = (row: Omit<DatasetRow, 'part'>): string =>
    `${patients.keyOf(row)}\0${mayDiffer ? '' : textKey(row)}`;
  const candidates = Map.groupBy(open, ({ row }) => candidateKey(row));
  for (const stored of unmatched) {
    const found = candidates
      .get(candidateKey(stored))
      ?.find((one) => !differInId(stored, one) && !rows.get(one) && isSame(stored, one));
    if (found === undefined) continue;
    rows.set(found, stored);
    unmatched.delete(stored);
  }
  const copies = new Map<IncomingRow, PooledRow>();
  for (const [text, [stored, ...twins]] of Map.groupBy([...unmatched], textKey)) {
    const [copy, ...others] = byText.get(text) ?? [];
    if (!stored || !copy || rows.get(copy) || twins.length + others.length > 0 || !isDistinctive(text)) continue;
    if (copy.row.person !== null) copies.set(copy, stored);
    else if (stored.person !== null && data.datasets.consent.gateOf(card.dataset).permits(stored))
      throw failureFor('data-invalid', 'addPatientEmpty', { row: String(copy.row.sourceRow) });
  }
  return { isById, rows, copies, unmatched, differInId };
}
