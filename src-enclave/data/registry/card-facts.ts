// Derives simple facts from a dataset card.

import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';

/** Returns true if identifiers were kept in the data, which requires a second steward's signature. */
export function needsSecondSignatureOf({ identifiers }: Pick<DatasetCard, 'identifiers'>): boolean {
  return identifiers.verdict.kind === 'override';
}

export function rowsOf({ rows }: Pick<DatasetCard, 'rows'>): number {
  return rows.train + rows.validation + rows.test;
}
