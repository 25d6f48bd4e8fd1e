// The rows of a version as they are stored, checked against its hash, and as training takes them.

import { createHash } from 'node:crypto';
import { Failure } from '../base/failure.ts';
import { parseJsonBytes } from '../base/json.ts';
import { expectMayReadRows } from '../confinement/row-guard.ts';
import { linesOf } from '../data/import/staging.ts';
import type { Example, TaskDataset } from '../data/task-data.ts';
import {
  datasetRowSchema,
  isSelected,
  type DatasetCard,
  type DatasetGrant,
  type DatasetRow,
} from '../protocol/datasets/dataset.ts';
import { maskingOfReport } from '../protocol/datasets/masking.ts';
import { specOf } from '../protocol/tasks/index.ts';
import { noteOf } from '../protocol/words/note-words.ts';
import { readSealedWithFileKey } from '../storage/sealed-stream.ts';
import { misreadWarning } from './misreadings.ts';

/** People whose rows are left out, by their hashes. */
export type LeftOut = { readonly has: (person: string) => boolean };

export const isAmong = ({ person, stored }: DatasetRow, people: LeftOut): boolean =>
  person !== null && (people.has(person) || (stored !== undefined && people.has(stored)));

/** The rows of a version's content, each checked; all of them are only given when their hash is the card's. */
export async function* rowsOfContent(
  card: Pick<DatasetCard, 'contentSha256'>,
  pieces: AsyncIterable<Uint8Array>,
): AsyncGenerator<DatasetRow, void, undefined> {
  expectMayReadRows();
  const hash = createHash('sha256');
  const hashed = async function* () {
    for await (const piece of pieces) {
      hash.update(piece);
      yield piece;
    }
  };
  for await (const line of linesOf(hashed())) yield datasetRowSchema.parse(parseJsonBytes(line));
  if (hash.digest('hex') !== card.contentSha256)
    throw new Failure(
      'dataset-damaged',
      'The stored copy does not match its checksum. It was not used. Import it again, or restore a backup.',
    );
}

/** The rows that a grant is for. @throws Failure dataset-damaged, data-empty when nobody is left. */
export async function loadGranted({ path, fileKey, card, leftOut }: DatasetGrant): Promise<TaskDataset> {
  const pieces = readSealedWithFileKey(path, Buffer.from(fileKey, 'base64'));
  return await taskDatasetOf(card, rowsOfContent(card, pieces), new Set(leftOut));
}

/** @throws Failure dataset-damaged, data-empty when nobody is left. */
export async function taskDatasetOf(
  card: DatasetGrant['card'],
  rows: AsyncIterable<DatasetRow>,
  leftOut: LeftOut,
): Promise<TaskDataset> {
  const { target } = specOf(card.task);
  const numbers = new Map(card.labels.map((label, number) => [label, number]));
  const examples: Record<DatasetRow['part'], Example[]> = { train: [], validation: [], test: [] };
  let row = -1;
  for await (const kept of rows) {
    row++;
    if (isAmong(kept, leftOut)) continue;
    const { part, first, second, outcome, person, group } = kept;
    examples[part].push({
      row,
      first,
      second,
      ...target.numbered(outcome, (label) => numbers.get(label) ?? unknownLabel()),
      ...(person === null ? {} : { person }),
      ...(group === null ? {} : { group }),
    });
  }
  if (examples.train.length === 0)
    throw new Failure('data-empty', `${card.title} has no row left to train on. Import a version with more rows.`);
  return {
    name: `${card.dataset} version ${card.version}`,
    sha256: card.contentSha256,
    task: card.task,
    labels: card.labels,
    examples,
    partitions: new Map(),
    rowsDropped: { withoutText: 0, withoutLabel: 0, outsideSplit: 0 },
    notes: [
      ...misreadWarning(card),
      ...(isSelected(card) ? [noteOf('labels-proposed')] : []),
      ...(card.isModelLabelled ? [noteOf('model-labelled')] : []),
    ],
    masking: maskingOfReport(card.identifiers),
  };
}

function unknownLabel(): never {
  throw new TypeError('a stored row has a label that its card does not name');
}
