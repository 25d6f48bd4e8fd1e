// Finds the questions that share a dataset's letters. A question leaves that group when it is erased or imported again.

import { Failure } from '../../../common/base/failure.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import { lineageOf } from '../additions/table-lineage.ts';
import type { Stores } from '../stores.ts';
import { cardToReview } from '../label-list.ts';

type Registry = Pick<Stores, 'datasets'>;

/** Returns the first version of the import that brought a dataset's letters. */
export function originOf(registry: Registry, card: DatasetCard): Pick<DatasetCard, 'dataset' | 'version'> {
  const { dataset, version } = card.lettersOf ?? lineageOf(registry, card)[0] ?? card;
  return { dataset, version };
}

/** Returns the newest card of each. @throws Failure dataset-missing. */
export function otherQuestions(registry: Registry, dataset: string): DatasetCard[] {
  const { datasets } = registry;
  const cards = datasets.names().flatMap((name) => {
    const { card, state } = datasets.version(name, null);
    return state === 'removed' ? [] : card;
  });
  const origins = new Set(cards.map(({ lettersOf }) => lettersOf?.dataset));
  const related = cards.filter((card) => card.lettersOf !== undefined || origins.has(card.dataset));
  const own = related.find((card) => card.dataset === dataset);
  const origin = own && JSON.stringify(originOf(registry, own));
  return related.filter((card) => card !== own && JSON.stringify(originOf(registry, card)) === origin);
}

/** False if the dataset is damaged or its permission has ended. */
export function isUsable(data: Stores, dataset: string, atMs: number): boolean {
  try {
    cardToReview(data, dataset, atMs);
    return true;
  } catch (error) {
    if (error instanceof Failure && error.code === 'not-permitted') return false;
    throw error;
  }
}
