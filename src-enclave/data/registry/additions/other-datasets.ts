// Carries what a file removes at its source to the other datasets that have the same letters. Two FHIR servers can give one ID to different
// letters, so an ID alone reaches only the datasets with the same system of patient IDs.

import type { AdditionSummary } from '../../../common/schemas/datasets/additions.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { Registry } from '../affected-runs.ts';
import { tableVersions } from '../versions/earlier-imports.ts';
import { nullIfUnreadable } from '../row-marks.ts';
import { isDistinctive, isSimilar, textKey } from '../same-letter.ts';
import type { PooledRow } from '../stored-rows.ts';
import type { ExportRevisions } from './export-revisions.ts';
import { type LetterStates, foreignFileId } from './letter-states.ts';
import { LetterVersions } from './letter-versions.ts';
import { MergedPatients } from './merged-patients.ts';
import { type Removals, removalsOf, removedRowsOf } from './table-lineage.ts';

type Store = Pick<Registry, 'vault' | 'datasets'>;

type Source = {
  readonly dataset: string;
  readonly fileId: string;
  readonly revisions: ExportRevisions;
  /** The letters that leave `dataset`. */
  readonly leaving: readonly PooledRow[];
  /** The other datasets that get the file themselves. */
  readonly served?: readonly string[];
};

/** Reads the rows at these positions, whether or not they are in use. */
export async function lettersAt({ datasets }: Store, card: DatasetCard, rows: readonly number[]): Promise<PooledRow[]> {
  const wanted = new Set(rows);
  const letters: PooledRow[] = [];
  for await (const stored of wanted.size === 0 ? [] : datasets.allRows(card))
    if (wanted.has(stored.row)) letters.push(stored);
  return letters;
}

async function sameLettersIn(store: Store, card: DatasetCard, { leaving }: Source, isSameSystem: boolean) {
  const patients = new MergedPatients(store, card.dataset);
  const byResource = Map.groupBy(leaving, ({ resource }) => resource);
  const byText = Map.groupBy(leaving, textKey);
  const rows: number[] = [];
  for await (const stored of leaving.length === 0 ? [] : store.datasets.allRows(card)) {
    const isOfPatient = (letter: PooledRow): boolean => stored.person !== null && patients.areSame(letter, stored);
    const isSameResource =
      stored.resource !== undefined &&
      byResource
        .get(stored.resource)
        ?.some((letter) => isOfPatient(letter) && (isSameSystem || isSimilar(letter, stored)));
    const isSameText = byText
      .get(textKey(stored))
      ?.some((letter) =>
        letter.resource !== undefined && stored.resource !== undefined
          ? letter.resource === stored.resource
          : isOfPatient(letter) && isDistinctive(textKey(stored)),
      );
    if (isSameResource || isSameText) rows.push(stored.row);
  }
  return rows;
}

/** Returns the removals, what the other datasets must remember so that an older export does not bring the letters back, and their names. */
export async function removalsElsewhere(store: Store, source: Source, nowMs: number) {
  const { datasets } = store;
  const removals: Removals[number][] = [];
  const letters: LetterStates[] = [];
  const reached: NonNullable<AdditionSummary['otherDatasets']> = [];
  const systemOf = (name: string): string => datasets.consent.register.idKindOf(name);
  const hasWork = source.leaving.length + source.revisions.retractions.length > 0;
  for (const dataset of hasWork ? datasets.names() : []) {
    if (dataset === source.dataset || source.served?.includes(dataset)) continue;
    const isSameSystem = systemOf(dataset) === systemOf(source.dataset);
    const versions = new LetterVersions(store, dataset, foreignFileId(source.dataset, source.fileId));
    versions.addRetractions(source.revisions, nowMs);
    const rowsIn = async (card: DatasetCard): Promise<number[]> => {
      const named = isSameSystem ? (await versions.retractedIn(card)).rows : [];
      const removed = await removedRowsOf(store, card);
      const found = new Set([...named, ...(await sameLettersIn(store, card, source, isSameSystem))]);
      return [...found].filter((row) => !removed.has(row));
    };
    const tables = tableVersions(store, dataset);
    let count = 0;
    for (const card of tables) {
      // A damaged table cannot be used anyway.
      const rows = (await rowsIn(card).catch(nullIfUnreadable)) ?? [];
      removals.push(...(await removalsOf(store, card, rows, 'dataset')));
      count = Math.max(count, rows.length);
    }
    const [newest] = tables;
    if (newest && (isSameSystem || count > 0)) letters.push(...versions.statesAfter([]));
    if (newest && count > 0) reached.push({ dataset, title: newest.title, rows: count });
  }
  return { removals, letters, reached };
}
