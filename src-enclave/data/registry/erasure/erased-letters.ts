// Recognises an erased letter in a later file, by the hashes that the erasure has kept.

import { hash } from 'node:crypto';
import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import { shortHash } from '../../../security/storage/person-key.ts';
import type { Registry } from '../affected-runs.ts';
import { readableMarks } from '../consent/known-patients.ts';
import type { ErasedLetter } from '../consent/register-content.ts';
import { ownHashes } from '../consent/row-gate.ts';
import { deletedRecordIds, recordIdHash, withheldCells } from '../consent/withheld-values.ts';
import { patientColumnOf, tableVersions } from '../versions/earlier-imports.ts';
import { textMark } from '../row-marks.ts';
import { rowValues } from '../row-values.ts';
import { anyPlaceholder, isRedactionOf } from '../same-letter.ts';

type Store = Pick<Registry, 'vault' | 'datasets'>;

const passageHash = (passage: string): number => shortHash(hash('sha256', passage));

/** Returns what stays of a row's text after its erasure. */
export function traceOf(row: DatasetRow): NonNullable<DatasetRow['erased']> {
  const [longest = ''] = row.first.split(anyPlaceholder).toSorted((one, other) => other.length - one.length);
  return { text: textMark(row), passage: passageHash(longest), passageLength: longest.length };
}

/** True if a stored row was made from this unredacted text. Of an erased row, only the longest unredacted passage can be compared. */
export function wasReadFrom({ first, erased }: DatasetRow, text: string): boolean {
  if (erased === undefined) return isRedactionOf(first, text);
  for (let at = 0; at + erased.passageLength <= text.length; at++)
    if (passageHash(text.slice(at, at + erased.passageLength)) === erased.passage) return true;
  return false;
}

/** Returns the hash of each row's record ID. It is empty if an ID may stand for several letters, as a patient's does. */
export function recordMarks({ vault }: Store, card: DatasetCard): Map<number, number> {
  const hasEvents = rowValues(vault, 'row_place', card).size + withheldCells(vault, card, 'row_place').length > 0;
  if (hasEvents || card.recordId === patientColumnOf(card)) return new Map();
  const marks = new Map([...deletedRecordIds(vault, card)].map(([row, hashed]) => [row, shortHash(hashed)]));
  const ids = rowValues(vault, 'row_id', card);
  for (const [row, id] of ids) marks.set(row, shortHash(recordIdHash(vault, id)));
  return new Set(ids.values()).size === ids.size ? marks : new Map();
}

/** A further question also keeps out what was erased from its source before it was asked. */
function erasedLetters(store: Store, dataset: string): ErasedLetter[] {
  const { consent } = store.datasets;
  const names = new Set([dataset]);
  // The loop also visits the names that it adds.
  for (const name of names)
    for (const item of consent.register.items)
      if (item.kind === 'question' && item.dataset === name) names.add(item.of);
  return [...names].flatMap((name) => consent.gateOf(name).erasures).flatMap(({ erased = [] }) => erased);
}

type IsErased = (row: Pick<DatasetRow, 'first' | 'second' | 'person' | 'stored'>, id: string | undefined) => boolean;

/**
 * Returns the test for a redacted row of a file, or null if no letter of the dataset was erased. A row is an erased letter if it has the
 * same patient, and the same record ID or text. It is not if the dataset uses it, because a steward has then added it again.
 */
export async function erasedLetterTest(store: Store, dataset: string): Promise<IsErased | null> {
  const gate = store.datasets.consent.gateOf(dataset);
  const erased = Map.groupBy(erasedLetters(store, dataset), ({ person }) => person);
  if (erased.size === 0) return null;
  const [card] = tableVersions(store, dataset);
  const marks = (card && (await readableMarks(store, card))) ?? [];
  const removed = card && gate.removedRows(card, marks);
  const records = card && recordMarks(store, card);
  const stored = Map.groupBy(
    marks.flatMap(({ person, text }, row) => (removed?.has(row) ? [] : { person, text, record: records?.get(row) })),
    ({ person }) => person,
  );
  return (row, id) => {
    const patients = row.person === null ? [null] : gate.linkedWith(ownHashes(row));
    const candidates = patients.flatMap((patient) => erased.get(patient) ?? []);
    if (candidates.length === 0) return false;
    const text = textMark(row);
    const record = id === undefined ? undefined : shortHash(recordIdHash(store.vault, id));
    const hasId = (letter: Omit<ErasedLetter, 'row'>): boolean => record !== undefined && letter.record === record;
    const hasText = (letter: Omit<ErasedLetter, 'row'>): boolean => letter.text === text;
    const own = patients.flatMap((patient) => stored.get(patient) ?? []);
    // Of two copies with different IDs, only one may have been erased.
    if (candidates.some(hasId)) return !own.some(hasId);
    return candidates.some(hasText) && !own.some(hasText);
  };
}
