// Types and helpers shared by the workbook readers: selectable sheets, and rows assembled from cell positions.

import { maximumColumns } from '../limits.ts';
import type { TableRecord } from './header.ts';

export type Sheet = {
  readonly name: string;
  readonly isHidden: boolean;
  /** The decompressed size of the archive part that holds the sheet. */
  readonly sizeBytes: number;
  /**
   * Yields the non-empty rows in batches, one for each chunk, whose length is reported to `onText`. With `isGlance`, a cell that is merged
   * across rows may appear only in the first, because finding the merges requires reading the whole sheet.
   */
  readonly read: (
    onText?: (characters: number) => void,
    isGlance?: boolean,
  ) => AsyncGenerator<readonly TableRecord[], void, undefined>;
};

/** Assembles a row from cells with explicit column positions. The gaps between them are empty cells. */
export class RowCells {
  #cells: string[] = [];
  #stored: string[] | null = null;

  /**
   * Sets a cell. Positions are capped just beyond the column limit, which still marks the row as too wide but stops a few bytes of input
   * from allocating a huge row.
   */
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
