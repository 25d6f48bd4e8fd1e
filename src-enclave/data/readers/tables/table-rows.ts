// Turns a table's raw records into rows with one cell for each column. It tolerates known irregularities: missing or empty trailing cells,
// blank rows, footers, and the totals, titles and repeated headers between the pages of a report. Any other malformed record is rejected
// with its line number, because a guess could attribute one patient's text to another.

import { findColumn, nameColumns } from '../column-names.ts';
import { extent, type TableRecord } from './header.ts';
import { isPageLine } from './page-lines.ts';
import type { RowLog } from '../row-log.ts';
import type { RowErrorKind, SourceRecord } from '../source-types.ts';
import type { TableLayout } from './table-layout.ts';

/** The maximum number of blank or single-cell lines that are buffered to see whether the table continues. */
const maxBufferedLines = 1000;

const tooMany =
  'the row has more fields than the table has columns. Check for a delimiter in an unquoted text or number, or for an unclosed quotation mark.';
const tooFew = 'the row has fewer fields than the table has columns. Check for a line break in an unquoted text.';

const totalWord = /^(?:grand )?(?:total(?:es|e|s)?|totaux|sum|summe|gesamt|insgesamt|somme|suma)(?!\p{L})/iu;
/** True for a row of totals, as spreadsheets put below a table. */
const isTotal = (cells: readonly string[]): boolean =>
  cells.length > 2 &&
  cells.filter((cell) => cell.trim() === '').length * 3 >= cells.length &&
  totalWord.test(cells.find((cell) => cell.trim() !== '')?.trim() ?? '');

/** A record that is rejected. */
type BadRow = { readonly line: number; readonly kind: RowErrorKind; readonly wrong: string };
type BetweenRows = { readonly line: number; readonly kind: 'header-again' | 'page-rows' | 'hidden-rows' };
type Item = SourceRecord | BadRow | BetweenRows;

const toReadHidden = 'To include hidden rows, pass --hidden-rows read, or set "hiddenRows": "read" under "source".';

export class TableRows {
  readonly #file: string;
  readonly #layout: TableLayout;
  readonly #log: RowLog;
  readonly #header: string;
  /** True for a workbook, whose rows cannot be split by a line break. */
  readonly #areWhole: boolean;
  /**
   * The latest row, which is held back while `#after` collects blank or single-cell lines. Those may continue the row, or come after the
   * end of the table.
   */
  #last: SourceRecord | null = null;
  #lastLength = 0;
  #shortRows = 0;
  #after: TableRecord[] = [];

  constructor(file: string, layout: TableLayout, log: RowLog, areWhole = false) {
    this.#file = file;
    this.#layout = layout;
    this.#log = log;
    this.#areWhole = areWhole;
    this.#header = layout.hasHeader ? JSON.stringify(layout.columns) : '';
  }

  /** True if the last record is the only one with too few cells, which suggests a truncated file. */
  get endsShort(): boolean {
    const isLast = this.#last !== null && this.#after.length === 0;
    return isLast && this.#shortRows === 1 && this.#lastLength < this.#layout.columns.length;
  }

  /** Takes a record and yields the rows that are now known to be complete. Bad rows are logged in their order among the others. */
  *take(record: TableRecord): Generator<SourceRecord, void, undefined> {
    yield* this.#pass(this.#judge(record));
  }

  /** Returns a hidden record as a row, although `take` skips it. Null if it is a title or a header. */
  hiddenRow(record: TableRecord): SourceRecord | null {
    const { hasHeader, startLine } = this.#layout;
    return (hasHeader && record.line <= startLine) || this.#isHeader(record.cells) ? null : this.#rowOf(record);
  }

  /** Rejects a row that was found to be bad before parsing. */
  *reject(line: number, kind: RowErrorKind, wrong: string): Generator<SourceRecord, void, undefined> {
    yield* this.#pass([...this.#settle(), { line, kind, wrong }]);
  }

  *end(): Generator<SourceRecord, void, undefined> {
    let below = this.#after.filter(({ cells }) => extent(cells) > 0).length;
    this.#after = [];
    // The last row of a data dictionary may define a field such as total_score.
    const isDictionary = findColumn(this.#layout.columns, 'Field Type') !== undefined;
    if (this.#last !== null && !isDictionary && isTotal([...this.#last.fields.values()])) {
      this.#last = null;
      below++;
    }
    if (below > 0) this.#log.note('footer-rows', below);
    yield* this.#pass(this.#settle());
  }

  *#pass(items: readonly Item[]): Generator<SourceRecord, void, undefined> {
    for (const item of items)
      if ('fields' in item) yield item;
      else if ('wrong' in item) this.#log.reject(this.#file, item.line, item.kind, item.wrong);
      else {
        this.#log.skipRow();
        this.#log.note(item.kind, 1, item.kind === 'hidden-rows' ? toReadHidden : '');
      }
  }

