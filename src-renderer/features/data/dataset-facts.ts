// Pure helpers that derive facts about a dataset, such as how many runs used it, how many rows were left out and what its labels mean.

import type { Dataset, DatasetCard, DatasetEntry, RunSummary } from '../../../src-main/contract/index.ts';

export function runsOn(runs: readonly RunSummary[], { id }: Pick<Dataset, 'id'>): number {
  return runs.filter(({ dataset }) => dataset === id).length;
}

/** Returns the number of rows in the file that are in none of the training, validation and test sets. */
export function rowsLeftOut({ rows, train, validation, test }: Dataset): number {
  return Math.max(0, rows - train - validation - test);
}

type SampleLabel = 'no' | 'yes';

/** Maps a sample dataset's label to yes or no. Returns null for any other label, which is shown as it appears in the file. */
export function sampleLabelOf(label: string): SampleLabel | null {
  if (label === 'false' || label === 'no') return 'no';
  return label === 'true' || label === 'yes' ? 'yes' : null;
}

/** Returns the dataset's number of rows, labelled or not, excluding those of people who were withdrawn. */
export function rowsIn({ rowsLeft, rowsStored }: Pick<DatasetEntry, 'rowsLeft' | 'rowsStored'>): number {
  return rowsStored ?? rowsLeft.train + rowsLeft.validation + rowsLeft.test;
}

export function usedColumnsOf({ columns }: Pick<DatasetCard, 'columns'>): DatasetCard['columns'] {
  return columns.filter(({ use }) => use !== 'leave-out');
}

/** Returns the number of columns used for training. The other imported columns are stored as metadata. */
export function trainingColumns({ columns }: Pick<DatasetCard, 'columns'>): number {
  return columns.filter(({ use }) => use === 'text' || use === 'pair' || use === 'answer').length;
}

export function keptIdentifiers({ identifiers }: Pick<DatasetCard, 'identifiers'>): number {
  return identifiers.classes
    .filter(({ decision }) => decision === 'keep')
    .reduce((sum, { findings }) => sum + findings, 0);
}
