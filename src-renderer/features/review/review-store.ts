// What the table and the review view share. It stays out of the route, because a search may be a patient's ID.

import { create } from 'zustand';
import { noLabelFilter, type FormFiller, type LabelFilter } from '../../../src-main/contract/index.ts';
import { go } from '../../app/places.ts';

/** The rows that the table last showed. `version` is set for an earlier one. */
export type TableQuery = {
  readonly dataset: string;
  readonly version: number | undefined;
  readonly filter: LabelFilter;
  readonly page: number;
};

type ReviewStore = {
  readonly query: TableQuery | null;
  /** The row at which the review begins, or null for the first. */
  readonly firstRow: number | null;
  /** The model that suggests the values of forms. */
  readonly filler: FormFiller;
  /** The name that the user has typed, or null for each dataset's default. */
  readonly name: string | null;
};

export const useReviewStore = create<ReviewStore>(() => ({ query: null, firstRow: null, filler: null, name: null }));

/** Returns the table's last query, or else one for all its rows. */
export function queryOf({ query }: ReviewStore, dataset: string, version: number | undefined): TableQuery {
  return query?.dataset === dataset && query.version === version
    ? query
    : { dataset, version, filter: noLabelFilter, page: 0 };
}

export function reviewRows(query: TableQuery, firstRow: number | null): void {
  useReviewStore.setState({ query, firstRow });
  go({ kind: 'review', dataset: query.dataset, queue: 'table' });
}

export function reviewForms(dataset: string, filler: FormFiller): void {
  useReviewStore.setState({ filler });
  go({ kind: 'review', dataset });
}

/** Returns the name under which values are saved. */
export const useReviewer = (usual: string): string => useReviewStore(({ name }) => name)?.trim() || usual;
