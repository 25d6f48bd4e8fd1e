// What the readers of workbooks share: sheets that can be chosen among, and cells in a row by their place.

import { maximumColumns } from './limits.ts';
import type { TableRecord } from './header.ts';

export type Sheet = {
  readonly name: string;
  readonly isHidden: boolean;
  /** Of the part of the file that holds it, unpacked. */
  readonly sizeBytes: number;
  /**
   * Its rows in batches, one for each piece of `sizeBytes` that `onText` is told of; rows without anything are none. At a `glance`, cells
   * that are merged over several rows stand in the first: to find them takes the whole sheet.
   */
  readonly read: (
    onText?: (characters: number) => void,
    isGlance?: boolean,
  ) => AsyncGenerator<readonly TableRecord[], void, undefined>;
};

/** A row says where its cells stand; what lies between them is empty. */
export class RowCells {
  #cells: string[] = [];
  #stored: string[] | null = null;

  /** One beyond the last column that a table may have says that the row is too wide: a few signs must not make a long one. */
  set(column: number, text: string, number: string | null = null): void {
    if (text === '') return;
    const place = Math.min(column, maximumColumns);
    while (this.#cells.length < place) this.#cells.push('');
    this.#cells[place] = text;
    if (number !== null && number !== text && /^\d+$/.test(number)) (this.#stored ??= [])[place] = number;
  }

  take(): Pick<TableRecord, 'cells' | 'stored'> {
    const taken = this.#stored === null ? { cells: this.#cells } : { cells: this.#cells, stored: this.#stored };
    [this.#cells, this.#stored] = [[], null];
    return taken;
  }
}
