// Applies what FHIR exports say about each other's letters and patients to an import. An older export then neither brings back a retracted
// letter nor reverts a correction, a newer one retracts letters of earlier imports, and merged patients count as one.

import { type DataNote, noteOf } from '../../../common/i18n/note-messages.ts';
import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { commitChange } from '../consent/commit-change.ts';
import type { RegisterRequest } from '../consent/register-request.ts';
import type { Draft } from '../import-draft.ts';
import type { RowFilters, UncheckedRow } from '../../import/read-source.ts';
import type { StagedRow } from '../../import/staging.ts';
import { tableVersions } from '../versions/earlier-imports.ts';
import type { Registry } from '../affected-runs.ts';
import { nullIfUnreadable } from '../row-marks.ts';
import { isRedactionOf } from '../same-letter.ts';
import { unrecordedFileId } from './dataset-files.ts';
import { noRevisions, revisionObserver } from './export-revisions.ts';
import { statesMark, storeLetterStates } from './letter-states.ts';
import { LetterVersions } from './letter-versions.ts';
import { MergedPatients } from './merged-patients.ts';
import { removalsElsewhere } from './other-datasets.ts';
import { retractionsIn } from './table-lineage.ts';
import { RowStore } from '../../../security/storage/row-store.ts';
import type { Change } from '../history/changes.ts';

type Store = Pick<Registry, 'vault' | 'datasets'>;

const versionsPerBatch = 5000;

async function lettersByResource({ datasets }: Store, card: DatasetCard | undefined) {
  const texts = new RowStore<DatasetRow>(['first', 'second']);
  const letters = new Map<string | undefined, DatasetRow>();
  for await (const row of card ? datasets.rows(card) : []) if (row.resource) letters.set(row.resource, texts.keep(row));
  return letters;
}

/** Returns the options for `readSource`. `found` and `notes` are complete once the source has been read. */
export function revisedReading(store: Store, { answers }: Draft) {
  const { dataset, task } = expectDefined(answers.task, 'task');
  const { columns } = expectDefined(answers.fields, 'fields');
  const found = { ...noRevisions(), mark: statesMark(store.vault, dataset) };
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
      const standing = found.mark === '' ? 'current' : versions.standingOf(read, read.recency);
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
    for (const kind of ['retracted', 'corrected', 'outdated'] as const)
      if (counts[kind] > 0) notes.push(noteOf(`letters-${kind}`, { rows: counts[kind] }));
    const { reached } = await removalsElsewhere(
      store,
      { dataset, fileId: '', revisions: found, leaving: [] },
      Date.now(),
    );
    for (const { title, rows: count } of reached) notes.push(noteOf('retracted-elsewhere', { title, rows: count }));
  }
  const optionsWith = (filters: RowFilters) => ({
    ...filters,
    revisions: revisionObserver(found, columns),
    amend: (rows: AsyncIterable<UncheckedRow>) => amend(filters.amend?.(rows) ?? rows),
  });
  return { optionsWith, found, notes };
}

/** True if the staged rows were read for another dataset, or before a further export reached this one. */
export const hasOutdatedRevisions = ({ vault }: Store, { answers, revisions }: Draft): boolean =>
  (revisions?.mark ?? '') !== statesMark(vault, answers.task?.dataset ?? '');

/** Remembers the version of each imported resource. Every backup with the letters has this too, so it is not logged. */
async function keepVersions(store: Store, card: DatasetCard, rows: AsyncIterable<StagedRow>): Promise<void> {
  if (card.source.kind !== 'fhir-ndjson') return;
  const versions = new LetterVersions(store, card.dataset, unrecordedFileId(card));
  const waiting: Pick<StagedRow, 'resource' | 'recency'>[] = [];
  const flush = (): void => {
    for (const states of versions.statesAfter(waiting.splice(0))) storeLetterStates(store.vault, states);
  };
  for await (const { resource, recency } of rows) if (waiting.push({ resource, recency }) === versionsPerBatch) flush();
  flush();
}

type SignedImport = {
  readonly draft: Draft;
  readonly card: DatasetCard;
  readonly request: RegisterRequest;
  readonly rows: AsyncIterable<StagedRow>;
};

/** Makes an import's request to the register, together with its retractions. Returns the certificate if stored rows have left. */
export async function commitImport(
  data: Parameters<typeof commitChange>[0],
  { draft, card, request, rows, lasting }: SignedImport & { readonly lasting: Change },
  nowMs: () => number,
) {
  const source = { dataset: card.dataset, fileId: unrecordedFileId(card), revisions: draft.revisions ?? noRevisions() };
  const versions = new LetterVersions(data, card.dataset, source.fileId).addRetractions(source.revisions, nowMs());
  const elsewhere = await removalsElsewhere(data, { ...source, leaving: [] }, nowMs());
  const letters = [...versions.statesAfter([]), ...elsewhere.letters];
  const removals = [
    ...(request.removals ?? []),
    ...(await retractionsIn(data, card.dataset, versions)),
    ...elsewhere.removals,
  ];
  const { signed } = await commitChange(
    data,
    { ...request, removals },
    { nowMs, more: { ...lasting, ...(letters.length > 0 && { letters }) } },
  );
  await keepVersions(data, card, rows);
  return signed;
}
