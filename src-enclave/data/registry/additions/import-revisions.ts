// Applies what FHIR exports say about each other's letters and patients to an import. An older export then neither brings back a retracted
// letter nor reverts a correction, a newer one retracts letters of earlier imports, and merged patients count as one.

import { type DataNote, noteOf } from '../../../common/i18n/note-messages.ts';
import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import type { ImportAnswer } from '../../../common/schemas/datasets/import-steps.ts';
import type { UncheckedRow } from '../../import/read-source.ts';
import type { StagedRow } from '../../import/staging.ts';
import { tableVersions } from '../earlier/earlier-imports.ts';
import type { HospitalData } from '../hospital-data.ts';
import { nullIfUnreadable } from '../row-marks.ts';
import { isRedactionOf } from '../same-letter.ts';
import { unrecordedFileId } from './dataset-files.ts';
import { type ExportRevisions, noRevisions, revisionObserver } from './export-revisions.ts';
import { storeLetterStates } from './letter-states.ts';
import { LetterVersions } from './letter-versions.ts';
import { MergedPatients } from './merged-patients.ts';
import { retractionsIn } from './table-lineage.ts';
import { RowStore } from '../../../security/storage/row-store.ts';

type Store = Pick<HospitalData, 'vault' | 'datasets'>;

const versionsPerBatch = 5000;

async function lettersByResource({ datasets }: Store, card: DatasetCard | undefined) {
  const texts = new RowStore<DatasetRow>(['first', 'second']);
  const letters = new Map<string | undefined, DatasetRow>();
  for await (const row of card ? datasets.rows(card) : []) if (row.resource) letters.set(row.resource, texts.keep(row));
  return letters;
}

/** Returns the options for `readSource`. `found` and `notes` are complete once the source has been read. */
export function revisedReading(
  store: Store,
  { dataset, task }: ImportAnswer<'task'>,
  { columns }: ImportAnswer<'fields'>,
) {
  const found = noRevisions();
  const notes: DataNote[] = [];
  const [card] = tableVersions(store, dataset);
  const isContent = (use: string | undefined): boolean => use === 'text' || use === 'pair' || use === 'answer';
  const hasSameColumns =
    card?.task === task &&
    card.columns.every(({ name, use }) => use === columns[name] || ![use, columns[name]].some(isContent));
  async function* amend(rows: AsyncIterable<UncheckedRow>): AsyncGenerator<UncheckedRow> {
    const versions = new LetterVersions(store, dataset, '');
    const counts = { retracted: 0, corrected: 0, outdated: 0 };
    let patients: MergedPatients | undefined;
    let letters: Promise<ReadonlyMap<string | undefined, DatasetRow> | null> | undefined;
    for await (const read of rows) {
      patients ??= new MergedPatients(store, dataset).link(found.links);
      const standing = versions.standingOf(read, read.recency);
      const row = patients.underOneId(read);
      if (standing === 'retracted') counts.retracted++;
      else if (standing === 'older') {
        letters ??= lettersByResource(store, card).catch(nullIfUnreadable);
        const stored = (await letters)?.get(row.resource);
        if (stored === undefined || !patients.areSame(stored, row)) counts.outdated++;
        else if (hasSameColumns) {
          counts.corrected++;
          yield { ...row, first: stored.first, second: stored.second, outcome: stored.outcome };
        } else if (isRedactionOf(stored.first, row.first)) yield row;
        else counts.outdated++;
      } else yield row;
    }
    for (const [kind, count] of Object.entries(counts))
      if (count > 0) notes.push(noteOf(`letters-${kind}`, { rows: count }));
  }
  return { options: { revisions: revisionObserver(found, columns), amend }, found, notes };
}

/** Returns an import's additions to its request to the register, and the change that is logged with it. */
export async function revisionsOfImport(
  store: Store,
  dataset: string,
  draftId: string,
  found: ExportRevisions,
  nowMs: number,
) {
  const versions = new LetterVersions(store, dataset, draftId).addRetractions(found, nowMs);
  const letters = versions.statesAfter([]);
  return {
    request: { merges: found.links, removals: await retractionsIn(store, dataset, versions) },
    more: letters.length > 0 ? { letters } : {},
  };
}

/** Remembers the version of each imported resource. Every backup with the letters has this too, so it is not logged. */
export async function keepVersions(store: Store, card: DatasetCard, rows: AsyncIterable<StagedRow>): Promise<void> {
  if (card.source.kind !== 'fhir-ndjson') return;
  const versions = new LetterVersions(store, card.dataset, unrecordedFileId(card));
  const waiting: Pick<StagedRow, 'resource' | 'recency'>[] = [];
  const flush = (): void => {
    for (const states of versions.statesAfter(waiting.splice(0))) storeLetterStates(store.vault, states);
  };
  for await (const { resource, recency } of rows) if (waiting.push({ resource, recency }) === versionsPerBatch) flush();
  flush();
}
