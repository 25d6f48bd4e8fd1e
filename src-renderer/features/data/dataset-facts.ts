// Pure helpers that derive facts about a dataset, such as how many rows it has and what its labels mean.

import type { DatasetCard, DatasetEntry } from '../../../src-main/contract/index.ts';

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
