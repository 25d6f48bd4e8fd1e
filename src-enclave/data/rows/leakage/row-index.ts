// An in-memory index of all rows, for finding duplicates and splitting. It takes 102 bytes a row and holds no text.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { signatureBins, sketchBins, type Signature } from './text-signatures.ts';

/** The maximum number of rows in one import, which bounds the memory used. */
const maxImportRows = 5_000_000;

type IndexedRow = {
  readonly signature: Signature;
  /** The hash of the person's ID in hexadecimal. Null if the row has none. */
  readonly person: string | null;
  readonly label: number;
  /** True if the row is dropped because of a finding in it. */
  readonly isDropped: boolean;
};

export class RowIndex {
  /** The number of rows added so far. */
  length = 0;
  readonly high: Uint32Array;
  readonly low: Uint32Array;
  readonly sketches: Uint8Array;
  readonly bins: Uint16Array;
  readonly hasBins: Uint8Array;
  /** With `personLow`, 64 bits of the person's hash. Both are 0 if the row has no person. */
  readonly personHigh: Uint32Array;
  readonly personLow: Uint32Array;
  readonly label: Int32Array;
  readonly dropped: Uint8Array;

  /**
   * @param rows The capacity of the index.
   * @throws Failure data-invalid if an import has more than five million rows.
   */
  constructor(rows: number, maxRows = maxImportRows) {
    if (rows > maxRows) throw failureFor('data-invalid', 'sourceTooLarge');
    this.high = new Uint32Array(rows);
    this.low = new Uint32Array(rows);
    this.sketches = new Uint8Array(rows * sketchBins);
    this.bins = new Uint16Array(rows * signatureBins);
    this.hasBins = new Uint8Array(rows);
    this.personHigh = new Uint32Array(rows);
    this.personLow = new Uint32Array(rows);
    this.label = new Int32Array(rows);
    this.dropped = new Uint8Array(rows);
  }

  add(indexed: IndexedRow): void {
    const row = this.length++;
    this.set(row, indexed);
    this.label[row] = indexed.label;
    this.dropped[row] = indexed.isDropped ? 1 : 0;
  }

  /** Stores what the leakage check needs, for rows that arrive out of order. */
  set(row: number, { signature, person }: Pick<IndexedRow, 'signature' | 'person'>): void {
    this.high[row] = signature.high;
    this.low[row] = signature.low;
    if (signature.sketch !== null) this.sketches.set(signature.sketch, row * sketchBins);
    if (signature.bins !== null) {
      this.bins.set(signature.bins, row * signatureBins);
      this.hasBins[row] = 1;
    }
    if (person !== null) {
      this.personHigh[row] = Number.parseInt(person.slice(0, 8), 16);
      this.personLow[row] = Number.parseInt(person.slice(8, 16), 16);
    }
  }

  readonly isSameText = (a: number, b: number): boolean => this.high[a] === this.high[b] && this.low[a] === this.low[b];

  readonly isSamePerson = (a: number, b: number): boolean =>
    this.personHigh[a] === this.personHigh[b] && this.personLow[a] === this.personLow[b];
}
