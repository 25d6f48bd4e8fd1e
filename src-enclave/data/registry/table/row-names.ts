// Names the file of an added row, because each file counts its rows from 1.

import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import { fileOfRow, filesOf } from '../additions/dataset-files.ts';
import type { Stores } from '../stores.ts';

/** Returns a function that gives the name of a row's file, or undefined for the rows of the first import. */
export function addedFileNames(data: Stores, card: DatasetCard): (row: DatasetRow) => string | undefined {
  const files = filesOf(data, card);
  return (row) => {
    const file = fileOfRow(files, row);
    return file === files[0] ? undefined : file?.fileName;
  };
}
