// What follows from a card.

import type { DatasetCard } from '../protocol/datasets/dataset.ts';

/** Where identifiers were kept, a second steward signs. */
export function needsSecondSignatureOf({ identifiers }: Pick<DatasetCard, 'identifiers'>): boolean {
  return identifiers.verdict.kind === 'override';
}

export function rowsOf({ rows }: Pick<DatasetCard, 'rows'>): number {
  return rows.train + rows.validation + rows.test;
}

/** By the first readers, which changed some keys and texts without a word. */
export function wasMisread({ source }: Pick<DatasetCard, 'source'>): boolean {
  return source.readers === undefined;
}
