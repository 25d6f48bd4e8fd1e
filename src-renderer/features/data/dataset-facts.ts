// What the screens derive of a dataset: which runs used it, which rows were left out, what its answers mean. Pure.

import type { Dataset, DatasetCard, DatasetEntry, RunSummary } from '../../../src-main/contract/index.ts';

export function runsOn(runs: readonly RunSummary[], { id }: Pick<Dataset, 'id'>): number {
  return runs.filter(({ dataset }) => dataset === id).length;
}

/** Rows of the file that no part of the split holds. */
export function rowsLeftOut({ rows, train, validation, test }: Dataset): number {
  return Math.max(0, rows - train - validation - test);
}

type SampleAnswer = 'no' | 'yes';

/** What a label of the sample says; null for one that has no words, which is shown as it stands in the file. */
export function sampleAnswerOf(label: string): SampleAnswer | null {
  if (label === 'false' || label === 'no') return 'no';
  return label === 'true' || label === 'yes' ? 'yes' : null;
}

/** Without people who were taken out. */
export function rowsIn({ rowsLeft }: Pick<DatasetEntry, 'rowsLeft'>): number {
  return rowsLeft.train + rowsLeft.validation + rowsLeft.test;
}

export function usedColumnsOf({ columns }: Pick<DatasetCard, 'columns'>): DatasetCard['columns'] {
  return columns.filter(({ use }) => use !== 'leave-out');
}

/** How many columns reach training; the others that are used are kept beside it. */
export function trainingColumns({ columns }: Pick<DatasetCard, 'columns'>): number {
  return columns.filter(({ use }) => use === 'text' || use === 'pair' || use === 'answer').length;
}

export function keptIdentifiers({ identifiers }: Pick<DatasetCard, 'identifiers'>): number {
  return identifiers.classes
    .filter(({ decision }) => decision === 'keep')
    .reduce((sum, { findings }) => sum + findings, 0);
}
