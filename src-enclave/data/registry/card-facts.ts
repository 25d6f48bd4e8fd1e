// Derives simple facts from a dataset card, and supplies those that every new card has.

import { productVersion } from '../../common/base/assets.ts';
import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';

/** Returns true if identifiers were kept in the data, which requires a second steward's signature. */
export function needsSecondSignatureOf({ identifiers }: Pick<DatasetCard, 'identifiers'>): boolean {
  return identifiers.verdict.kind === 'override';
}

export function rowsOf({ rows }: Pick<DatasetCard, 'rows'>): number {
  return rows.train + rows.validation + rows.test;
}

/** Returns the fields with which every new card says when and by which release it was created. */
export const creationAt = (atMs: number): Pick<DatasetCard, 'createdAtMs' | 'release'> => ({
  createdAtMs: atMs,
  release: productVersion(),
});
