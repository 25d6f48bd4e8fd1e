// Reads a version's stored rows, verifies them against its hash, and converts them to a dataset for training.

import { createHash } from 'node:crypto';
import { failureFor, failureWith } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { jsonLinesOf } from '../../common/base/json.ts';
import { expectMayReadRows } from '../../security/confinement/row-guard.ts';
import { PlausibilityCheck } from '../rows/plausibility.ts';
import { exampleStore, type Example, type TaskDataset } from '../rows/task-data.ts';
import {
  datasetRowSchema,
  isActivelySampled,
  type DatasetCard,
  type DatasetGrant,
  type DatasetRow,
  type SealedRows,
} from '../../common/schemas/datasets/dataset.ts';
import { maskingOfReport } from '../../common/schemas/datasets/masking.ts';
import { unfilled } from '../../common/schemas/tasks/fields/index.ts';
import { specOf, hasTarget } from '../../common/schemas/tasks/index.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';
import { readSealedWithFileKey } from '../../security/storage/sealed-stream.ts';
import { misreadWarning } from '../../migrations/dataset-readers.ts';

/** A stored row with its position in the version. */
export type PooledRow = DatasetRow & { readonly row: number };

/** Numbers a version's rows, and skips those at the `excluded` positions. */
export async function* rowsExcept(
  rows: AsyncIterable<DatasetRow>,
  excluded: ReadonlySet<number>,
): AsyncGenerator<PooledRow, void, undefined> {
  let row = -1;
  for await (const stored of rows) if (!excluded.has(++row)) yield { ...stored, row };
}

/**
 * Yields a version's rows, validating each one. The content hash is checked after the last row, so iteration completes only if it matches
 * the card.
 */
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
  for await (const lines of jsonLinesOf(hashed())) for (const line of lines) yield datasetRowSchema.parse(line);
  if (hash.digest('hex') !== card.contentSha256) throw failureFor('dataset-damaged', 'datasetDamaged');
}

export async function* rowsOfFiles(files: readonly SealedRows[]): AsyncGenerator<DatasetRow, void, undefined> {
  for (const file of files)
    yield* rowsOfContent(file, readSealedWithFileKey(file.path, Buffer.from(file.fileKey, 'base64')));
}

/**
 * Loads the rows that a grant gives access to.
 * @throws Failure dataset-damaged, or data-empty if no training rows remain.
 */
export async function loadGranted({ files, card, excludedRows }: DatasetGrant): Promise<TaskDataset> {
  return await taskDatasetOf(card, rowsOfFiles(files), new Set(excludedRows));
}

/** @throws Failure dataset-damaged, or data-empty if no training rows remain. */
export async function taskDatasetOf(
  card: DatasetGrant['card'] & Pick<DatasetCard, 'declaredForm'>,
  rows: AsyncIterable<DatasetRow>,
  excluded: ReadonlySet<number>,
): Promise<TaskDataset> {
  const { target } = specOf(card.task);
  const numbers = new Map(card.labels.map((label, number) => [label, number]));
  const examples: Record<DatasetRow['part'], Example[]> = { train: [], validation: [], test: [] };
  // The rows may not have been checked at their import. A signed dataset always opens, so the findings are only warnings here.
  const check = new PlausibilityCheck(card.task, { known: card.labelled && card.labels });
  const store = exampleStore();
  let withoutLabel = 0;
  for await (const kept of rowsExcept(rows, excluded)) {
    if (hasTarget(card.task) && kept.outcome === unfilled) {
      withoutLabel++;
      continue;
    }
    check.add(kept);
    const { row, part, first, second, outcome, person, group } = kept;
    examples[part].push(
      store.keep({
        row,
        first,
        second,
        ...target.numbered(outcome, (label) => numbers.get(label) ?? unknownLabel()),
        ...(person === null ? {} : { person }),
        ...(group === null ? {} : { group }),
      }),
    );
  }
  if (examples.train.length === 0)
    throw failureWith(
      'data-empty',
      card.form && withoutLabel > 0
        ? sentence('failures.noFilledForms', { title: card.title })
        : sentence('failures.noRowsLeft', { title: card.title }),
    );
  return {
    name: `${card.dataset} version ${card.version}`,
    sha256: card.contentSha256,
    task: card.task,
    labels: card.labels,
    ...(card.form && { form: card.form }),
    ...(card.declaredForm && { declaredForm: card.declaredForm }),
    examples,
    partitions: new Map(),
    rowsDropped: { withoutText: 0, withoutLabel, outsideSplit: 0 },
    notes: [
      ...misreadWarning(card),
      ...(await check.notes()),
      ...(card.form && withoutLabel > 0 ? [noteOf('forms-unfilled', { count: withoutLabel })] : []),
      ...(isActivelySampled(card) ? [noteOf('labels-proposed')] : []),
      ...(card.isModelLabelled ? [noteOf('model-labelled')] : []),
    ],
    masking: maskingOfReport(card.identifiers),
  };
}

function unknownLabel(): never {
  throw new TypeError('a stored row has a label that is not on its dataset card');
}
