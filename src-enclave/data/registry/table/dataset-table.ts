// Joins a dataset's stored rows with their record IDs, human values and predictions. The app's table, its export and the prediction of
// its rows all read this one join. It leaves out withdrawn people, and needs the same permission as labelling.

import { z } from 'zod';
import { computedOnce } from '../../../common/base/computed-once.ts';
import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import {
  predictedValueSchema,
  type RowStatus,
  type TableModel,
  type TableRow,
} from '../../../common/schemas/datasets/dataset-table.ts';
import { importedVersionOf, importerOf, type DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { ReviewSummary } from '../../../common/schemas/datasets/label-review.ts';
import { specOf, supports } from '../../../common/schemas/tasks/index.ts';
import { GivenLabels } from '../given-labels.ts';
import type { HospitalData } from '../hospital-data.ts';
import { cardToReview } from '../label-list.ts';
import type { PooledRow } from '../labelled-versions.ts';
import { rowValues } from '../row-values.ts';
import { identifyingIdsNote } from './identifying-ids.ts';
import { modelUse } from './model-in-use.ts';
import { expectWithdrawalsApply, tableVersions } from '../versions/earlier-imports.ts';
import { refusalOfTextExport, requireLocalUse } from '../permission.ts';
import { overruledRows } from './row-history.ts';
import { labelNamesOf } from './store-labels.ts';
import { labelsValue, valuesIn } from './table-values.ts';
import { sourceRowOf } from '../additions/dataset-files.ts';

/** A row of the table with its stored row, which stays in the enclave. */
export type JoinedRow = Omit<TableRow, 'excerpt' | 'probability' | 'notes'> & { readonly source: PooledRow };

/** The rows of a larger version are read from the disk each time. */
const maxCachedBytes = 250_000_000;
const predictionSchema = z.array(predictedValueSchema);

function statusOf(
  card: DatasetCard,
  { human, predicted, by, correctedFrom, isSkipped }: Omit<JoinedRow, 'status'>,
  isOverruled: boolean,
): RowStatus {
  if (human !== null && by === null) return card.isModelLabelled ? 'generated' : 'imported';
  if (human !== null) return correctedFrom === null && !isOverruled ? 'labelled' : 'corrected';
  // A model does not settle a text that a person could not decide.
  if (isSkipped) return 'skipped';
  if (predicted === null) return 'empty';
  return predicted.every(({ isReliable }) => isReliable) ? 'predicted' : 'review';
}

/** @param row Limits the entries to this row. */
function readEntries(data: HospitalData, card: DatasetCard, row?: number) {
  const { vault } = data;
  const { modelInUse = null, modelOutOfUse } = modelUse(data, card);
  const store = new GivenLabels(vault, card, row);
  const predictions = modelOutOfUse ? [] : [...rowValues(vault, 'row_prediction', card, row)];
  return {
    model: predictions.length === 0 ? null : modelInUse,
    given: store.all(),
    forms: store.outcomes(),
    correctedFrom: store.correctedFrom(),
    overruled: overruledRows(vault, card, row),
    reviewers: card.form && store.reviewers(),
    ids: rowValues(vault, 'row_id', card, row),
    predictions: new Map(predictions.map(([at, json]) => [at, predictionSchema.parse(JSON.parse(json))])),
  };
}

/** A consent may name any version of an import and also covers later ones, so permissions are checked on the last one. */
function lastOfImport({ datasets }: HospitalData, card: DatasetCard): DatasetCard {
  const cards = datasets.versionsOf(card.dataset).map((version) => version.card);
  return cards.findLast((other) => importedVersionOf(other) === importedVersionOf(card)) ?? card;
}

/** Returns the version that holds the table of the import to which `version` belongs. An earlier import also needs its own permission. */
function tableCard(data: HospitalData, dataset: string, version: number | null, atMs: number): DatasetCard {
  const newest = cardToReview(data, dataset, atMs);
  if (version === null) return newest;
  const asked = data.datasets.version(dataset, version).card;
  const isOfImport = (card: DatasetCard): boolean => importedVersionOf(card) === importedVersionOf(asked);
  const found = tableVersions(data, dataset).find(isOfImport);
  if (found === undefined)
    throw failureFor('not-permitted', 'notUsable', {
      dataset: `${dataset}@${version}`,
      why: sentence('failures.datasetRemoved'),
    });
  requireLocalUse(lastOfImport(data, found), data, atMs);
  // Before a later file was added, the table had fewer rows or other texts.
  const isBeforeAddition = asked.addition?.version !== found.addition?.version;
  return isBeforeAddition ? data.datasets.version(dataset, asked.labelled?.of ?? version).card : found;
}

export class DatasetTable {
  /** The version that the rows' positions refer to. */
  readonly card: DatasetCard;
  readonly data: HospitalData;
  readonly nowMs: () => number;
  /** The version that was asked for, or null for the newest. */
  readonly version: number | null;
  readonly #revision: string;
  /** The labels, in the order to which a row's `labels` refer. */
  readonly names: readonly string[];
  readonly #loaded = new Map<'rows', Promise<ReadonlyMap<number, PooledRow>>>();
  #entries: (ReturnType<typeof readEntries> & { readonly changes: number }) | null = null;

  /** @param version Any version of the import to open, or null for the newest. @throws Failure dataset-missing, not-permitted. */
  constructor(data: HospitalData, dataset: string, nowMs: () => number, version: number | null = null) {
    [this.data, this.nowMs] = [data, nowMs];
    this.version = version;
    this.card = tableCard(data, dataset, version, nowMs());
    this.#revision = data.datasets.revision(dataset);
    this.names = labelNamesOf(this.card);
  }

  /** False after a withdrawal, or if another version holds the rows now. @throws Failure not-permitted if the permission has ended. */
  isCurrent(): boolean {
    const { dataset, version } = this.card;
    return (
      tableCard(this.data, dataset, this.version, this.nowMs()).version === version &&
      this.data.datasets.revision(dataset) === this.#revision
    );
  }

  /** Call this after every wait, before anything is shown, stored or exported. @throws Failure not-permitted. */
  expectCurrent(): void {
    if (!this.isCurrent()) throw failureFor('not-permitted', 'datasetChanged', { title: this.card.title });
  }

  /** Returns why texts, and values that quote them, may not be exported now. */
  textExportRefusal(): Failure | null {
    return refusalOfTextExport(lastOfImport(this.data, this.card), this.data, this.nowMs());
  }

  /** Returns a number that grows whenever this process writes to the database. */
  changes(): number {
    return (
      this.data.vault.database.one('select total_changes() as count', [], z.object({ count: z.number() }))?.count ?? 0
    );
  }

  model(): TableModel | null {
    return this.#currentEntries().model;
  }

  summary(): ReviewSummary {
    const { given, reviewers } = this.#currentEntries();
    const names = [...(reviewers?.values() ?? []), ...[...given.values()].map(({ by }) => by)];
    return {
      names: [...this.names],
      annotators: [...new Set(names)].toSorted(),
      by: names.at(-1) ?? importerOf(this.card),
      withholdsTexts: this.textExportRefusal() !== null,
      idNote: identifyingIdsNote(this.data.vault, this.card),
    };
  }

  /** Yields the rows in the order of the file, or `only` those at some positions. @throws Failure dataset-damaged. */
  async *rows(only?: ReadonlySet<number>): AsyncGenerator<JoinedRow, void, undefined> {
    const entries = this.#currentEntries();
    for await (const source of await this.sources(only)) yield this.#join(source, entries);
  }

  /** Works like `rows`, but returns only what is stored of each. */
  async sources(only?: ReadonlySet<number>): Promise<Iterable<PooledRow> | AsyncIterable<PooledRow>> {
    if (this.card.contentBytes > maxCachedBytes) return this.#read(only);
    const all = await computedOnce(this.#loaded, 'rows', async () => await this.#load());
    return only ? [...only].toSorted((a, b) => a - b).flatMap((row) => all.get(row) ?? []) : all.values();
  }

  /** Returns one row without reading the values of the others. @throws As `get`. */
  async joined(row: number): Promise<JoinedRow> {
    return this.#join(await this.get(row), readEntries(this.data, this.card, row));
  }

  /** @throws Failure option-invalid, dataset-damaged. */
  async get(row: number): Promise<PooledRow> {
    for await (const found of await this.sources(new Set([row]))) return found;
    throw failureFor('option-invalid', 'rowGone');
  }

  #join(source: PooledRow, entries: ReturnType<typeof readEntries>): JoinedRow {
    const { card } = this;
    const { given, forms, correctedFrom, reviewers, ids, predictions } = entries;
    const hasLabels = supports(card.task, 'labelling');
    const { row, part, first, outcome } = source;
    const answer = given.get(row);
    const isGiven = answer?.state === 'given';
    const imported = hasLabels ? specOf(card.task).target.labelsIn(outcome) : [];
    const labels = isGiven ? answer.labels : imported.map((name) => this.names.indexOf(name));
    const joined = {
      source,
      row,
      part,
      labels,
      sourceRow: sourceRowOf(card, source),
      id: ids.get(row) ?? null,
      isSkipped: answer?.state === 'skipped',
      by: answer?.state === 'open' ? null : (answer?.by ?? reviewers?.get(row) ?? null),
      correctedFrom: correctedFrom.get(row) ?? null,
      human:
        isGiven && hasLabels
          ? [labelsValue(labels.map((label) => this.names[label] ?? ''))]
          : valuesIn(card, forms.get(row) ?? outcome, first),
      predicted: predictions.get(row) ?? null,
    };
    return Object.assign(joined, { status: statusOf(card, joined, entries.overruled.has(row)) });
  }

  async *#read(only?: ReadonlySet<number>): AsyncGenerator<PooledRow, void, undefined> {
    await expectWithdrawalsApply(this.data, this.card);
    for await (const stored of this.data.datasets.rows(this.card)) if (only?.has(stored.row) ?? true) yield stored;
  }

  async #load(): Promise<ReadonlyMap<number, PooledRow>> {
    const all = new Map<number, PooledRow>();
    for await (const stored of this.#read()) all.set(stored.row, stored);
    return all;
  }

  /** Reads the database again only if this process has written to it. No other process writes IDs, labels or predictions meanwhile. */
  #currentEntries(): ReturnType<typeof readEntries> {
    const changes = this.changes();
    if (this.#entries === null || this.#entries.changes !== changes)
      this.#entries = { ...readEntries(this.data, this.card), changes };
    return this.#entries;
  }
}