  #judge(record: TableRecord): readonly Item[] {
    const { startLine, hasHeader, columns, key, begins } = this.#layout;
    const { line, cells } = record;
    if (line < startLine || (hasHeader && line === startLine)) return [];
    const filled = extent(cells);
    if (record.isHidden === true && filled > 0) return [...this.#settle(), { line, kind: 'hidden-rows' }];
    const isRule = filled > 0 && cells.every((cell) => /^\s*[-=+]{2,}\s*$/.test(cell));
    if (isRule || (filled === 0 && cells.length < columns.length)) return [];
    if (filled > columns.length) return [...this.#settle(), { line, kind: 'ragged', wrong: tooMany }];
    const isShort = cells.length < columns.length;
    const first = (cells[0] ?? '').trim();
    // A record with an empty first cell may be the rest of the previous row, if that row's text ended with a line break.
    const isEnd = this.#last !== null && this.#lastLength + cells.length === columns.length + 1;
    const isBegin = begins === null || (first === '' && !isEnd) || begins.test(first);
    const hasKey = key === null ? filled > 1 && isBegin : key.test(first);
    const isAlone = filled === 1 && key !== null && columns.length > 2;
    if (filled === 0 || ((isShort || isAlone) && !hasKey) || isPageLine(cells, this.#layout)) {
      this.#after.push(record);
      return this.#after.length > maxBufferedLines ? this.#settle() : [];
    }
    if (this.#isHeader(cells)) return [...this.#settle(true), { line, kind: 'header-again' }];
    const settled = this.#settle();
    // Short rows are normal in workbooks, which do not store empty cells.
    if (isShort && !this.#areWhole) {
      this.#shortRows++;
      this.#log.note('short-rows');
    }
    this.#last = this.#rowOf(record);
    this.#lastLength = cells.length;
    return settled;
  }

  /**
   * Decides what the held-back row and the lines after it are.
   * @param isPageEnd True if a repeated header follows, so that those lines belong to a page break.
   */
  #settle(isPageEnd = false): readonly Item[] {
    const last = this.#last === null ? [] : [this.#last];
    const after = this.#after;
    this.#last = null;
    this.#after = [];
    const isNone = ({ cells }: TableRecord): boolean => isPageEnd || isPageLine(cells, this.#layout);
    const isPiece = ({ cells }: TableRecord): boolean =>
      !this.#areWhole && extent(cells) > 0 && cells.length < this.#layout.columns.length;
    const isTorn = after.some((record) => !isNone(record) && isPiece(record));
    const wrong = ({ line }: { readonly line: number }) => ({ line, kind: 'ragged' as const, wrong: tooFew });
    return [
      ...(isTorn ? last.map(wrong) : last),
      ...after.flatMap((record): readonly Item[] => {
        if (isNone(record)) return [{ line: record.line, kind: 'page-rows' }];
        if (isPiece(record)) return [wrong(record)];
        return isTorn && extent(record.cells) === 0 ? [] : [this.#rowOf(record)];
      }),
    ];
  }

  #isHeader(cells: readonly string[]): boolean {
    const first = cells[0]?.trim() ?? '';
    return (
      this.#header !== '' &&
      (first === '' || first === this.#layout.columns[0]) &&
      JSON.stringify(nameColumns(cells.slice(0, this.#layout.columns.length)).names) === this.#header
    );
  }

  #rowOf({ cells, line, stored: numbers }: TableRecord): SourceRecord {
    const fields = new Map<string, string>();
    for (const [index, column] of this.#layout.columns.entries()) fields.set(column, cells[index] ?? '');
    const { groups } = this.#layout;
    const row = { file: this.#file, line, fields, ...(groups && { groups }) };
    if (!this.#areWhole && cells.length !== fields.size)
      return { ...row, uneven: cells.length < fields.size ? 'short' : 'long' };
    if (numbers === undefined) return row;
    const stored = new Map<string, string>();
    for (const [index, column] of this.#layout.columns.entries()) {
      const number = numbers[index];
      if (number !== undefined) stored.set(column, number);
    }
    return { ...row, stored };
  }
}
