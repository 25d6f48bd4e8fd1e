// Holds a dataset's labelled rows in memory, so that they can be checked and corrected without reading the stored version again.
// It leaves out the rows of withdrawn people.

import { englishOr, failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import type { DatasetCard, DatasetRow } from '../../common/schemas/datasets/dataset.ts';
import type { LabelDecision, ListedLabel } from '../../common/schemas/datasets/label-review.ts';
import { specOf, supports } from '../../common/schemas/tasks/index.ts';
import { GivenLabels } from './given-labels.ts';
import type { Stores } from './stores.ts';
import { cardToLabel } from './labelled-versions.ts';
import { requireLocalUse } from './permission.ts';
import { rowValues } from './row-values.ts';
import { addedFileNames } from './table/row-names.ts';
import { SecondLabels } from './second-labels.ts';
import { labelNamesOf, storeLabels, validLabels } from './table/store-labels.ts';
import { unfilled } from '../../common/schemas/tasks/fields/index.ts';
import { logOnVersion } from './dataset-log.ts';
import { sourceRowOf } from './additions/dataset-files.ts';

/** A label with its row's redacted text and the person's keyed hash, which `listed` removes. */
export type LabelledRow = ListedLabel &
  Pick<DatasetRow, 'first' | 'second' | 'person' | 'stored'> & {
    /** True if the row was reopened on the labelling screen. It is not listed until it has been labelled again. */
    isOpen: boolean;
  };

export function listed(labelled: LabelledRow): ListedLabel {
  const { row, id, sourceRow, fileName, part, isSkipped, labels, by, correctedFrom } = labelled;
  return { row, id, sourceRow, fileName, part, isSkipped, labels, by, correctedFrom };
}

/** Returns the version whose rows the labels refer to. @throws Failure dataset-missing, option-invalid, not-permitted. */
export function cardToReview(data: Stores, dataset: string, atMs: number): DatasetCard {
  const { card, state } = data.datasets.version(dataset, null);
  if ((card.toLabel ?? card.labelled) !== undefined) return cardToLabel(data, dataset, atMs);
  if (state !== 'ready')
    throw failureFor('not-permitted', 'cannotReview', {
      title: card.title,
      state: englishOr(state, sentence(`failures.state-${state}`)),
    });
  requireLocalUse(card, data, atMs);
  return card;
}

/** Returns a value that changes when there is another version, a withdrawal, or a label from the labelling screen. */
const stateOf = ({ vault, datasets }: Stores, card: DatasetCard): string =>
  [card.dataset, card.version, datasets.revision(card.dataset), new GivenLabels(vault, card).revision()].join();

export class LabelList {
  readonly card: DatasetCard;
  readonly names: readonly string[];
  readonly #data: Stores;
  readonly #store: GivenLabels;
  #state: string;
  readonly #rows = new Map<number, LabelledRow>();

  private constructor(data: Stores, card: DatasetCard) {
    [this.#data, this.card, this.names] = [data, card, labelNamesOf(card)];
    [this.#store, this.#state] = [new GivenLabels(data.vault, card), stateOf(data, card)];
  }

  /** @throws Failure dataset-missing, dataset-damaged, option-invalid, not-permitted. */
  static async open(data: Stores, dataset: string, atMs: number): Promise<LabelList> {
    const card = cardToReview(data, dataset, atMs);
    if (!supports(card.task, 'labelling')) throw failureFor('option-invalid', 'checkOtherTask', { task: card.task });
    const list = new LabelList(data, card);
    await list.#load();
    return list;
  }

  async #load(): Promise<void> {
    const { card } = this;
    const [given, correctedFrom] = [this.#store.all(), this.#store.correctedFrom()];
    const ids = rowValues(this.#data.vault, 'row_id', card);
    const fileNameOf = addedFileNames(this.#data, card);
    const { labelsIn } = specOf(card.task).target;
    for await (const stored of this.#data.datasets.rows(card)) {
      const { row, part, first, second, person, outcome } = stored;
      const label = given.get(row);
      if (label === undefined && outcome === unfilled) continue;
      this.#rows.set(row, {
        row,
        id: ids.get(row),
        sourceRow: sourceRowOf(card, stored),
        fileName: fileNameOf(stored),
        part,
        first,
        second,
        person,
        stored: stored.stored,
        labels: label?.labels ?? labelsIn(outcome).map((name) => this.names.indexOf(name)),
        isSkipped: label?.state === 'skipped',
        isOpen: label?.state === 'open',
        by: label?.by ?? null,
        correctedFrom: correctedFrom.get(row) ?? null,
      });
    }
  }

  /** True if this list is for `dataset` and is up to date. @throws Failure not-permitted if the permission has ended. */
  isCurrent(dataset: string, atMs: number): boolean {
    return stateOf(this.#data, cardToReview(this.#data, dataset, atMs)) === this.#state;
  }

  /** Returns the labelled and skipped rows in the order of the file. */
  all(): LabelledRow[] {
    return [...this.#rows.values()].filter(({ isOpen }) => !isOpen);
  }

  /** @throws Failure option-invalid. */
  get(row: number): LabelledRow {
    const found = this.#rows.get(row);
    if (found === undefined) throw failureFor('option-invalid', 'rowWithoutLabel');
    return found;
  }

  has(row: number): boolean {
    return this.#rows.get(row)?.isOpen === false;
  }

  /** @throws Failure option-invalid if the labels were imported from a file. */
  expectLabelledHere(): void {
    if (this.card.toLabel === undefined)
      throw failureFor('option-invalid', 'labelsImported', { title: this.card.title });
  }

  /** Stores a reviewer's decision. A change is written to the audit log first. @throws Failure option-invalid, disk-full. */
  async decide({ row, labels: chosen, by, resolves }: LabelDecision, atMs: number): Promise<void> {
    const [known, labels] = [this.get(row), validLabels(this.card, chosen)];
    const { vault, log } = this.#data;
    const original = known.by ?? this.card.source.fileName;
    const isChanged = known.isSkipped || known.isOpen || labels.join() !== known.labels.join();
    if (isChanged) {
      await logOnVersion(log, this.card, 'label.corrected');
      // A withdrawal may have happened during the wait, and must not be followed by a new record about the person.
      if (!this.isCurrent(this.card.dataset, atMs))
        throw failureFor('option-invalid', 'correctAgain', { title: this.card.title });
    }
    vault.database.transaction(() => {
      const before = { ...known, labels: known.isSkipped || known.isOpen ? null : known.labels };
      storeLabels(vault, this.card, before, { row, labels, by }, atMs);
      if (resolves) new SecondLabels(vault, this.card).resolve(row, by);
    });
    this.#state = stateOf(this.#data, this.card);
    if (isChanged)
      Object.assign(known, {
        labels,
        by,
        correctedFrom: known.isSkipped || known.isOpen ? null : (known.correctedFrom ?? original),
        isSkipped: false,
        isOpen: false,
      });
  }

  /** Returns a test for whether a reviewer has chosen or confirmed a row's current labels. */
  reviewed(): (row: LabelledRow) => boolean {
    const reviewed = this.#store.reviewed();
    return ({ row, labels }) => reviewed.get(row)?.join() === labels.join();
  }
}
