// Builds the table rows of a prediction: one per label, sorted by the adapter's probability, highest first.

import type { TryItResult } from '../../../src-main/contract/index.ts';

export type PredictionRow = { readonly label: string; readonly base: number; readonly adapter: number };

export function predictionRows({ labels, base, adapter }: TryItResult): readonly PredictionRow[] {
  return labels
    .map((label, index) => ({ label, base: base[index] ?? 0, adapter: adapter[index] ?? 0 }))
    .toSorted((a, b) => b.adapter - a.adapter);
}
