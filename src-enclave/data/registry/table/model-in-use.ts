// Tells whether the model that last predicted a dataset's table is still in use. It is out of use once a new version asks another
// question, because "yes" for pneumonia says nothing about smoking.

import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { TableModel } from '../../../common/schemas/datasets/dataset-table.ts';
import { importedVersionOf, type DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import { hasFields } from '../../../common/schemas/tasks/index.ts';
import { findColumn } from '../../readers/column-names.ts';
import type { Store } from '../versions/earlier-imports.ts';
import { tableModelOf } from './stored-predictions.ts';

type Registry = Pick<Store, 'datasets'>;

const labelColumnsOf = ({ columns }: DatasetCard): string[] =>
  columns.flatMap(({ name, use }) => (use === 'answer' ? name : []));

/** True if a model that was trained on `version` predicts the values that `card` asks for. */
export function asksSameQuestion({ datasets }: Registry, card: DatasetCard, version: number): boolean {
  const importOf = (one: DatasetCard): DatasetCard => datasets.version(one.dataset, importedVersionOf(one)).card;
  const before = importOf(datasets.version(card.dataset, version).card);
  const now = importOf(card);
  if (before.task !== now.task) return false;
  // An extractor predicts each field by its name, so it still serves the fields that remain.
  if (hasFields(now.task))
    return now.form?.fields.some(({ name }) => before.form?.fields.some((field) => field.name === name)) ?? true;
  if (before.toLabel && now.toLabel) {
    const questions = new Set([before.toLabel.question, now.toLabel.question].filter((question) => question !== ''));
    return questions.size <= 1 && isDeepStrictEqual(before.toLabel.labels.toSorted(), now.toLabel.labels.toSorted());
  }
  const learned = labelColumnsOf(before);
  const asked = labelColumnsOf(now);
  return learned.length === asked.length && asked.every((name) => findColumn(learned, name) !== undefined);
}

export const modelIdOf = ({ datasets }: Registry, run: string): string =>
  basename(datasets.placeOf(run)?.folder ?? run);

/** Returns the model under the name that applies to this version, or neither if no model has predicted the table. */
export function modelUse(store: Store, card: DatasetCard): { modelInUse?: TableModel; modelOutOfUse?: TableModel } {
  const model = tableModelOf(store.vault, card.dataset)?.model;
  if (model === undefined) return {};
  const use = store.datasets.usesOf(card.dataset).findLast(({ run }) => modelIdOf(store, run) === model.id);
  return use && !asksSameQuestion(store, card, use.version) ? { modelOutOfUse: model } : { modelInUse: model };
}
