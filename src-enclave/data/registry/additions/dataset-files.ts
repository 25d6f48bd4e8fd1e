// Lists the files of a dataset's import, and records which rows each added file brought or retracted. The imported file, the files that a
// further question began with, and any other file without such a record are known from the cards alone.

import { z } from 'zod';
import { sha256OfJson } from '../../../common/base/digest.ts';
import { type DatasetFile, datasetFileSchema } from '../../../common/schemas/datasets/additions.ts';
import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import { rowsOf } from '../card-facts.ts';
import type { Store } from '../versions/earlier-imports.ts';
import type { PooledRow } from '../stored-rows.ts';
import { removedFiles } from './letter-states.ts';
import { lineageOf } from './table-lineage.ts';

const recordSchema = datasetFileSchema.omit({ number: true, state: true }).extend({ id: z.string() });
type FileRecord = z.infer<typeof recordSchema>;

/** `place` finds the file's contributions. It is null if they were not recorded. */
export type ListedFile = DatasetFile & FileRecord & { readonly place: number | null };

const contributionSchema = z.object({
  /**
   * `value` includes the text. `mention` means that the file had the letter, but was older or lacked the patient's consent. A `refusal` is
   * a decision about this one letter, and outlasts its file.
   */
  gives: z.enum(['value', 'text', 'mention', 'retraction', 'refusal']),
  sourceRow: z.int().optional(),
  /** The labels or form fields whose cells were empty. */
  unknown: z.array(z.string()).readonly().optional(),
});
/** What a file said about one row. The text and the value themselves are in the file's version. */
export type Contribution = z.infer<typeof contributionSchema>;

/** A nightly export repeats most rows in order, so consecutive rows are stored as one range. */
const rangesSchema = z.array(contributionSchema.extend({ row: z.int(), length: z.int() }));

export const unrecordedFileId = ({ version, createdAtMs }: DatasetCard): string => `${version}-${createdAtMs}`;

function fileOnCard(card: DatasetCard) {
  const { version, source, addition } = card;
  const atMs = card.lettersOf?.fileTimes[version - 1] ?? card.createdAtMs;
  const { fileName, added, changed } = addition ?? { fileName: source.fileName, added: rowsOf(card), changed: 0 };
  return { id: unrecordedFileId(card), place: null, version, atMs, fileName, added, changed, retracted: 0 };
}

/** Returns the files up to this version, oldest first. */
export function filesOf(store: Store, card: DatasetCard): ListedFile[] {
  const lineage = lineageOf(store, card);
  const sql = 'select place, body from dataset_file where dataset = ? and version between ? and ? order by place';
  const recorded = store.vault.database
    .all(sql, [card.dataset, lineage[0]?.version ?? 0, card.version], z.object({ place: z.int(), body: z.string() }))
    .map(({ place, body }) => ({ ...recordSchema.parse(JSON.parse(body)), place }));
  const removed = removedFiles(store.vault, card.dataset);
  const recordedTimes = new Set([...recorded.map(({ atMs }) => atMs), ...removed.values()]);
  const unrecorded = lineage.filter(
    ({ version, addition, createdAtMs }, at) =>
      at === 0 || (addition?.version === version && addition.fileName !== '' && !recordedTimes.has(createdAtMs)),
  );
  return [...unrecorded.map(fileOnCard), ...recorded].map((file, at) => {
    const removal = removed.get(file.id) === null ? 'partly-removed' : 'removed';
    return { ...file, number: at + 1, state: removed.has(file.id) ? removal : 'in-use' };
  });
}

/** @throws Failure dataset-missing. */
export function listFiles(store: Store, dataset: string): DatasetFile[] {
  const { card, state } = store.datasets.version(dataset, null);
  return state === 'removed' ? [] : filesOf(store, card).map((file) => datasetFileSchema.parse(file));
}

/** Returns the file to which a row's `sourceRow` refers. */
export const fileOfRow = (files: readonly ListedFile[], { file, addedIn }: DatasetRow): ListedFile | undefined =>
  file === undefined && addedIn !== undefined
    ? files.find(({ version }) => version === addedIn)
    : files[(file ?? 1) - 1];

/** The same file has the same ID when it is added again, unless it was removed in between. */
export function fileIdFor(store: Store, card: DatasetCard, fileName: string, sha256: string): string {
  const removed = removedFiles(store.vault, card.dataset);
  let id = sha256OfJson([lineageOf(store, card)[0]?.createdAtMs, fileName, sha256]).slice(0, 16);
  while (removed.has(id)) id += '+';
  return id;
}

export function recordFile(
  { database }: Store['vault'],
  dataset: string,
  file: FileRecord,
  contributions: ReadonlyMap<number, Contribution>,
): void {
  const ranges: z.infer<typeof rangesSchema> = [];
  for (const [row, one] of contributions) {
    const last = ranges.at(-1);
    const isAlike = last?.gives === one.gives && String(last.unknown) === String(one.unknown);
    if (isAlike && row === last.row + last.length && one.sourceRow === (last.sourceRow ?? 0) + last.length)
      last.length++;
    else ranges.push({ ...one, row, length: 1 });
  }
  const values = [dataset, file.version, JSON.stringify(recordSchema.parse(file)), JSON.stringify(ranges)];
  database.run('insert into dataset_file (dataset, version, body, ranges) values (?, ?, ?, ?)', values);
}

export function recordedContributions({ database }: Store['vault'], place: number): Map<number, Contribution> {
  const stored = database.one(
    'select ranges from dataset_file where place = ?',
    [place],
    z.object({ ranges: z.string() }),
  );
  const contributions = new Map<number, Contribution>();
  for (const { row, length, sourceRow, ...one } of rangesSchema.parse(JSON.parse(stored?.ranges ?? '[]')))
    for (let at = 0; at < length; at++) contributions.set(row + at, { ...one, sourceRow: sourceRow && sourceRow + at });
  return contributions;
}

/** Returns a letter's row in its file. It is null if rows of the file were left out and the others were not numbered. */
export function sourceRowOf(card: DatasetCard, { sourceRow, row }: PooledRow): number | null {
  const isWhole = card.source.rows + card.source.rowErrors === rowsOf(card);
  return sourceRow ?? (isWhole ? row + 1 : null);
}
