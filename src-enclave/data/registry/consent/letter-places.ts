// Names patients by the file and row of a stored letter, because the register has no patient IDs. No text leaves this file.

import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { LetterPlaces } from '../../../common/schemas/datasets/patient-consent.ts';
import { fileOfRow, filesOf, sourceRowOf } from '../additions/dataset-files.ts';
import type { Store } from '../versions/earlier-imports.ts';
import { nullIfUnreadable } from '../row-marks.ts';
import type { KnownPatients } from './known-patients.ts';
import type { Patient } from './row-gate.ts';

type Place = { readonly fileName: string; readonly row: number };

async function placesIn(store: Store, card: DatasetCard, positions: ReadonlySet<number>): Promise<Place[]> {
  const files = filesOf(store, card);
  const places: Place[] = [];
  for await (const letter of store.datasets.allRows(card)) {
    const row = positions.has(letter.row) ? sourceRowOf(card, letter) : null;
    if (row !== null) places.push({ fileName: fileOfRow(files, letter)?.fileName ?? card.source.fileName, row });
  }
  return places;
}

/** @param patients One of the marks in `known` for each patient. Those without a stored letter are skipped. */
export async function letterPlaces(
  store: Store,
  known: readonly KnownPatients[],
  patients: readonly Patient[],
): Promise<LetterPlaces> {
  const wanted = new Set(patients);
  const places: Place[][] = [];
  for (const { card, marks } of known) {
    const positions = new Set(marks.flatMap((mark, row) => (wanted.has(mark) ? row : [])));
    // A damaged dataset must not prevent the change.
    if (positions.size > 0) places.push((await placesIn(store, card, positions).catch(nullIfUnreadable)) ?? []);
  }
  return Array.from(
    Map.groupBy(places.flat(), ({ fileName }) => fileName),
    ([fileName, own]) => ({ fileName, rows: own.map(({ row }) => row) }),
  );
}
