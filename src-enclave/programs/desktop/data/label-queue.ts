// Validates, stores and undoes the labels that a person gives to one row after the other. A subclass chooses the next row and says where
// its labels are kept: labelling-session.ts for the first annotator, and label-review.ts for the second.

import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { LabelAnswer } from '../../../common/schemas/datasets/labelling.ts';
import { hasLabelSets } from '../../../common/schemas/tasks/index.ts';
import { validLabels } from '../../../data/registry/table/store-labels.ts';

export type RowAnswer = Omit<LabelAnswer, 'by'>;

export abstract class LabelQueue<Answer extends RowAnswer, Stored extends RowAnswer> {
  readonly #card: DatasetCard;
  /** The rows that were answered in this queue, with the latest last. Undoing reaches no others, which may be a colleague's. */
  #answered: number[] = [];

  protected constructor(card: DatasetCard) {
    this.#card = card;
  }

  /** Returns false if the answer was dropped. */
  protected abstract store(answer: Answer): boolean;
  /** Returns undefined if the row can no longer be changed. */
  protected abstract stored(row: number): Stored | undefined;
  /** Makes a row the next one again, with `ticked` as its labels so far. */
  protected abstract reopen(last: Stored, ticked: number[]): void;

  protected get canUndo(): boolean {
    return this.#answered.length > 0;
  }

  /** Stores the labels for the row that the user saw, which an earlier process may have shown. @throws Failure option-invalid, disk-full. */
  answer(answer: Answer): void {
    const { row, state } = answer;
    const labels = state === 'skipped' ? [] : validLabels(this.#card, answer.labels, state === 'given');
    if (!this.store({ ...answer, labels })) return;
    this.#answered = this.#answered.filter((other) => other !== row);
    if (state !== 'open') this.#answered.push(row);
  }

  /** Reopens the row that was answered last. In a multi-label task its labels stay ticked, so that the user can correct them. */
  undo(): void {
    const last = this.stored(this.#answered.at(-1) ?? -1);
    if (last === undefined) return;
    this.reopen(last, hasLabelSets(this.#card.task) ? last.labels : []);
    this.#answered.pop();
  }

  protected forgetAnswers(): void {
    this.#answered = [];
  }
}
